/**
 * Recordings judged in virtual time: the same profiles, judges and messages as live, without Vert.x and without a clock.
 *
 * <p>A recorded look is handed in at the time at which it was answered; between two looks the judges are asked at every instant at
 * which a hold or a deadline runs out. So a recording gives the same bytes on every run and at any speed.
 *
 * <p>Recordings are made here too, beside those who read them. {@link io.quorumwatch.cli.replay.Recorder} looks at members and follows logs by
 * the agent's own parts and {@link io.quorumwatch.cli.replay.RecordingQueue} has it written, a directory for each cluster. Of a look there is
 * everything that judges ask: also that it was {@code extra}, and each byte of its page, whatever its encoding.
 */
@NullMarked
package io.quorumwatch.cli.replay;

import org.jspecify.annotations.NullMarked;
