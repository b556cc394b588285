/**
 * What the runbook concludes: a {@link io.quorumwatch.incident.diagnosis.Case} is a committee in a story told in seconds, and the runbook
 * tests say which causes it must name first, which it must not name, and what it must admit not to know.
 */
@NullMarked
package io.quorumwatch.incident.diagnosis;

import org.jspecify.annotations.NullMarked;
