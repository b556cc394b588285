package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.ConfigSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keeps the generated schemas in {@code conf} current. Run with {@code UPDATE_DOCS=1} in the environment to rewrite them. */
class ShippedSchemasTest {

    @Test
    void theEditorSchemaIsCurrent() throws IOException {
        assertCurrent(Path.of("conf", ConfigSchema.FILE_NAME), ConfigSchema.json(ConfigSchemas.VOCABULARY));
    }

    @Test
    void theChartSchemaEndsWithTheCurrentDefinitions() throws IOException {
        Path file = Path.of("conf/helm/quorumwatch/values.schema.json");
        String text = Files.readString(file);
        String key = "\"definitions\": ";
        String definitions = chartDefinitions().toPrettyString().indent(2).stripLeading();

        assertCurrent(file, text.substring(0, text.indexOf(key)) + key + definitions + "}\n");
    }

    private static void assertCurrent(Path file, String expected) throws IOException {
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("regenerate with: UPDATE_DOCS=1 ./mvnw test -Dtest=ShippedSchemasTest")
                .hasContent(expected);
    }

    /** Helm checks the values before the templates complete them, so this accepts more than the agent does. */
    private static JsonNode chartDefinitions() {
        ObjectNode definitions = ConfigSchema.definitions();
        definitions.findParents("required").forEach(schema -> ((ObjectNode) schema).remove("required"));
        // The templates parse a string, and replace an empty value of any type.
        List.of("/config", "/agent", "/http", "/config/properties/clusters")
                .forEach(path -> definitions.withObject(path).remove("type"));
        // The templates set these, always or if they are empty.
        List.of(
                        "/fleet",
                        "/guard",
                        "/agent/properties/journal-directory",
                        "/agent/patternProperties/^(journal_directory)$",
                        "/http/properties/listen",
                        "/http/properties/external-url",
                        "/kubernetes/properties/host")
                .forEach(path -> definitions.withObject(path).retain("description"));
        return definitions;
    }
}
