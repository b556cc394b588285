package io.quorumwatch.cli.replay;

import io.quorumwatch.restart.RestartAdvice;
import java.time.Instant;

/** What {@code safe-to-restart} would have returned for a member from a point in a recording. */
public record AdviceChange(Instant at, String watched, String member, RestartAdvice advice) {}
