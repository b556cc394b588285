package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.ScrapeFailure;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The uninterpreted result of one probe.
 *
 * @param responses by {@link ProbePlan.Request#name()}; requests after the first one without a response are not sent and have no entry
 */
public record ProbeResult(Connection connection, Map<String, Response> responses) {

    public ProbeResult {
        responses = Map.copyOf(responses);
    }

    /**
     * The outcome of one request.
     *
     * @param status the HTTP status; 0 without a complete response
     * @param failure why there is no complete response
     */
    public record Response(
            int status, String body, @Nullable ScrapeFailure failure) {}
}
