package io.quorumwatch.subscriber;

import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.function.Function;

/** Reads the fields of an agent's reply. A malformed one throws an {@link IllegalArgumentException} that names it. */
final class ReplyFields {

    private ReplyFields() {}

    /** Accepts hyphens and underscores alike. */
    static <T extends Enum<T>> T constant(JsonObject json, String field, Class<T> type) {
        String value = json.getString(field);
        if (value == null) {
            throw new IllegalArgumentException("field " + field + " is missing");
        }
        try {
            return Enum.valueOf(type, value.toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException("field " + field + ": invalid value " + value, unknown);
        }
    }

    static <T> T object(JsonObject json, String field, Function<JsonObject, T> reader) {
        if (!(json.getValue(field) instanceof JsonObject value)) {
            throw new IllegalArgumentException("field " + field + " is not an object");
        }
        try {
            return reader.apply(value);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException("in " + field + ", " + malformed.getMessage(), malformed);
        }
    }
}
