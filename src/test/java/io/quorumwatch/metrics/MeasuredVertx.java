package io.quorumwatch.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/** Creates a Vert.x instance that records its own metrics, as the executable's does. */
public final class MeasuredVertx {

    private MeasuredVertx() {}

    public static Vertx create(VertxOptions options, MeterRegistry registry) {
        return Vertx.builder()
                .with(EagerMetricsFactory.enableMetrics(options))
                .withMetrics(new EagerMetricsFactory(registry))
                .build();
    }
}
