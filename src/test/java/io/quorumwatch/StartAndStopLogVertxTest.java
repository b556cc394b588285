package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** What the log says of a start that fails, and of a deadline that expires. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
@Isolated("reads the log of the process")
class StartAndStopLogVertxTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumwatch");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logged.add(event.getMessage() + event.getKeyValuePairs());
        }
    };

    @BeforeEach
    void attach() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void detach() {
        logger.detachAppender(appender);
    }

    @Test
    void aFailedStartNamesItsStep(Vertx vertx) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Agent agent = new Agent(new AgentOptions().setListen("127.0.0.1:" + taken.getLocalPort()));

            assertThatThrownBy(() -> vertx.deployVerticle(agent).await()).isInstanceOf(BindException.class);
        }

        assertThat(logged)
                .filteredOn(line -> line.startsWith("agent_start_failed"))
                .singleElement()
                .asString()
                .contains("step=\"http\"", "BindException");
    }

    @Test
    void onlyAnExpiredDeadlineIsLogged() {
        Future<Void> failed = Deadlines.within(Waiting.LIMIT, "fail", Future.failedFuture("no space"));
        Future<Void> hung = Deadlines.within(
                Duration.ofMillis(1), "hang", Promise.<Void>promise().future());

        assertThatThrownBy(failed::await).hasMessage("no space");
        assertThatThrownBy(hung::await).isInstanceOf(TimeoutException.class);
        EmbeddingHost.await(() -> assertThat(logged)
                .filteredOn(line -> line.startsWith("deadline_expired"))
                .singleElement()
                .asString()
                .contains("task=\"hang\""));
    }
}
