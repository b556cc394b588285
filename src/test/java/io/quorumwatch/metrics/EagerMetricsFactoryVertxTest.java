package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.micrometer.backends.BackendRegistries;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("It reads the default metrics backend")
class EagerMetricsFactoryVertxTest {

    @Test
    void eachInstanceReportsIntoItsOwnRegistry() throws Exception {
        PrometheusMeterRegistry firstRegistry = VertxMetrics.newRegistry();
        PrometheusMeterRegistry secondRegistry = VertxMetrics.newRegistry();
        Vertx first = MeasuredVertx.create(new VertxOptions(), firstRegistry);
        Vertx second = MeasuredVertx.create(new VertxOptions(), secondRegistry);
        try {
            second.eventBus().send("address", "message");

            assertThat(secondRegistry.get("vertx.eventbus.sent").counter().count())
                    .isEqualTo(1);
            assertThat(firstRegistry.get("vertx.eventbus.sent").counter().count())
                    .isZero();
            assertThat(BackendRegistries.getDefaultNow()).isNotNull().isNotSameAs(secondRegistry);
        } finally {
            Waiting.await(second.close().eventually(first::close));
        }
    }
}
