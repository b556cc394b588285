package io.quorumwatch.source.scrape;

import static io.quorumwatch.source.scrape.ScrapeFixture.OFTEN;
import static io.quorumwatch.source.scrape.ScrapeFixture.PAGE;
import static io.quorumwatch.source.scrape.ScrapeFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@ExtendWith(VertxExtension.class)
@Isolated("reads the log of the process")
class DroppedLinesLoggerVertxTest {

    @Test
    void repeatedScrapesWithAMalformedLineLogOneWarning(Vertx vertx) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(DroppedLinesLogger.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        try {
            FakeMember valid = FakeMember.start(vertx, FakeAnswer.page(PAGE));
            FakeMember faulty = FakeMember.start(vertx, FakeAnswer.page(PAGE + "up{disk=\"b\"} yes\n"));
            ScrapeFixture scrapes = ScrapeFixture.scraping(
                    vertx, ScrapeFixture.cluster("kv", OFTEN, TIMEOUT, valid.named("valid"), faulty.named("faulty")));
            for (int i = 0; i < 3; i++) {
                assertThat(scrapes.nextLook("faulty").failure()).isNull();
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list).hasSize(1);
        assertThat(log.list.get(0).getKeyValuePairs())
                .extracting(pair -> pair.value)
                .contains("kv", "faulty", "1 malformed line dropped (bad_value: 1)");
    }
}
