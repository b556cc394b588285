package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.LimitText;
import io.quorumwatch.source.exposition.ExpositionLimits;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's table of limits has the figures that the code enforces. */
class LimitsPageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Members of a cluster | count | source.discovery.MemberMerge       | MOST_MEMBERS
            Target file          | bytes | source.discovery.FileSource        | MOST_BYTES
            Target file          | count | source.discovery.FileSdParser      | MOST_TARGETS
            Configuration        | bytes | config.YamlText                    | LARGEST
            Configuration        | count | config.BoundedParser               | MAX_NODES
            Configuration        | count | config.BoundedParser               | DEEPEST
            The same             | count | config.BoundedParser               | MAX_EXPANDED_NODES
            Pattern of           | count | source.discovery.FilePatterns      | MOST_FILES
            Value in             | count | config.Setting                     | LONGEST_TEXT
            Labels               | count | config.LabelsReader                | MAX_LABELS
            Labels               | count | config.LabelsReader                | MAX_VALUE_LENGTH
            Recipients           | count | config.EmailReader                 | MAX_RECIPIENTS
            Metrics response     | bytes | source.scrape.ScrapeSettings       | DEFAULT_BODY_BYTES
            JSON response        | bytes | source.scrape.json.JsonRequest     | MAX_BODY_BYTES
            JSON response        | bytes | source.scrape.json.JsonRequest     | MAX_FILTERED_BYTES
            JSON response        | count | source.json.JsonLimits             | MAX_DEPTH
            Response in a        | bytes | cli.replay.Recorder                | LARGEST_PAGE
            Log push             | bytes | source.logs.PushBody               | MOST_BYTES
            Log push             | bytes | source.logs.PushBody               | MOST_UNPACKED_BYTES
            Log push             | bytes | source.logs.LineSplitter           | LONGEST_LINE
            Body                 | bytes | web.WriteRequests                  | MAX_BODY_BYTES
            Note                 | count | maintenance.WindowRequest          | MAX_TEXT_LENGTH
            Maintenance          | count | maintenance.WindowStore            | MAX_WINDOWS
            Acknowledged         | count | incident.activity.IncidentActivity | MAX_ACKNOWLEDGEMENTS
            """)
    void statesTheConstant(String input, String unit, String type, String constant) throws Exception {
        Field field = Class.forName("io.quorumwatch." + type).getDeclaredField(constant);
        field.setAccessible(true);
        long limit = field.getLong(null);

        assertThat(limitsOf(input))
                .contains(" " + (unit.equals("bytes") ? LimitText.bytes(limit) : LimitText.count(limit) + " "));
    }

    @Test
    void statesTheLimitsOfTheMetricsParser() throws IOException {
        ExpositionLimits limits = ExpositionLimits.DEFAULT;

        assertThat(limitsOf("Metrics response"))
                .contains(LimitText.bytes(limits.lineBytes()), LimitText.count(limits.samples()));
    }

    private static String limitsOf(String input) throws IOException {
        return Files.readAllLines(Path.of("src/docs/reference/sizing.md")).stream()
                .filter(line -> line.startsWith("| " + input))
                .findFirst()
                .orElseThrow()
                .split("\\|", -1)[2];
    }
}
