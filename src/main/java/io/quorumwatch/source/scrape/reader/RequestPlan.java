package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.source.check.CheckSpec;
import io.quorumwatch.source.scrape.json.JsonRequest;
import java.util.List;

/**
 * The JSON requests and client checks of a profile.
 *
 * @param defaultPath the path that a member's URL has unless it is configured; what precedes it in a URL is a reverse proxy's prefix
 */
public record RequestPlan(List<JsonRequest> requests, String defaultPath, List<CheckSpec> checks) {

    public static final RequestPlan NONE = new RequestPlan(List.of(), "/");

    public RequestPlan {
        requests = List.copyOf(requests);
    }

    public RequestPlan(List<JsonRequest> requests, String defaultPath) {
        this(requests, defaultPath, List.of());
    }
}
