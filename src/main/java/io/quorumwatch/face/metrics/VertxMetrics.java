package io.quorumwatch.face.metrics;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.metrics.EagerMetricsFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;

/** How Vert.x measures itself: its HTTP server, event bus and worker pools, in a registry of its own. */
public final class VertxMetrics {

    private VertxMetrics() {}

    /** A new registry; not one of Vert.x's named ones, which all Vert.x instances of a JVM share. */
    public static PrometheusMeterRegistry newRegistry() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.throwExceptionOnRegistrationFailure();
        return registry;
    }

    /**
     * A builder of a Vert.x that measures itself with the registry.
     *
     * <p>Clients are not measured: {@code quorumwatch_scrape_duration_seconds} covers them. Only bounded labels are enabled, which
     * excludes the HTTP method and path (chosen by the caller) and the event bus address (several per cluster).
     */
    public static VertxBuilder builder(VertxOptions options, PrometheusMeterRegistry registry) {
        return Vertx.builder()
                .with(EagerMetricsFactory.enableMetrics(options))
                .withMetrics(new EagerMetricsFactory(registry));
    }
}
