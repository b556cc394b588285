package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumwatch.notify.MessageEvent.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("reads the log of the process")
class MessageLoggerTest {

    @Test
    void eachOutcomeHasItsEventAndOnlyRefreshesAreDebugLines() {
        Logger logger = (Logger) LoggerFactory.getLogger(MessageLogger.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.DEBUG);
        try {
            log(Outcome.SENT, NewsRow.ABSENCE_GRACE, 180, null);
            log(Outcome.FAILED, NewsRow.PAGE, 0, "status 503");
            log(Outcome.HELD, DeliveryReason.MAINTENANCE, 0, null);
            log(Outcome.SKIPPED, DeliveryReason.MAINTENANCE, 20, null);
            log(Outcome.SENT, DeliveryReason.REPEAT, 0, null);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }

        String message = "[cluster_id=kv, incident=kv-1, receiver=chat, status=Firing, reason=";
        assertThat(lines.list)
                .map(line -> (line.getLevel() + " " + line.getMessage() + line.getKeyValuePairs()).replace("\"", ""))
                .containsExactly(
                        "INFO notification_sent" + message + "absence-grace, waited_ms=180000]",
                        "WARN notification_failed" + message + "page, error=status 503]",
                        "INFO notification_held" + message + "maintenance]",
                        "INFO notification_skipped" + message + "maintenance, waited_ms=20000]",
                        "DEBUG notification_sent" + message + "repeat]");
    }

    private static void log(Outcome outcome, Reason reason, int seconds, String error) {
        MessageLogger.log(new MessageEvent(
                outcome, "kv", "kv-1", "chat", "Firing", reason, Duration.ofSeconds(seconds), null, error));
    }
}
