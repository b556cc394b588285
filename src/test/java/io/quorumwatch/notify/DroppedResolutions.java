package io.quorumwatch.notify;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Collects the incidents that this thread logs as {@code resolution_dropped}, until it is closed. */
final class DroppedResolutions extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    final List<String> incidents = new ArrayList<>();

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumwatch.notify");
    private final Thread thread = Thread.currentThread();

    DroppedResolutions() {
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (thread.equals(Thread.currentThread()) && event.getMessage().equals("resolution_dropped")) {
            event.getKeyValuePairs().stream()
                    .filter(pair -> pair.key.equals("incident"))
                    .forEach(pair -> incidents.add(pair.value.toString()));
        }
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
