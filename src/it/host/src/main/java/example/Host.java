package example;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Embeds the agent, and fails if the library interferes with the application. */
public final class Host {

    private Host() {}

    public static void main(String[] arguments) throws Exception {
        EmbeddedAgentCheck.run();
        OwnWatcherCheck.run();
        DependencyCheck.run();
        new OutageCheck().run(Path.of(System.getProperty("host.certificates")));
        if (Boolean.getBoolean("host.oldest")) {
            String jars = System.getProperty("java.class.path");
            expect(jars.contains("vertx-core-5.1.") && jars.contains("jackson-databind-2.18."), "the oldest versions");
        } else {
            RaftGroupCheck.run();
        }
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Vertx vertx = Vertx.vertx();
        try {
            vertx.deployVerticle(new Agent(new AgentOptions()
                            .setConfigFile(Path.of("quorumwatch.yaml"))
                            .setRegistry(registry)))
                    .await();
            HealthReport health = vertx.eventBus()
                    .<HealthReport>request(Addresses.HEALTH_REQUEST, "")
                    .await()
                    .body();

            expect(!health.status().healthy(), "a cluster without members is not healthy");
            expect(registry.scrape().contains("quorumwatch_info"), "the host's registry has the agent's metrics");
        } finally {
            vertx.close().await();
        }
        expect(LoggerFactory.getLogger(Host.class).isInfoEnabled(), "the host still logs at INFO");
        expect(copies("io/vertx/core/Vertx.class") == 1, "the library bundles no Vert.x");
        expect(copies("ch/qos/logback/classic/Logger.class") == 0, "Logback is optional");
        expect(copies("picocli/CommandLine.class") == 0, "picocli is optional");
    }

    private static long copies(String resource) {
        return Host.class.getClassLoader().resources(resource).count();
    }

    private static void expect(boolean condition, String description) {
        if (!condition) {
            throw new AssertionError("Expected: " + description);
        }
    }
}
