package io.quorumwatch.bus;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.util.Map;
import java.util.TreeMap;

/** Converts a {@link JsonForm} to text and back. */
public final class JsonText {

    private static final JacksonCodec CODEC = new JacksonCodec();

    private JsonText() {}

    /** One line without a line end, its keys in the order of the map. */
    public static String of(Map<String, Object> json) {
        return CODEC.toString(new JsonObject(json), false);
    }

    /** Over many lines, for people, and for files whose changes people look at. */
    public static String pretty(Map<String, Object> json) {
        return CODEC.toString(new JsonObject(json), true);
    }

    /**
     * Reads an object back.
     *
     * @throws IllegalArgumentException when the text is none
     */
    public static Map<String, Object> read(String text) {
        try {
            Map<String, Object> object = new TreeMap<>();
            Map<?, ?> fields = CODEC.fromString(text, Map.class);
            fields.forEach((name, value) -> object.put(String.valueOf(name), value));
            return object;
        } catch (DecodeException notAnObject) {
            throw new IllegalArgumentException("no JSON object", notAnObject);
        }
    }
}
