package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class HostExtensionsVertxTest {

    @Test
    void theAgentUsesTheHostsRegistry(Vertx vertx) throws Exception {
        EmbeddingHost host = new EmbeddingHost(vertx);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.counter("host.jobs").increment();
        Agent agent = new Agent(host.options("kv").setRegistry(registry));
        var unused = vertx.deployVerticle(agent).await();

        assertThat(host.get(agent, "/metrics")).contains("host_jobs_total", "quorumwatch_");
    }
}
