package io.quorumwatch.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.quorumwatch.internal.Unicode;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes text from members so that it cannot control a terminal or forge a line of output. The escapes are valid in JSON strings. */
public final class TerminalText {

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}" + Unicode.HIDDEN + "]");

    private TerminalText() {}

    /** Escapes control characters, line breaks and bidirectional overrides. */
    public static String escape(String text) {
        return UNSAFE.matcher(text)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(unit -> String.format(Locale.ROOT, "\\\\u%04X", unit))
                        .collect(Collectors.joining()));
    }

    /** Returns a copy with every key and string escaped, for output that adds colours. */
    public static JsonNode escape(JsonNode json) {
        if (json.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            json.properties().forEach(field -> copy.set(escape(field.getKey()), escape(field.getValue())));
            return copy;
        }
        if (json.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            json.forEach(item -> copy.add(escape(item)));
            return copy;
        }
        return json.isTextual() ? TextNode.valueOf(escape(json.asText())) : json;
    }
}
