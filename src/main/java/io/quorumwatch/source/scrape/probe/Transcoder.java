package io.quorumwatch.source.scrape.probe;

import io.vertx.core.buffer.Buffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates between a system's JSON API and its gRPC API, so that probes, checks and recordings are the same for both. */
public interface Transcoder {

    /** A unary call. {@code method} has the form {@code /package.Service/Method}. */
    record Call(String method, Map<String, String> metadata, Buffer message) {}

    /** Whether this path of the JSON API has a gRPC method. */
    boolean supports(String path);

    /** Throws {@link IllegalArgumentException} if the request cannot be translated completely. */
    Call encode(String path, @Nullable String json);

    /** Returns the response as JSON; null if the message is malformed. */
    @Nullable
    String decode(String path, Buffer message);
}
