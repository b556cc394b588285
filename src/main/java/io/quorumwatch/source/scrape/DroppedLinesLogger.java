package io.quorumwatch.source.scrape;

import io.quorumwatch.source.scrape.reader.Look;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns, at most once an hour, that successful scrapes of one member contain malformed lines. */
final class DroppedLinesLogger {

    private static final Logger logger = LoggerFactory.getLogger(DroppedLinesLogger.class);
    private static final long REPEAT_NANOS = Duration.ofHours(1).toNanos();

    private boolean logged;
    private long loggedAtNanos;

    void onScrape(Look scrape, long nowNanos) {
        if (scrape.failure() != null
                || scrape.page().malformed().isEmpty()
                || (logged && nowNanos - loggedAtNanos < REPEAT_NANOS)) {
            return;
        }
        logged = true;
        loggedAtNanos = nowNanos;
        logger.atWarn()
                .addKeyValue("cluster_id", scrape.watched())
                .addKeyValue("member", scrape.member().name())
                .addKeyValue("error", scrape.page().droppedLines())
                .addKeyValue("remedy", "Run quorumwatch inspect on the member's metrics to list the lines")
                .log("scrape_lines_dropped");
    }
}
