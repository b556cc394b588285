package io.quorumwatch.web;

import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ExternalUrl;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.generate.RunbookHtml;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Provides the base URL for links in notifications, and serves the runbook that they point to. Thread-safe. */
public final class AlertLinks implements RouteSet {

    private static final String SECURITY_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; frame-ancestors 'none'";

    private final ExternalUrl externalUrl;
    private final Function<String, List<CatalogueEntry>> registered;
    private volatile AgentConfig config;

    /** The function returns the conditions of a cluster's registered watchers. */
    public AlertLinks(AgentConfig config, WebConfig web, Function<String, List<CatalogueEntry>> registered) {
        this.registered = registered;
        this.config = config;
        externalUrl = new ExternalUrl(config.http(), web.tls() != null);
    }

    public void reload(AgentConfig next) {
        config = next;
    }

    /** Returns the agent's external URL, given the port that it is bound to; null if it has none. */
    public @Nullable String baseUrl(IntSupplier port) {
        return externalUrl.resolve(config.http(), port);
    }

    /** The present value of {@code http.external-url}. */
    public @Nullable URI configuredUrl() {
        return config.http().externalUrl();
    }

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/runbook/:cluster", this::serveRunbook);
    }

    private void serveRunbook(RoutingContext request) {
        AgentConfig current = config;
        String name = request.pathParam("cluster");
        if (!name.equals(ClusterConfig.AGENT)
                && current.clusters().stream().noneMatch(each -> each.name().equals(name))) {
            Answer.refusal(404, "cluster not found", "/api/v1/clusters lists the clusters")
                    .to(request.request());
        } else {
            request.response().putHeader("Content-Security-Policy", SECURITY_POLICY);
            ApiWorker.respond(
                    request,
                    () -> Answer.of(
                            200,
                            "text/html; charset=utf-8",
                            Buffer.buffer(RunbookHtml.render(current, name, registered.apply(name)))));
        }
    }
}
