package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.DetailBoard;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a running agent offers to a profile's reader. Replays and one-off commands have no context.
 *
 * @param stateDirectory where checkpoints are stored; null to keep state in memory only
 */
public record ReaderContext(@Nullable Path stateDirectory, DetailBoard details) {}
