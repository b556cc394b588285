package io.quorumwatch.profile.netsy;

import io.quorumwatch.profile.reading.PageIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Whether object storage has every write that one Primary has acknowledged, and will still have them a moment later. */
final class StoredWrites {

    static final String SIGNAL = "writes-stored";

    /** Quorum writes count as paused after this long without one. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private double quorumWrites = Double.NaN;
    private Instant writtenAt = Instant.MIN;

    /** Adds a scrape and returns the answer. A node that has resigned reports no buffer, which proves nothing. */
    boolean update(PageIndex metrics, Flushes flushes, Instant now) {
        double writes = StorageErrors.sum(metrics, "netsy_primary_write_transactions_total", Map.of("path", "quorum"));
        writtenAt = writes == quorumWrites ? writtenAt : now;
        quorumWrites = writes;
        boolean paused = writes > 0 && !now.isBefore(writtenAt.plus(PAUSE));
        boolean synchronous = StorageErrors.sum(metrics, "netsy_primary_write_path", Map.of("path", "sync")) > 0;
        boolean empty =
                metrics.samples("netsy_primary_chunk_buffer_records").stream().anyMatch(sample -> sample.value() == 0);
        return empty && !flushes.lastFailed() && (synchronous || paused);
    }
}
