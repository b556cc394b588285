package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.testing.ConfigSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the keys of each mapping in the schema with those that its reader accepts. The readers have no list of keys, and their error
 * messages omit aliases, so this also tries every string literal of their package as a key.
 */
class ConfigSchemaKeysTest {

    private static final String KEYS = "KEYS";
    private static final JsonNode DEFINITIONS = ConfigSchema.definitions();
    private static final Pattern LITERAL = Pattern.compile("\"([a-z][a-z0-9-]+)\"");

    /** Below the number of problems that the loader reports. */
    private static final int KEYS_PER_LOAD = 40;

    private static final Set<String> LITERALS = new TreeSet<>();

    /** A mapping of the schema, and a configuration that has {@code KEYS} inside it. */
    record Mapping(String template, JsonNode schema) {
        @Override
        public String toString() {
            return template;
        }
    }

    @BeforeAll
    static void findLiterals() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/quorumwatch/config"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                LITERAL.matcher(Files.readString(file)).results().forEach(match -> LITERALS.add(match.group(1)));
            }
        }
    }

    static List<Mapping> mappings() {
        Map<JsonNode, Mapping> found = new LinkedHashMap<>();
        collect(DEFINITIONS.get("config"), KEYS, found);
        return List.copyOf(found.values());
    }

    @ParameterizedTest
    @MethodSource("mappings")
    void theSchemaHasEveryKeyOfTheReader(Mapping mapping) {
        Set<String> candidates = new TreeSet<>(LITERALS);
        candidates.addAll(listedKeys(mapping.template()));
        List<String> undeclared = candidates.stream()
                .filter(key -> !declares(mapping.schema(), key))
                .toList();

        assertThat(accepted(mapping.template(), undeclared))
                .as(
                        "keys that the reader accepts in %s. Add them to generate/config-schema.yaml, and run: UPDATE_DOCS=1 ./mvnw test -Dtest=ShippedSchemasTest",
                        mapping)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("mappings")
    void everyKeyOfTheSchemaIsReadAndDescribed(Mapping mapping) {
        mapping.schema().path("properties").forEachEntry((key, schema) -> {
            // A rule accepts only its own comparison.
            String template = key.equals("below")
                    ? mapping.template().replace("etcd", "netsy").replace("fsync-slow", "quorum-writes-lost")
                    : mapping.template();

            assertThat(accepted(template, List.of(key)))
                    .as("keys read in %s", template)
                    .containsExactly(key);
            assertThat(schema.path("description").asText())
                    .as("description of %s", key)
                    .endsWith(".");
        });
    }

    private static void collect(JsonNode schema, String template, Map<JsonNode, Mapping> found) {
        if (schema.has("$ref")) {
            collect(DEFINITIONS.required(schema.get("$ref").asText().replace("#/definitions/", "")), template, found);
        } else if (schema.has("items")) {
            collect(schema.get("items"), template.replace(KEYS, "[KEYS]"), found);
        } else if (schema.has("properties")) {
            String mapping = template.replace(
                    KEYS, schema.get("properties").has("profile") ? "{profile: etcd, KEYS}" : "{KEYS}");
            found.putIfAbsent(schema, new Mapping(mapping, schema));
            schema.get("properties")
                    .forEachEntry((key, value) -> collect(value, mapping.replace(KEYS, key + ": KEYS"), found));
        } else if (schema.has("additionalProperties")) {
            // This is valid as the name of both a threshold and a header.
            collect(schema.get("additionalProperties"), template.replace(KEYS, "{fsync-slow: KEYS}"), found);
        }
    }

    private static boolean declares(JsonNode schema, String key) {
        return schema.get("properties").has(key)
                || schema.get("patternProperties")
                        .propertyStream()
                        .anyMatch(pattern ->
                                Pattern.compile(pattern.getKey()).matcher(key).find());
    }

    /** The keys that the error for an unknown key offers. A reader with many keys offers only their number. */
    private static List<String> listedKeys(String template) {
        List<ConfigProblem> problems = unknownKeys(template, List.of("no-such-key"));
        assertThat(problems)
                .as("the reader rejects an unknown key in %s", template)
                .hasSize(1);
        return List.of(problems.get(0).allowed().replace("one of ", "").split(", ", -1));
    }

    private static Set<String> accepted(String template, List<String> keys) {
        Set<String> accepted = new TreeSet<>(keys);
        for (int from = 0; from < keys.size(); from += KEYS_PER_LOAD) {
            unknownKeys(template, keys.subList(from, Math.min(keys.size(), from + KEYS_PER_LOAD)))
                    .forEach(problem -> accepted.remove(problem.key().replaceFirst(".*\\.", "")));
        }
        return accepted;
    }

    private static List<ConfigProblem> unknownKeys(String template, List<String> keys) {
        String text =
                template.replace(KEYS, keys.stream().map(key -> key + ": null").collect(Collectors.joining(", ")));
        try {
            var unused = ConfigLoader.parse(text, Path.of("test.yaml"), ConfigSchemas.VOCABULARY);
            return List.of();
        } catch (InvalidConfigException invalid) {
            return invalid.problems().stream()
                    .filter(problem -> problem.found().matches("(unknown|unsupported Prometheus) key"))
                    .toList();
        }
    }
}
