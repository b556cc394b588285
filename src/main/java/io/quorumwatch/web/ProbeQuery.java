package io.quorumwatch.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;

/** Warns about query parameters that a probe route ignores. The status code stays, because released probes may already send them. */
final class ProbeQuery {

    private static final String WARNING = "This route ignores every query parameter except pretty. For one member, use "
            + "/health/{cluster}/members/{member}; for one cluster, use /health/{cluster}.";

    private ProbeQuery() {}

    static void send(Answer answer, RoutingContext request) {
        checked(answer, request).to(request.request());
    }

    /** Adds the warning as the first field, without parsing a body that may be large. */
    static Answer checked(Answer answer, RoutingContext request) {
        if (request.request().query() == null
                || request.queryParams().names().stream().allMatch("pretty"::equalsIgnoreCase)) {
            return answer;
        }
        String field = (Answer.pretty(request) ? "{\n  \"warning\" : \"" : "{\"warning\":\"") + WARNING + "\",";
        Buffer body = answer.body();
        return Answer.json(answer.status(), Buffer.buffer(field).appendBuffer(body, 1, body.length() - 1));
    }
}
