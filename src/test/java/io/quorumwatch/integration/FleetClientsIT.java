package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.example.ClusterFollower;
import io.quorumwatch.example.FleetSubscriber;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.fleet.AgentFleet;
import io.quorumwatch.testing.fleet.MonitoredEtcd;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.ProcessSockets;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What HTTP clients and verticles in another JVM get from a fleet. */
class FleetClientsIT {

    private static final String BEARER = "Bearer " + MonitoredEtcd.TOKEN;

    @RegisterExtension
    private final MonitoredEtcd kv = new MonitoredEtcd();

    @Test
    void anAgentThatDoesNotWatchTheClusterServesIt() throws Exception {
        AgentFleet fleet = kv.fleet();
        List<String> owners = fleet.agent("a")
                .found(
                        "the owners",
                        view -> AgentFleet.status(view)
                                .at("/assignments/0/watchers")
                                .findValuesAsText("agent"));
        String idle = AgentFleet.NAMES.stream()
                .filter(name -> !owners.contains(name))
                .findFirst()
                .orElseThrow();
        RunningAgent entry = fleet.agent(idle);

        entry.eventually("health and details, but no metrics", view -> {
            assertThat(view.get("/health/kv").status()).isEqualTo(200);
            assertThat(view.get("/api/v1/clusters/kv").json().path("leaders")).hasSize(1);
            assertThat(view.get("/metrics").body())
                    .contains("quorumwatch_fleet_agents 3")
                    .doesNotContain("quorumwatch_member_up");
        });
        List<String> configured = Stream.concat(
                        fleet.ports(idle).stream(), Stream.of(entry.address().getPort()))
                .map(port -> "127.0.0.1:" + port)
                .toList();
        assertThat(ProcessSockets.of(entry.process().pid()).listeners())
                .containsAll(configured)
                .filteredOn(listener -> !configured.contains(listener))
                .as("Hazelcast's own port, behind the gate")
                .singleElement()
                .asString()
                .startsWith("127.0.0.1:");
        assertThat(fleet.agent(idle).process().output())
                .as("the JSON log")
                .noneMatch(line -> line.contains("com.hazelcast"));
        assertPushedLogsReach(owners, entry);
        assertMaintenanceReaches(owners, entry);
        assertTheWebUiShows(entry);
        assertASubscriberReceivesFrom(owners);
    }

    private void assertPushedLogsReach(List<String> owners, RunningAgent entry) {
        kv.fleet().eventually("a pushed line arrives", owners, view -> {
            assertThat(entry.post("/api/v1/logs/kv/etcd-1", "a line\n", "Authorization", BEARER)
                            .status())
                    .isBetween(200, 204);
            assertThat(view.get("/health/agent/logs").json().findPath("lines").asInt())
                    .isPositive();
        });
    }

    private void assertMaintenanceReaches(List<String> owners, RunningAgent entry) {
        String request = JsonObject.of("clusters", "kv", "members", "etcd-1", "for", "1h")
                .encode();
        String id = entry.post(
                        "/api/v1/maintenance", request, "Authorization", BEARER, "Content-Type", "application/json")
                .json()
                .path("id")
                .asText();
        kv.fleet()
                .eventually(
                        "the window arrives",
                        owners,
                        view -> assertThat(
                                        view.get("/api/v1/maintenance").json().findValuesAsText("id"))
                                .containsExactly(id));
    }

    private static void assertTheWebUiShows(RunningAgent entry) throws IOException {
        try (Browser browser = Browser.start()) {
            // A forwarded request times out on a busy machine, and the next refresh repeats it.
            browser.expectError("status of 503");
            browser.open(entry.address().resolve("/#/clusters/kv"));
            browser.awaitText("main", "Tolerates 1 failure", "Database size");
            browser.open(entry.address().resolve("/#/fleet"));
            browser.awaitText("main", "3 live agents", "kv");
            browser.checkLayout("real-fleet");
        }
    }

    private void assertASubscriberReceivesFrom(List<String> owners) throws Exception {
        List<ListenAddress> own = FreePorts.takeStable(2).stream()
                .map(port -> new ListenAddress("127.0.0.1", port))
                .toList();
        Vertx vertx = Waiting.await(
                FleetSubscriber.join(own.get(0), own.get(1), kv.fleet().peers(), AgentFleet.TLS));
        try {
            List<String> lines = new CopyOnWriteArrayList<>();
            FleetSubscriber subscriber = new FleetSubscriber("kv", lines::add);
            Waiting.await(vertx.deployVerticle(subscriber));
            Message<HealthReport> health = Eventually.found(
                    "current health", AgentFleet.TIMEOUT, () -> Waiting.await(subscriber.currentHealth()));
            assertThat(Origin.of(health)).isIn(AgentFleet.NAMES);
            assertThat(health.body().components()).containsKey("kv/leader");
            List<String> reports = new CopyOnWriteArrayList<>();
            Waiting.await(vertx.deployVerticle(new ClusterFollower(reports::add)));

            kv.loseQuorum();
            Eventually.passes(
                    "a subscription follows",
                    AgentFleet.TIMEOUT,
                    () -> assertThat(reports).anyMatch(line -> line.startsWith("NOT_SERVING: kv")));
            Eventually.passes(
                    "health, verdicts and incidents arrive",
                    AgentFleet.TIMEOUT,
                    () -> assertThat(owners)
                            .allSatisfy(owner -> assertThat(lines)
                                    .contains(owner + ": health not_ready", owner + ": firing member-down")
                                    .anyMatch(line -> line.startsWith(owner + ": incident kv-"))));
            kv.fleet()
                    .agent("a")
                    .consistently(
                            "a subscriber is no agent",
                            view -> assertThat(AgentFleet.status(view)
                                            .path("agents")
                                            .findValuesAsText("id"))
                                    .doesNotContain("subscriber"));
        } finally {
            Waiting.await(vertx.close());
        }
    }
}
