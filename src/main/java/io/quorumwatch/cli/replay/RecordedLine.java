package io.quorumwatch.cli.replay;

import java.time.Instant;

/**
 * One line of a recorded log.
 *
 * @param at when it is read: at its own time, or at that of the line before it when it has none
 * @param member whose log it stands in
 * @param text the line
 */
public record RecordedLine(Instant at, String member, String text) {}
