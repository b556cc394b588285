package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded agents without journals and with one replica, on an in-memory network, against a real etcd. */
class FleetRosterIT {

    private final InMemoryFleet network = new InMemoryFleet();
    private final List<Vertx> instances = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() throws Exception {
        for (Vertx vertx : instances) {
            vertx.close().await(Waiting.SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void aNewOwnerLearnsMembersThatItCannotDiscover() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            AgentConfig config =
                    Agents.loadConfig(Files.writeString(directory.resolve("quorumwatch.yaml"), """
                    http: {listen: none}
                    agent: {journal-directory: none}
                    fleet: {listen: "127.0.0.1:5701", peers: ["127.0.0.1:5701"], replicas: 1}
                    clusters:
                      - {name: kv, profile: etcd, agents: [pinned], members: ["%s"], discover: {member-list: {allow: [127.0.0.1]}}}
                    """.formatted(
                                    etcd.member(0).metrics())));
            etcd.moveLeaderTo(1);
            awaitMembers(start("spare", config), "1", "1", "1");
            etcd.kill(0);

            awaitMembers(start("pinned", config), "0", "1", "1");
        }
    }

    private PrometheusMeterRegistry start(String name, AgentConfig config) throws Exception {
        Vertx vertx = Vertx.vertx();
        instances.add(vertx);
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        Agent agent = new Agent(new AgentRuntime(
                config,
                registry,
                Profiles.load(),
                new SystemClock(),
                WebConfig.OPEN,
                List.of(),
                new WatcherRegistry(),
                network.join(name)));
        assertThat(vertx.deployVerticle(agent).await(Waiting.SECONDS, TimeUnit.SECONDS))
                .isNotNull();
        return registry;
    }

    private static void awaitMembers(PrometheusMeterRegistry registry, String... up) {
        Eventually.passes(
                "etcd-1 to etcd-3 are watched",
                Waiting.LIMIT,
                () -> assertThat(registry.scrape()
                                .lines()
                                .filter(line -> line.startsWith("quorumwatch_member_up{") && line.contains("\"etcd-"))
                                .sorted()
                                .map(line ->
                                        line.substring(line.indexOf("} ") + 2).substring(0, 1)))
                        .containsExactly(up));
    }
}
