package io.quorumwatch.web;

import io.quorumwatch.internal.WorkerPools;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code /}: the page for people. It asks this agent's API for all that it shows and names everything relative to itself, so that it
 * works behind any prefix and knows nothing that others cannot ask for too.
 */
final class PageRoutes implements RouteSet {

    /** What stands beside {@code index.html}. */
    static final Set<String> OWN = Set.of(
            "acknowledgement.js",
            "advice.js",
            "answers.js",
            "api.js",
            "availability.js",
            "cause.js",
            "charts.js",
            "cluster.js",
            "conditions.js",
            "demo.js",
            "explanations.js",
            "fleet.js",
            "focus.js",
            "format.js",
            "graphics.css",
            "headline.js",
            "history.js",
            "hosts.js",
            "incident-list.js",
            "incident.js",
            "layout.js",
            "main.js",
            "maintenance-dialog.js",
            "maintenance.js",
            "members.js",
            "message-outcomes.js",
            "outages.js",
            "overview.js",
            "routes.js",
            "step.js",
            "strip.js",
            "style.css",
            "timeline.js",
            "topology-layout.js",
            "topology.js",
            "views.css",
            "widgets.js",
            "write-dialog.js");

    /** Tells the UI which optional routes exist, so that it does not have to probe for them. */
    private static final String FEATURES = "features.json";

    private static final String LIBRARIES = "/META-INF/resources/webjars/";

    /** What others wrote, as they published it. */
    static final Map<String, String> OF_OTHERS = Map.of(
            "lit-html.js", LIBRARIES + "lit-html/3.2.1/lit-html.js",
            "uplot.js", LIBRARIES + "uplot/1.6.30/dist/uPlot.esm.js",
            "uplot.css", LIBRARIES + "uplot/1.6.30/dist/uPlot.min.css");

    private static final CharSequence CONTENT_SECURITY_POLICY = HttpHeaders.createOptimized("content-security-policy");
    /** What members and their logs say is shown here: should any of it ever pass for a script, it still does not run. */
    private static final CharSequence ONLY_FROM_HERE =
            HttpHeaders.createOptimized("default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
                    + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/", request -> {
            request.response().headers().set(CONTENT_SECURITY_POLICY, ONLY_FROM_HERE);
            send(request, "page/index.html", "text/html");
        });
        RouteSet.read(router, "/page/:file", request -> file(request, router));
    }

    private static void file(RoutingContext request, Router router) {
        String name = request.pathParam("file");
        if (FEATURES.equals(name)) {
            boolean demo = router.getRoutes().stream().anyMatch(route -> "/api/v1/demo/faults".equals(route.getPath()));
            Answer.json(200, Map.of("demo", demo), false).to(request.request());
            return;
        }
        String place = placeOf(name);
        if (place == null) {
            Answer.refusal(404, "file not found", "the web UI is at /").to(request.request());
        } else {
            send(request, place, name.endsWith(".css") ? "text/css" : "text/javascript");
        }
    }

    private static @Nullable String placeOf(String name) {
        return OWN.contains(name) ? "page/" + name : OF_OTHERS.get(name);
    }

    /** People open the page now and then, so nothing of it is kept in memory: it is read from the jar, on a worker. */
    private static void send(RoutingContext request, String place, String type) {
        Future<Answer> file = WorkerPools.buildResponse(
                request.vertx().getOrCreateContext(),
                () -> Answer.of(200, type + "; charset=utf-8", Resource.read(place)));
        Answer.whenThere(file, request);
    }
}
