package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.MemberReading;
import java.time.Duration;

/** Told of every look that has ended, on the event loop of its cluster: it must be quick and safe for several threads. */
@FunctionalInterface
public interface ScrapeObserver {

    /**
     * A look has ended.
     *
     * @param bytes how many bytes of the body arrived, as they were sent
     * @param took from asking until the answer was complete or given up
     */
    void looked(Look look, long bytes, Duration took);

    /** Receives the same scrape together with its reading. */
    default void read(Look scrape, MemberReading reading) {}

    /** How far the consumers of readings are behind. Scheduled scrapes are skipped while that is too far. */
    default Duration backlog() {
        return Duration.ZERO;
    }
}
