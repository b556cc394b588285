/**
 * Decides what a person reads. Pure.
 *
 * <p>Everything flows one way: the rows of the {@link io.quorumwatch.incident.situation.SituationTable} that match, then restart advice,
 * then the steps. The ranked causes come last, and decide nothing.
 */
@NullMarked
package io.quorumwatch.incident.situation;

import org.jspecify.annotations.NullMarked;
