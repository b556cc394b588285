package io.quorumwatch.bus;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.VertxModule;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the agent's own JSON as Vert.x does by default, whatever a host has set on Vert.x's global mapper. Internal.
 *
 * <p>A {@code JacksonCodec} would not do, because it shares its factory, and so its escapes and number formats, with that mapper.
 *
 * @hidden
 */
public final class PrivateJson {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new VertxModule())
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private PrivateJson() {}

    /** Encodes a value on one line. */
    public static String encode(Object value) {
        return writing(() -> MAPPER.writeValueAsString(value));
    }

    /** Encodes a value over indented lines. */
    public static String encodePrettily(Object value) {
        return writing(() -> MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    /** Encodes a value on one line, in UTF-8. */
    public static Buffer toBuffer(Object value) {
        return Buffer.buffer(writing(() -> MAPPER.writeValueAsBytes(value)));
    }

    /** Decodes an object, or throws a {@link DecodeException}. */
    public static JsonObject object(String text) {
        return asObject(reading(() -> MAPPER.readValue(text, Map.class)));
    }

    /** Decodes an object, or throws a {@link DecodeException}. */
    public static JsonObject object(Buffer text) {
        return asObject(reading(() -> MAPPER.readValue(text.getBytes(), Map.class)));
    }

    /** Decodes an object for code that uses no Vert.x type, or throws an {@link IllegalArgumentException}. */
    public static Map<String, Object> sortedMap(String text) {
        try {
            return new TreeMap<>(object(text).getMap());
        } catch (DecodeException notAnObject) {
            throw new IllegalArgumentException("no JSON object", notAnObject);
        }
    }

    /** Decodes an array, or throws a {@link DecodeException}. */
    public static JsonArray array(String text) {
        return new JsonArray(reading(() -> MAPPER.readValue(text, List.class)));
    }

    /** Decodes an array, or throws a {@link DecodeException}. */
    public static JsonArray array(Buffer text) {
        return new JsonArray(reading(() -> MAPPER.readValue(text.getBytes(), List.class)));
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static JsonObject asObject(Map<?, ?> fields) {
        return new JsonObject((Map<String, Object>) fields);
    }

    private static <T> T writing(Conversion<T> conversion) {
        try {
            return conversion.run();
        } catch (IOException e) {
            throw new EncodeException("Failed to encode as JSON: " + e.getMessage(), e);
        }
    }

    private static <T> T reading(Conversion<@Nullable T> conversion) {
        try {
            T value = conversion.run();
            if (value == null) {
                throw new DecodeException("Failed to decode: the value is null");
            }
            return value;
        } catch (IOException e) {
            throw new DecodeException("Failed to decode: " + e.getMessage(), e);
        }
    }

    private interface Conversion<T extends @Nullable Object> {
        T run() throws IOException;
    }
}
