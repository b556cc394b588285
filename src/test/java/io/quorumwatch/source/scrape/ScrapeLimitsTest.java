package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.ExpositionParser;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.health.HealthParser;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A response beyond a limit fails with the limit's figure. */
class ScrapeLimitsTest {

    private static final String DEEP = "{\"a\":" + "[".repeat(150) + "]".repeat(150) + "}";

    private final PageParser metrics = new ExpositionParser(Set.of("load"), ExpositionLimits.DEFAULT);

    @Test
    void size() {
        assertThat(failure(metrics, ("# " + "x".repeat(1021) + "\n").repeat(16 * 1024 + 1)))
                .isEqualTo("too_large (the response exceeds the limit of 16 MiB)");
    }

    @Test
    void line() {
        assertThat(failure(metrics, "x".repeat(70_000)))
                .isEqualTo("line_too_long (a line exceeds the limit of 64 KiB)");
    }

    @Test
    void samples() {
        assertThat(failure(metrics, "load 1\n".repeat(50_001)))
                .isEqualTo("too_many_samples (the metrics to be read exceed the limit of 50,000 samples)");
    }

    @Test
    void nesting() {
        assertThat(failure(new HealthParser(), DEEP))
                .isEqualTo("bad_body (the response exceeds the limit of 100 levels of nesting)");
        assertThat(JsonResponse.of(200, StandardCharsets.UTF_8.encode(DEEP)).whyUnparsed())
                .isEqualTo("exceeds the limit of 100 levels of nesting");
    }

    @Test
    void aLimitDoesNotExplainTheNextResponse() {
        PageParser health = new HealthParser();

        assertThat(failure(health, DEEP)).contains("limit");
        assertThat(failure(health, "<html>")).isEqualTo("bad_body");
    }

    private static String failure(PageParser parser, String body) {
        try (PageIntake intake = new PageIntake(parser, ScrapeSettings.forVersion("test"))) {
            assertThat(intake.begin(null)).isNull();
            var unused = intake.take(Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
            ScrapeFailure failure = intake.finish().failure();
            return failure.text(intake.error(failure).detail());
        }
    }
}
