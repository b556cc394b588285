/**
 * The evidence that a {@link io.quorumwatch.desk.diagnosis.Diagnosis} reads.
 * Member history belongs to {@link io.quorumwatch.state}. What cannot be observed is {@link io.quorumwatch.desk.evidence.Truth#UNKNOWN}.
 */
@NullMarked
package io.quorumwatch.desk.evidence;

import org.jspecify.annotations.NullMarked;
