/**
 * Whether rounds are finalized, how fast, and with how many participants.
 *
 * <p>{@link io.quorumwatch.watcher.round.RoundFinalityTimer} lists the three rules. They ask only
 * {@link io.quorumwatch.watcher.round.RoundHistory}, and all other classes here are its parts.
 */
@NullMarked
package io.quorumwatch.watcher.round;

import org.jspecify.annotations.NullMarked;
