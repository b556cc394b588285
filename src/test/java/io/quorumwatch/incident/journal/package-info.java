/** Tests of what survives a restart. */
@NullMarked
package io.quorumwatch.incident.journal;

import org.jspecify.annotations.NullMarked;
