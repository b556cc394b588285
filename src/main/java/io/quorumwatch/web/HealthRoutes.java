package io.quorumwatch.web;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code /health} and its drill-downs: of a cluster, of the agent, and of one component. */
record HealthRoutes(HealthPages pages) implements RouteSet {

    @Override
    public void mount(Router router) {
        RouteSet.probe(
                router,
                "/health",
                request -> Answer.whenThere(
                        pages.aggregate(Answer.pretty(request)).map(answer -> ProbeQuery.checked(answer, request)),
                        request));
        RouteSet.probe(router, "/health/:cluster", this::cluster);
        RouteSet.probe(
                router,
                "/health/:cluster/:component",
                request -> answer(
                        request,
                        pages.component(
                                request.pathParam("cluster"), request.pathParam("component"), Answer.pretty(request))));
    }

    private void cluster(RoutingContext request) {
        Answer answer = pages.cluster(request.pathParam("cluster"), Answer.pretty(request));
        if (answer == null) {
            answer(request, null);
            return;
        }
        Answer sent = UnknownHealth.keeps(request, pages.fresh()) ? Answer.json(200, answer.body()) : answer;
        ProbeQuery.checked(sent, request, List.of(UnknownHealth.KEEP)).to(request.request());
    }

    private static void answer(RoutingContext request, @Nullable Answer answer) {
        Answer known = answer == null
                ? Answer.refusal(
                        404,
                        "component not found",
                        "GET /health lists them under components; for a member, use /health/{cluster}/members/{member}")
                : answer;
        ProbeQuery.send(known, request);
    }
}
