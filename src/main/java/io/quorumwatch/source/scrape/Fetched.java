package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonRequest;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one request of a scrape.
 *
 * @param status 0 if no response began
 * @param page the parsed body; empty after a failure
 * @param body the complete body, if the settings keep it or if it may explain an error status
 * @param bytes how much of the body arrived, before decompression
 */
record Fetched(
        int status,
        Page page,
        @Nullable ByteBuffer body,
        long bytes,
        @Nullable RequestFailure failure) {

    Fetched withFailure(RequestFailure cause) {
        return new Fetched(status, Page.EMPTY, body, bytes, cause);
    }

    boolean failedWith(ScrapeFailure reason) {
        return failure != null && failure.reason() == reason;
    }

    boolean closedWithoutResponse() {
        return status == 0 && failedWith(ScrapeFailure.CLOSED);
    }

    /** Returns the response as a failure unless the request accepts its status. */
    Fetched reviewedFor(JsonRequest request) {
        if (failure != null || request.statuses().contains(status)) {
            return this;
        }
        RequestFailure rejection = RequestFailure.ofStatus(status);
        String error = body == null ? null : ErrorBody.explanation(body, UnaryOperator.identity());
        return withFailure(
                error != null && request.denied().stream().anyMatch(error::contains)
                        ? new RequestFailure(
                                rejection.kind(),
                                ScrapeFailure.UNAUTHORIZED,
                                rejection.status(),
                                null,
                                null,
                                rejection.detail(),
                                null)
                        : rejection);
    }
}
