package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.HealthSnapshot;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/**
 * Responds to every health request for a cluster with the overall report, which is 503, until that report has its first cluster. The
 * server listens before the clusters are known, and a 404 would claim that the caller's address is wrong.
 */
record StartupGuard(HealthSnapshot health, HealthPages responses) implements RouteSet {

    private static final String AGENT = ClusterConfig.AGENT + "/";

    @Override
    public void mount(Router router) {
        router.route("/health/*").handler(this::handle);
    }

    private void handle(RoutingContext request) {
        HttpMethod method = request.request().method();
        HealthReport report = health.report();
        boolean servedAlready =
                !report.components().isEmpty() && (request.normalizedPath() + "/").startsWith("/health/" + AGENT);
        if (isStarting(report)
                && (method.equals(HttpMethod.GET)
                        || method.equals(HttpMethod.HEAD)
                        || method.equals(HttpMethod.OPTIONS))
                && !servedAlready) {
            Answer.whenThere(responses.aggregate(Answer.pretty(request)), request);
        } else {
            request.next();
        }
    }

    static boolean isStarting(HealthReport report) {
        return report.components().keySet().stream().allMatch(name -> name.startsWith(AGENT));
    }
}
