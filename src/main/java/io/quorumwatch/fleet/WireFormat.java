package io.quorumwatch.fleet;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.bus.json.BusModule;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.Gzip;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Encodes fleet messages as a version byte followed by gzipped JSON. Unknown fields are ignored, and a missing one is an error. */
final class WireFormat {

    private static final byte VERSION = 1;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .addModule(BusModule.create())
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
}
