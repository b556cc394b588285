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
    void theAgentUsesTheHostsRoutesAndRegistry(Vertx vertx) throws Exception {
        EmbeddingHost host = new EmbeddingHost(vertx);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.counter("host.jobs").increment();
        Agent agent = new Agent(host.options("kv")
                .setRegistry(registry)
                .addRoutes(router -> router.get("/own").handler(request -> {
                    var unusedResponse = request.end("from the host");
                })));
        var unused = vertx.deployVerticle(agent).await();

        assertThat(host.get(agent, "/own")).isEqualTo("from the host");
        assertThat(host.get(agent, "/metrics")).contains("host_jobs_total", "quorumwatch_");
    }
}
