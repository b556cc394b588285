package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Explains background requests that fail because of the setup. Timeouts and server errors are left out: an outage causes those too. */
final class RejectedRequests {

    private static final int SERVER_ERROR = 500;

    private RejectedRequests() {}

    /** A reason and a fix, as two sentences; null if no request was rejected. */
    static @Nullable String describe(Map<String, JsonResponse> responses) {
        return responses.isEmpty()
                ? null
                : responses.entrySet().stream()
                        .filter(entry -> isRejected(entry.getValue()))
                        .min(Map.Entry.comparingByKey())
                        .map(entry -> "The request " + entry.getKey() + " fails ("
                                + entry.getValue().problem() + "), so its values are missing. "
                                + (entry.getValue().failure() == ScrapeFailure.UNAUTHORIZED
                                        ? "Give the member credentials that may read it."
                                        : "Check its path and port in the profile, and the version of the member."))
                        .orElse(null);
    }

    private static boolean isRejected(JsonResponse response) {
        return response.failure() != null
                && switch (response.failure()) {
                    case UNAUTHORIZED, REFUSED, TOO_LARGE, TLS -> true;
                    case BAD_STATUS -> response.status() < SERVER_ERROR;
                    default -> false;
                };
    }
}
