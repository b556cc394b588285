package io.quorumwatch.metrics;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/** How Vert.x measures itself: its HTTP server, event bus and worker pools, in a registry of its own. */
public final class VertxMetrics {

    private VertxMetrics() {}

    /** A new registry; not one of Vert.x's named ones, which all Vert.x instances of a JVM share. */
    public static PrometheusMeterRegistry newRegistry() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.throwExceptionOnRegistrationFailure();
        return registry;
    }
}
