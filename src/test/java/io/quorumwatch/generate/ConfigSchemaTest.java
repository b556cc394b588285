package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SpecVersion.VersionFlag;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.testing.ConfigSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema accepts what the agent accepts. {@code AcceptedFormsTest} adds the alternative spellings. */
class ConfigSchemaTest {

    private static final JsonSchemaFactory SCHEMAS = JsonSchemaFactory.getInstance(VersionFlag.V7);

    private static final Pattern YAML_BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```");

    @Test
    void isAValidSchema() {
        JsonSchema draft = SCHEMAS.getSchema(SchemaLocation.of("classpath:draft-07/schema"));

        assertThat(draft.validate(ConfigSchema.json(ConfigSchemas.VOCABULARY), InputFormat.JSON))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"conf, 8", "src/it, 1", "src/docs, 10", "src/test/resources, 300"})
    void theEditorAndTheChartAcceptEveryConfigurationIn(Path directory, int atLeast) throws IOException {
        JsonSchema chart = SCHEMAS.getSchema(Files.readString(Path.of("conf/helm/quorumwatch/values.schema.json")));
        int checked = 0;
        for (Path file : validFiles(directory)) {
            for (JsonNode config : configurations(file)) {
                assertThat(ConfigSchemas.errors(config)).as("%s", file).isEmpty();
                assertThat(chart.validate(JsonNodeFactory.instance.objectNode().set("config", config)))
                        .as("%s in the chart", file)
                        .isEmpty();
                checked++;
            }
        }
        assertThat(checked).isGreaterThanOrEqualTo(atLeast);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pol-every: 1s                              | pol-every
            poll-every: 5                              | poll-every
            scrape_interval: soon                      | scrape_interval
            critical: maybe                            | critical
            members: [{metric: "a:1"}]                 | metric
            discover: {dns: {name: a, type: MX}}       | dns.type
            discover: {member-list: {}}                | allow
            parameters: {round-period: 3s}             | round-period
            thresholds: {leader-absnt: 1s}             | leader-absnt
            thresholds: {leader-absent: 20}            | leader-absent
            thresholds: {leader-absent: {warn: 1s}}    | warn
            thresholds: {failed-scrapes: 3s}           | failed-scrapes
            """)
    void namesTheKeyOfAMistake(String setting, String key) {
        assertThat(ConfigSchemas.errors("clusters: [{name: kv, profile: etcd, " + setting + "}]"))
                .isNotEmpty()
                .allMatch(error -> error.contains(key));
    }

    @Test
    void acceptsUnknownProfilesAndTheirKeysOnlyWithProfileFiles() {
        String clusters =
                "clusters: [{name: a, profile: mine}, {name: b, profile: etcd, parameters: {p: 1}, thresholds: {t: 1s}}]";

        assertThat(ConfigSchemas.errors(clusters).toString())
                .contains("[0].profile", "[1].parameters", "[1].thresholds");
        assertThat(ConfigSchemas.errors(clusters + "\nprofile-files: [mine.yaml, etcd.yaml]"))
                .isEmpty();
    }

    private static List<Path> validFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().matches(".*\\.(ya?ml|md)"))
                    .filter(file -> !file.toString().matches(".*/(templates/|invalid_|openapi).*"))
                    .filter(ConfigSchemaTest::isNotADeliberateMistake)
                    .toList();
        }
    }

    /** The files in {@code setup-mistakes} are what newcomers write, and only some of them are valid. */
    private static boolean isNotADeliberateMistake(Path file) {
        return !file.getParent().endsWith("setup-mistakes")
                || CliHarness.ofProgram().run("check", file.toString()).code() == 0;
    }

    private static List<JsonNode> configurations(Path file) throws IOException {
        String text = Files.readString(file);
        Stream<String> sources = file.toString().endsWith(".md")
                ? YAML_BLOCK.matcher(text).results().map(block -> block.group(1))
                : Stream.of(text);
        return sources.flatMap(source -> Stream.of(source.split("(?m)^---$", -1)))
                .filter(document -> document.contains("clusters"))
                .map(ConfigSchemas::parse)
                .flatMap(ConfigSchemaTest::withEmbedded)
                .filter(config -> config.has("clusters"))
                .toList();
    }

    /** A document can also be chart values or a ConfigMap. */
    private static Stream<JsonNode> withEmbedded(JsonNode document) {
        return Stream.of(
                document,
                document.path("config"),
                ConfigSchemas.parse(document.at("/data/quorumwatch.yaml").asText()));
    }
}
