package io.quorumwatch.source.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.exposition.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthParserTest {

    private final HealthParser parser = new HealthParser();

    private PageResult read(String text, int chunk) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        parser.reset();
        for (int at = 0; at < bytes.length; at += chunk) {
            var unused = parser.accept(bytes, at, Math.min(bytes.length, at + chunk));
        }
        return parser.finish();
    }

    private static List<String> shown(PageResult result) {
        return result.page().samples().stream().map(HealthParserTest::shown).toList();
    }

    private static String shown(Sample sample) {
        return sample.name() + sample.labels() + " " + sample.value();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void aReportOfTheLabIsReadWhereverItsChunksEnd(int chunk) throws IOException {
        PageResult result =
                read(Files.readString(Path.of("src/test/resources/pages/zksync-external-node.json")), chunk);

        assertThat(result.failure()).isNull();
        assertThat(shown(result))
                .contains(
                        "health_status{status=\"ready\"} 1.0",
                        "health_status{component=\"sync_state\",status=\"ready\"} 1.0",
                        "health_detail{component=\"sync_state\",detail=\"local_block\"} 600146.0")
                .noneMatch(sample -> sample.contains("main_loop"));
        assertThat(result.page().samples().stream().filter(each -> each.name().equals(HealthParser.STATUS)))
                .hasSize(11);
    }

    @Test
    void onlyWhatStandsInItsPlaceCounts() {
        PageResult result = read("""
                {"details": {"status": "panicked", "x": 1}, "status": "affected",
                 "components": {"a": {"details": {"status": "no", "deep": {"status": "no", "n": 1}, "list": [1, {"n": 2}]},
                                      "status": "ready"}},
                 "others": {"b": {"status": "panicked"}}}
                """, 1000);

        assertThat(shown(result))
                .containsExactly(
                        "health_status{status=\"affected\"} 1.0",
                        "health_nested_detail{component=\"a\",detail=\"deep.n\"} 1.0",
                        "health_status{component=\"a\",status=\"ready\"} 1.0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "up 1",
                "<html></html>",
                "{}",
                "[]",
                "\"ready\"",
                "{\"status\": 1}",
                "{\"status\": \"ready\"",
                "{\"status\": \"ready\", \"components\": {\"a\": {\"status\": \"rea",
                "{\"status\": \"ready\"} {",
                "{\"status\": \"ready\"} 17",
                "{\"status\": \"ready\"} \"x"
            })
    void whatIsNoReportIsRefused(String text) {
        assertThat(read(text, 5).failure()).isEqualTo(ScrapeFailure.BAD_BODY);
        assertThat(read("{\"status\": \"ready\"}", 5).failure())
                .as("the next one")
                .isNull();
    }

    @Test
    void depthNamesAndNumbersHaveTheirBounds() {
        assertThat(read("{\"status\": \"ready\", \"x\": " + "[".repeat(100_000), 4096)
                        .failure())
                .isEqualTo(ScrapeFailure.BAD_BODY);
        assertThat(read("{\"" + "n".repeat(100_000) + "\": 1, \"status\": \"ready\"}", 4096)
                        .failure())
                .isEqualTo(ScrapeFailure.BAD_BODY);
        StringBuilder many = new StringBuilder("{\"status\": \"ready\", \"components\": {");
        for (int i = 0; i < 3000; i++) {
            many.append("\"c").append(i).append("\": {\"status\": \"ready\"},");
        }
        PageResult result = read(many.append("\"last\": {}}}").toString(), 4096);
        assertThat(result.failure()).isEqualTo(ScrapeFailure.TOO_MANY_SAMPLES);
        assertThat(result.page().samples()).isEmpty();
    }
}
