package io.quorumwatch.state.channel;

import java.time.Instant;

/** An approved restart whose reservation is held, whether or not it silences anything. */
public record Approval(String cluster, String member, Instant from, Instant until) {}
