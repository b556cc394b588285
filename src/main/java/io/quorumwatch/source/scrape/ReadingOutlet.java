package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the looks at one cluster go: counted, understood by the cluster's reader, and published as readings. */
record ReadingOutlet(
        LookReader reader, Consumer<MemberReading> publisher, ScrapeObserver observer, UnaryOperator<Look> filter) {

    private static final Logger logger = LoggerFactory.getLogger(ReadingOutlet.class);

    ReadingOutlet(LookReader reader, Consumer<MemberReading> publisher, ScrapeObserver observer) {
        this(reader, publisher, observer, UnaryOperator.identity());
    }

    /** A copy that applies a filter to each scrape before the reader and the observer see it. */
    ReadingOutlet filtered(UnaryOperator<Look> next) {
        return new ReadingOutlet(reader, publisher, observer, next);
    }

    /** Passes a look on; returns what was published. */
    MemberReading pass(Look scraped, long bytes, Duration took) {
        Look look = filter.apply(scraped);
        MemberReading reading = read(look);
        observer.looked(look, bytes, took);
        observer.read(look, reading);
        publisher.accept(reading);
        return reading;
    }

    /** A fault of the reader costs this look alone: silence would be taken for the member's. */
    private MemberReading read(Look look) {
        ScrapeFailure failure = look.failure();
        try {
            return reader.read(look);
        } catch (RuntimeException fault) {
            logger.error("look_reading_faulty", fault);
            return MemberReading.failed(
                    look.watched(),
                    look.member().name(),
                    look.member().role(),
                    look.askedAt(),
                    look.answeredAt(),
                    failure == null ? ScrapeFailure.INTERNAL : failure,
                    look.error(),
                    look.extra());
        }
    }
}
