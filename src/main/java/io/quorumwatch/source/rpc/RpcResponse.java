package io.quorumwatch.source.rpc;

import io.quorumwatch.config.Urls;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Sample;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The response to one JSON-RPC call.
 *
 * @param id the call's ID; empty if the server rejected the request as a whole
 * @param results the wanted fields of each result object
 * @param error the error message, or {@link #NULL_RESULT}; null on success
 */
public record RpcResponse(
        String id, List<Labels> results, @Nullable String error, int code) {

    /** A null result means that the node lacks the data, which must never be mistaken for an empty list. */
    public static final String NULL_RESULT = "the node returned null";

    public static final int TOO_MANY_REQUESTS = 429;
    public static final int METHOD_NOT_FOUND = -32601;

    /** Providers agree on no error code for this; -32005 also means "too many results". */
    private static final Pattern RATE_LIMIT =
            Pattern.compile("(?i)rate.?limit|rate exceeded|too many requests|per second");

    public static RpcResponse success(String id, List<Labels> results) {
        return new RpcResponse(id, results, null, 0);
    }

    public static RpcResponse failure(String id, String error, int code) {
        return new RpcResponse(id, List.of(), error, code);
    }

    /** Groups the output of {@link AnswerParser}, and removes the secrets of the node's URL from error messages. */
    public static List<RpcResponse> of(List<Sample> samples, @Nullable URI url) {
        List<RpcResponse> responses = new ArrayList<>();
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            String id = Objects.toString(sample.labels().get("id"), "");
            if (sample.name().equals(AnswerParser.ERROR)) {
                String message = Objects.toString(sample.labels().get("message"), "");
                responses.add(failure(id, url == null ? message : Urls.scrub(message, url), (int) sample.value()));
            } else if (sample.name().equals(AnswerParser.ANSWER)) {
                List<Labels> results =
                        samples.subList(i + 1, Math.min(samples.size(), i + 1 + (int) sample.value())).stream()
                                .map(Sample::labels)
                                .toList();
                responses.add(
                        sample.labels().get(AnswerParser.NULL) == null
                                ? success(id, results)
                                : failure(id, NULL_RESULT, 0));
            }
        }
        return responses;
    }

    public boolean failed() {
        return error != null;
    }

    public boolean isNull() {
        return NULL_RESULT.equals(error);
    }

    public boolean isRateLimited() {
        return code == TOO_MANY_REQUESTS || errorMatches(RATE_LIMIT);
    }

    public boolean errorMatches(Pattern pattern) {
        return error != null && pattern.matcher(error).find();
    }

    public RpcResponse withId(String other) {
        return new RpcResponse(other, results, error, code);
    }
}
