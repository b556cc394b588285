package io.quorumwatch.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("reads the log of the process")
class ErrorBarrierTest {

    private final AtomicLong nanos = new AtomicLong();
    private final ErrorBarrier barrier = new ErrorBarrier(nanos::get);

    @CanIgnoreReturnValue
    private static String fail() {
        throw new NoClassDefFoundError("token=secret");
    }

    @Test
    void returnsTheFallbackAndDescribesTheErrorWithoutItsMessage() {
        assertThat(barrier.call("works", () -> "result", () -> "fallback")).isEqualTo("result");
        assertThat(barrier.forCluster("kv").call("a rule", ErrorBarrierTest::fail, () -> "fallback"))
                .isEqualTo("fallback");

        assertThat(barrier.errors()).isEqualTo(Map.of("a rule", "a rule threw java.lang.NoClassDefFoundError for kv"));
    }

    @Test
    void logsOnceForAllClustersAndClearsWhenTheErrorStops() {
        Logger logger = (Logger) LoggerFactory.getLogger(ErrorBarrier.class);
        Level level = logger.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            for (int i = 0; i < 100; i++) {
                barrier.forCluster("c" + i).run("repeating", ErrorBarrierTest::fail);
                nanos.addAndGet(ErrorBarrier.CLEAR_AFTER.toNanos() - 1);
                assertThat(barrier.errors()).containsOnlyKeys("repeating");
            }
            nanos.incrementAndGet();
            assertThat(barrier.errors()).isEmpty();
        } finally {
            logger.detachAppender(log);
            logger.setLevel(level);
        }

        assertThat(log.list)
                .filteredOn(event -> event.getKeyValuePairs().stream().anyMatch(pair -> "repeating".equals(pair.value)))
                .extracting(ILoggingEvent::getMessage)
                .containsExactly("internal_error", "internal_error_cleared");
    }

    @Test
    void noBarrierPassesTheErrorOn() {
        assertThatThrownBy(() -> ErrorBarrier.NONE.forCluster("kv").run("a rule", ErrorBarrierTest::fail))
                .isInstanceOf(NoClassDefFoundError.class);
    }
}
