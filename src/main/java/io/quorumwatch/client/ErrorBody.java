package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Extracts a server's own explanation from the body of an error response. */
public final class ErrorBody {

    /** A larger body is ignored instead of cut, because half of a secret would not be recognized. */
    public static final int MAX_BYTES = 4096;

    private static final int MAX_LENGTH = 200;

    private static final ObjectMapper JSON = new ObjectMapper();

    private ErrorBody() {}

    /** One line: the first of a plain text, or the message of a JSON error. Null for HTML, other JSON and binary data. */
    public static @Nullable String explanation(ByteBuffer body, UnaryOperator<String> scrub) {
        String text = decode(body).strip();
        if (text.startsWith("{")) {
            JsonNode json = parse(text);
            text = Stream.of("/errors/0", "/error", "/error/message", "/message")
                    .map(json::at)
                    .filter(JsonNode::isTextual)
                    .map(field -> field.textValue().replaceAll("\\s+", " "))
                    .findFirst()
                    .orElse("");
        } else if (text.startsWith("<") || text.startsWith("[")) {
            return null;
        }
        String line = scrub.apply(text)
                .lines()
                .findFirst()
                .orElse("")
                .replace('\t', ' ')
                .strip();
        return line.matches("[^\\p{C}\\p{Zl}\\p{Zp}\\uFFFD]+") ? shorten(line) : null;
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException notJson) {
            return JSON.missingNode();
        }
    }

    /** Cuts a line to 200 characters. */
    public static String shorten(String line) {
        return line.codePointCount(0, line.length()) <= MAX_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH - 1)) + "…";
    }

    private static String decode(ByteBuffer body) {
        if (body.remaining() > MAX_BYTES) {
            return "";
        }
        byte[] bytes = new byte[body.remaining()];
        body.duplicate().get(bytes);
        if (bytes.length > 0 && bytes[0] == (byte) GZIPInputStream.GZIP_MAGIC) {
            try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                bytes = plain.readNBytes(MAX_BYTES + 1);
            } catch (IOException notGzip) {
                return "";
            }
        }
        return bytes.length > MAX_BYTES ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
