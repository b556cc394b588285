/**
 * From evidence to ranked causes, each with the facts for and against it and a next step. Pure.
 *
 * <p>Each {@link io.quorumwatch.desk.diagnosis.Diagnosis} derives hypotheses from the evidence. The profile's
 * {@link io.quorumwatch.catalogue.runbook.Runbook} says which conditions a cause explains and what to do about it.
 * {@link io.quorumwatch.incident.diagnosis.CauseRanking} orders the causes for those who read further.
 */
@NullMarked
package io.quorumwatch.incident.diagnosis;

import org.jspecify.annotations.NullMarked;
