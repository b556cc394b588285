/**
 * The evidence that a {@link io.quorumwatch.desk.diagnosis.Diagnosis} reads, under its released names. It holds only the types of that API;
 * member history belongs to {@link io.quorumwatch.state}. What cannot be observed is {@link io.quorumwatch.desk.evidence.Truth#UNKNOWN}.
 *
 * <p><b>Deprecated for use outside Quorumwatch:</b> these types became public by accident. Describe causes in a runbook instead.
 */
@NullMarked
package io.quorumwatch.desk.evidence;

import org.jspecify.annotations.NullMarked;
