package io.quorumwatch.web;

import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Attaches the current HTTP settings to each API request, so that one request is authorized by one configuration. Thread-safe. */
public final class WriteSettings implements RouteSet {

    private static final String KEY = WriteSettings.class.getName();

    private volatile HttpSettings settings;

    public WriteSettings(HttpSettings settings) {
        this.settings = settings;
    }

    /** Applies to requests that arrive from now on. */
    public void reload(HttpSettings next) {
        settings = next;
    }

    @Override
    public void mount(Router router) {
        router.route("/api/v1/*")
                .order(-1)
                .handler(request -> request.put(KEY, settings).next());
    }

    /** Without attached settings, there is no external URL and no user has a right. */
    static HttpSettings of(RoutingContext request) {
        return request.get(KEY, HttpSettings.DISABLED);
    }
}
