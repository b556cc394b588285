package io.quorumwatch.cli.replay;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The beginning or the end of a fold of a cluster's messages.
 *
 * @param cause the store or the host whose message stands for them; null if the fold has ended
 */
public record FoldChange(
        Instant at, String watched, @Nullable String cause) {}
