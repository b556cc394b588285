package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.source.scrape.json.JsonListFilter;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;

/** Reads saved responses to a profile's JSON requests. */
final class ResponseSource {

    private ResponseSource() {}

    /** Reads a saved body from a file, or from standard input for {@code -}. It counts as having the request's lowest accepted status. */
    static JsonResponse read(JsonRequest request, String file) {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            JsonRequest.Keep keep = request.keep();
            int limit = keep == null ? JsonRequest.MAX_BODY_BYTES : JsonRequest.MAX_FILTERED_BYTES;
            byte[] body = in.readNBytes(limit + 1);
            int status = Collections.min(request.statuses());
            if (body.length > limit) {
                return JsonResponse.failed(status, ScrapeFailure.TOO_LARGE);
            }
            return keep == null ? JsonResponse.of(status, ByteBuffer.wrap(body)) : filter(status, body, keep);
        } catch (IOException | InvalidPathException unreadable) {
            throw CommandFailure.failed(
                    "cannot read " + file + "; expected a file with the response to request " + request.name());
        }
    }

    private static JsonResponse filter(int status, byte[] body, JsonRequest.Keep keep) {
        JsonListFilter filter = new JsonListFilter(keep);
        var unused = filter.accept(body, 0, body.length);
        ScrapeFailure failure = filter.finish().failure();
        return failure == null ? JsonResponse.of(status, filter.take()) : JsonResponse.failed(status, failure);
    }
}
