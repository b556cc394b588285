package io.quorumwatch.notify;

import io.quorumwatch.notify.MessageEvent.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes one line for each {@link MessageEvent}. */
final class MessageLogger {

    private static final Logger logger = LoggerFactory.getLogger(MessageLogger.class);

    private MessageLogger() {}

    static void log(MessageEvent event) {
        Level level = event.outcome() == Outcome.FAILED ? Level.WARN : Level.INFO;
        LoggingEventBuilder line = logger.atLevel(event.reason().onlyRefreshes() ? Level.DEBUG : level)
                .addKeyValue("cluster_id", event.cluster())
                .addKeyValue("incident", event.incident())
                .addKeyValue("receiver", event.receiver())
                .addKeyValue("status", event.status())
                .addKeyValue("reason", event.reason().key());
        if (!event.waited().isZero()) {
            line = line.addKeyValue("waited_ms", event.waited().toMillis());
        }
        if (event.until() != null) {
            line = line.addKeyValue("until", event.until());
        }
        if (event.error() != null) {
            line = line.addKeyValue("error", event.error());
        }

        line.log(
                switch (event.outcome()) {
                    case SENT -> "notification_sent";
                    case FAILED -> "notification_failed";
                    case HELD -> "notification_held";
                    case SKIPPED -> "notification_skipped";
                });
    }
}
