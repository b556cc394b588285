package io.quorumwatch.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;

/**
 * The body of a response, up to a size limit.
 *
 * @param truncated whether the body is longer; the caller decides whether that is an error
 */
public record BoundedBody(Buffer bytes, boolean truncated) {

    /** Completes at the end of the body, or as soon as it exceeds the limit. The caller sets the deadline and closes the connection. */
    public static Future<BoundedBody> read(HttpClientResponse response, int maxBytes) {
        Promise<BoundedBody> result = Promise.promise();
        Buffer bytes = Buffer.buffer();
        response.exceptionHandler(result::tryFail)
                .endHandler(end -> result.tryComplete(new BoundedBody(bytes, false)))
                .handler(chunk -> {
                    int room = maxBytes - bytes.length();
                    bytes.appendBuffer(chunk, 0, Math.min(room, chunk.length()));
                    if (chunk.length() > room) {
                        result.tryComplete(new BoundedBody(bytes, true));
                    }
                });
        return result.future();
    }
}
