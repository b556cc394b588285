package io.quorumwatch.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about query parameters that a probe route ignores. The status code stays, because released probes may already send them. */
final class ProbeQuery {

    private static final String ROUTES =
            "For one member, use /health/{cluster}/members/{member}; for one cluster, use /health/{cluster}.";

    private ProbeQuery() {}

    static void send(Answer answer, RoutingContext request) {
        checked(answer, request).to(request.request());
    }

    static Answer checked(Answer answer, RoutingContext request) {
        return checked(answer, request, List.of());
    }

    /**
     * Adds the warning as the first field, without parsing a body that may be large.
     *
     * @param options what the route accepts besides {@code pretty}, each as {@code name=value}
     */
    static Answer checked(Answer answer, RoutingContext request, List<String> options) {
        if (request.request().query() == null
                || request.queryParams().entries().stream()
                        .allMatch(parameter ->
                                parameter.getKey().equalsIgnoreCase("pretty") || options.contains(text(parameter)))) {
            return answer;
        }
        String accepted = Stream.concat(Stream.of("pretty"), options.stream()).collect(Collectors.joining(", "));
        String warning = "This route ignores every query parameter except " + accepted + ". " + ROUTES;
        String field = (Answer.pretty(request) ? "{\n  \"warning\" : \"" : "{\"warning\":\"") + warning + "\",";
        Buffer body = answer.body();
        return Answer.json(answer.status(), Buffer.buffer(field).appendBuffer(body, 1, body.length() - 1));
    }

    /** Whether the query has this {@code name=value}. */
    static boolean has(RoutingContext request, String option) {
        return request.queryParams().entries().stream().map(ProbeQuery::text).anyMatch(option::equals);
    }

    private static String text(Map.Entry<String, String> parameter) {
        return parameter.getKey() + "=" + parameter.getValue();
    }
}
