package io.quorumwatch.source.scrape.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.source.json.JsonLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a {@link JsonRequest}.
 *
 * @param status the HTTP status; 0 if there was no response
 * @param json a missing node if the request failed or the body is not JSON
 * @param failure why the response cannot be read; null if it can
 * @param explanation as {@code Look.explanation()}; without a failure, the limit that kept the body from being parsed
 * @param sentAt when the request was sent; null unless it may be skipped, which makes the age of its response unpredictable
 */
public record JsonResponse(
        int status,
        JsonNode json,
        @Nullable ScrapeFailure failure,
        @Nullable String explanation,
        @Nullable Instant sentAt) {

    private static final ObjectReader READER = new ObjectMapper(JsonFactory.builder()
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(JsonLimits.MAX_DEPTH)
                            .build())
                    .build())
            .reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    public JsonResponse(int status, JsonNode json, @Nullable ScrapeFailure failure, @Nullable String explanation) {
        this(status, json, failure, explanation, null);
    }

    public JsonResponse(int status, JsonNode json, @Nullable ScrapeFailure failure) {
        this(status, json, failure, null);
    }

    /** A response with an accepted status. Its body may be empty or text, since a profile may read the status alone. */
    public static JsonResponse of(int status, ByteBuffer body) {
        try {
            return new JsonResponse(status, READER.readTree(new ByteBufferBackedInputStream(body.duplicate())), null);
        } catch (StreamConstraintsException tooMuch) {
            return new JsonResponse(status, MissingNode.getInstance(), null, JsonLimits.exceeded(tooMuch));
        } catch (IOException notJson) {
            return new JsonResponse(status, MissingNode.getInstance(), null);
        }
    }

    public static JsonResponse failed(int status, ScrapeFailure failure) {
        return new JsonResponse(status, MissingNode.getInstance(), failure);
    }

    public JsonResponse withSentAt(@Nullable Instant time) {
        return new JsonResponse(status, json, failure, explanation, time);
    }

    /** Why the request failed, for people; null if it did not. */
    public @Nullable String problem() {
        if (failure == ScrapeFailure.TOO_LARGE && status != 0) {
            return failure.word() + ": the limit is " + LimitText.bytes(JsonRequest.MAX_BODY_BYTES) + ", and "
                    + LimitText.bytes(JsonRequest.MAX_FILTERED_BYTES) + " before `keep` is applied";
        }
        return failure == null ? null : status == 0 || status == 200 ? failure.word() : "status " + status;
    }

    /** Why a response without a failure has no JSON, as a predicate such as {@code is not JSON}. */
    public String whyUnparsed() {
        return failure == null && explanation != null ? explanation : "is not JSON";
    }
}
