/** Compares what the agent reported with the ground truth. Scoring is pure, and the same for a live agent and a replay. */
@NullMarked
package io.quorumwatch.lab.score;

import org.jspecify.annotations.NullMarked;
