package io.quorumwatch.bus;

import io.vertx.core.json.DecodeException;
import java.util.Map;
import java.util.TreeMap;

/** Converts a {@link JsonForm} to text and back. */
public final class JsonText {

    private JsonText() {}

    /** One line without a line end, its keys in the order of the map. */
    public static String of(Map<String, Object> json) {
        return PrivateJson.encode(json);
    }

    /** Over many lines, for people, and for files whose changes people look at. */
    public static String pretty(Map<String, Object> json) {
        return PrivateJson.encodePrettily(json);
    }

    /**
     * Reads an object back.
     *
     * @throws IllegalArgumentException when the text is none
     */
    public static Map<String, Object> read(String text) {
        try {
            return new TreeMap<>(PrivateJson.object(text).getMap());
        } catch (DecodeException notAnObject) {
            throw new IllegalArgumentException("no JSON object", notAnObject);
        }
    }
}
