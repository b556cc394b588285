package io.quorumwatch.generate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.config.template.BodyTemplate;
import io.quorumwatch.testing.ManualBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Keeps the manual's tables of configuration keys equal to the schema. Run with {@code UPDATE_DOCS=1} to rewrite them. */
class KeyTablesTest {

    private static final Path SCHEMA = Path.of("src/main/resources/io/quorumwatch/generate/config-schema.yaml");

    /** Other definitions include the keys of these, and refer to their tables. The first includes the second. */
    private static final List<String> SHARED = List.of("endpoint", "client");

    private final ObjectNode definitions = new ObjectMapper().valueToTree(new Yaml().load(Files.readString(SCHEMA)));

    /** The schema's file leaves the presets to {@link ConfigSchema}. */
    KeyTablesTest() throws IOException {
        BodyTemplate.PRESETS.forEach(definitions.withArray("/webhook/keys/template/one-of")::add);
    }

    @Test
    void everyKeyOfTheSchemaHasARow() throws IOException {
        StringBuilder tables = new StringBuilder();
        for (var definition : definitions.properties()) {
            if (definition.getValue().has("keys")) {
                String name = definition.getKey();
                tables.append("\n## %s\n\n| Key | Meaning |\n|---|---|\n"
                        .formatted(name.equals("config") ? "Top level" : name));
                appendRows(tables, "", definition.getValue());
            }
        }
        ManualBlocks.assertCurrent("reference/keys.md", "keys", tables);
    }

    private void appendRows(StringBuilder table, String prefix, JsonNode definition) {
        String shared = SHARED.stream()
                .filter(name ->
                        !definitions.get(name).equals(definition) && includes(definition, definitions.get(name)))
                .findFirst()
                .orElse("");
        for (var key : definition.path("keys").properties()) {
            if (!definitions.path(shared).path("keys").has(key.getKey())) {
                boolean required = texts(definition.path("required")).anyMatch(key.getKey()::equals);
                table.append("| %s | %s%s |\n"
                        .formatted(
                                label(prefix + key.getKey(), key.getValue()),
                                required ? "Required. " : "",
                                meaning(key.getValue())));
                appendRows(table, prefix + key.getKey() + ".", key.getValue());
            }
        }
        if (!shared.isEmpty()) {
            table.append("| `%s…` | The keys of [%s](#%2$s). |\n".formatted(prefix, shared));
        }
    }

    private static boolean includes(JsonNode definition, JsonNode other) {
        return other.path("keys").properties().stream()
                .allMatch(key -> key.getValue().equals(definition.path("keys").path(key.getKey())));
    }

    /** A key whose value has a table of its own links to it. */
    private String label(String name, JsonNode key) {
        return types(key)
                .filter(type -> definitions.path(type).has("keys"))
                .findFirst()
                .map(type -> "[`%s`](#%s)".formatted(name, type))
                .orElse("`" + name + "`");
    }

    private String meaning(JsonNode key) {
        String choices = Stream.concat(Stream.of(key), types(key).map(definitions::path))
                .flatMap(each -> texts(each.path("one-of")))
                .map(choice -> "`" + choice + "`")
                .collect(Collectors.joining(", "));
        String description = key.path("description").asText().replaceAll("[*|$]", "\\\\$0");
        return choices.isEmpty() ? description : description + " One of " + choices + ".";
    }

    private static Stream<String> types(JsonNode key) {
        return Stream.of("/is", "/list-of", "/items/is", "/additionalProperties/is")
                .map(path -> key.at(path).asText());
    }

    private static Stream<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText);
    }
}
