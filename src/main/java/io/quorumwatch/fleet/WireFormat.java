package io.quorumwatch.fleet;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.Gzip;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;

/** Encodes fleet messages as a version byte followed by gzipped JSON. Unknown fields are ignored. */
final class WireFormat {

    private static final byte VERSION = 1;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .addModule(module())
            .build();

    private WireFormat() {}

    /** Builds the codecs of a type, which takes too long for an event loop. */
    static void prepare(Class<?> type) {
        MAPPER.readerFor(type);
        MAPPER.writerFor(type);
    }

    static Buffer encode(Object message) {
        try {
            return Buffer.buffer().appendByte(VERSION).appendBytes(Gzip.compress(MAPPER.writeValueAsBytes(message)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the size before compression. */
    static int size(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value).length;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Throws {@link IllegalArgumentException} if the message is malformed, too large or of another version. */
    static <T> T decode(Buffer message, Class<T> type) {
        if (message.length() == 0 || message.getByte(0) != VERSION) {
            throw new IllegalArgumentException("unsupported fleet protocol version");
        }
        try {
            return MAPPER.readValue(
                    Gzip.decompress(message.getBytes(1, message.length()), FleetTransport.MAX_MESSAGE_BYTES), type);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed fleet message", e);
        }
    }

    private static SimpleModule module() {
        SimpleModule module = new SimpleModule();
        convert(module, Instant.class, Instant::toEpochMilli, Long.class, Instant::ofEpochMilli);
        convert(module, JsonObject.class, JsonObject::encode, String.class, JsonObject::new);
        convertMessage(module, Incident.class);
        convertMessage(module, Verdict.class);
        convertMessage(module, HealthReport.class);
        return module;
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static <T extends BusMessage> void convertMessage(SimpleModule module, Class<T> type) {
        convert(module, type, JsonForm::of, Map.class, json -> JsonForm.read(type, (Map<String, ?>) json));
    }

    private static <T, J> void convert(
            SimpleModule module, Class<T> type, Function<T, Object> write, Class<J> form, Function<J, T> read) {
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(write.apply(value), out);
            }
        });
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return read.apply(context.readValue(in, form));
            }
        });
    }
}
