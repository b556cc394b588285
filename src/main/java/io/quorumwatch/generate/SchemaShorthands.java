package io.quorumwatch.generate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.internal.JsonStreams;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns the shorthands that {@code config-schema.yaml} describes into standard JSON Schema. */
final class SchemaShorthands {

    private SchemaShorthands() {}

    static ObjectNode reference(String definition) {
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/definitions/" + definition);
    }

    /** Expands a schema and its subschemas in place. */
    static void expand(JsonNode node) {
        if (!(node instanceof ObjectNode schema)) {
            return;
        }
        Stream.of("items", "additionalProperties", "then").map(schema::path).forEach(SchemaShorthands::expand);
        Stream.of("keys", "properties", "anyOf", "allOf")
                .flatMap(keyword -> JsonStreams.values(schema.path(keyword)))
                .forEach(SchemaShorthands::expand);

        if (schema.has("is")) {
            schema.setAll(reference(schema.remove("is").asText()));
        }
        if (schema.has("list-of")) {
            // With anyOf, an error in an item would be reported once for each alternative.
            ObjectNode item = reference(schema.remove("list-of").asText());
            schema.set("items", item);
            schema.putObject("if").putArray("type").add("array").add("null");
            schema.set("else", item);
        }
        if (schema.has("one-of")) {
            ArrayNode alternatives = schema.putArray("anyOf");
            alternatives.addObject().set("enum", schema.remove("one-of"));
            alternatives.add(reference("variable"));
        }
        if (schema.has("keys")) {
            expandKeys(schema, schema.remove("keys"));
        }
    }

    /** Alternative spellings become patterns, so that editors accept them but do not suggest them. */
    private static void expandKeys(ObjectNode schema, JsonNode keys) {
        if (!schema.has("type")) {
            schema.putArray("type").add("object").add("null");
        }
        schema.put("additionalProperties", false).set("properties", keys);
        ObjectNode patterns = schema.putObject("patternProperties");
        patterns.putObject("^x-");
        for (Map.Entry<String, JsonNode> key : keys.properties()) {
            ObjectNode value = (ObjectNode) key.getValue();
            List<String> spellings = Stream.concat(
                            Stream.of(key.getKey()),
                            JsonStreams.values(value.path("aliases")).map(JsonNode::asText))
                    .flatMap(name -> Stream.of(name, name.replace('-', '_')))
                    .filter(name -> !name.equals(key.getKey()))
                    .distinct()
                    .toList();
            value.remove("aliases");
            if (!spellings.isEmpty()) {
                patterns.set(
                        "^(" + String.join("|", spellings) + ")$",
                        value.deepCopy().without("description"));
            }
        }
    }
}
