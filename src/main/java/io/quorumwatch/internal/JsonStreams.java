package io.quorumwatch.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Streams over a JSON node. Jackson has its own only since 2.19, and a host may choose 2.18. */
public final class JsonStreams {

    private JsonStreams() {}

    /** The elements of an array or the values of an object; empty for any other node. */
    public static Stream<JsonNode> values(JsonNode node) {
        return StreamSupport.stream(node.spliterator(), false);
    }

    /** The properties of an object; empty for any other node. */
    public static Stream<Map.Entry<String, JsonNode>> properties(JsonNode node) {
        return node.properties().stream();
    }
}
