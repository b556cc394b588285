package io.quorumwatch;

import static io.quorumwatch.RaftWorld.cluster;
import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host restarts while a group that it has added pages a mock of PagerDuty. */
@Tag("slow")
class RestartedHostVertxTest {

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private MockReceiver pagerDuty;
    private AgentOptions options;
    private String incident;

    @BeforeEach
    void pageAndRestart(@TempDir Path directory) throws Exception {
        pagerDuty = new MockReceiver(world.vertx, world.time, new HttpServerOptions());
        Path key = Files.writeString(directory.resolve("key"), MockReceiver.ROUTING_KEY);
        JsonObject receiver = JsonObject.of("url", pagerDuty.url("/v2/enqueue"), "routing-key-file", key.toString());
        options = new AgentOptions()
                .setJournalDirectory(directory.resolve("state"))
                .setNotify(JsonObject.of("pagerduty", JsonArray.of(receiver)));
        world.member("n1", () -> reply("candidate", null));
        // The host's own key must not be taken for the mark of the executable.
        world.deploymentOptions.setConfig(JsonObject.of("standalone", true));
        world.deploy(options);
        addTheGroup();
        run(70);
        world.time.eventually("the page", () -> assertThat(actions()).containsOnly("trigger"));
        incident = world.incident().id();
        restartAndWait();
    }

    @AfterEach
    void stop() throws Exception {
        world.undeploy();
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "starting"})
    void thePageStaysOpenThroughRestartsUntilTheGroupRecovers(String lifecycle) throws Exception {
        world.member("n1", () -> reply("follower", null).put("lifecycle", lifecycle));
        restartAndWait();
        addTheGroup();
        run(60);
        assertThat(world.incident().id()).isEqualTo(incident);
        assertThat(actions()).containsOnly("trigger");

        world.member("n1", () -> reply("leader", "n1"));
        run(90);
        world.time.eventually("the resolution", () -> assertThat(actions()).endsWith("resolve"));
        assertThat(sent("dedup_key").stream().distinct()).hasSize(1);
    }

    @Test
    void thePageOfAGroupThatNobodyAddsClosesAfterTwoMinutes() {
        assertThat(actions()).containsOnly("trigger");
        run(15);

        assertThat(world.incidents)
                .last()
                .extracting(Incident::id, Incident::resolution)
                .containsExactly(incident, Resolution.REMOVED);
        world.time.eventually("the resolution", () -> assertThat(actions()).endsWith("resolve"));
    }

    @Test
    void aGroupThatWasDownGetsNoAllowanceButANewOneDoes() throws Exception {
        assertThat(world.agent.health().status().healthy()).isTrue();
        world.member("up", () -> reply("leader", "up"));
        Waiting.await(world.agent.addCluster(cluster("serving", "up")));
        run(3);
        Waiting.await(world.agent.addCluster(cluster("new", "absent")));
        run(1);
        assertThat(world.agent.health().status().healthy()).isTrue();

        addTheGroup();
        run(1);
        assertThat(world.agent.health().status().healthy()).isFalse();
    }

    private void restartAndWait() throws Exception {
        world.undeploy();
        world.deploy(options);
        run(110);
    }

    private void addTheGroup() throws Exception {
        Waiting.await(world.agent.addCluster(cluster("orders", "n1")));
    }

    private void run(int seconds) {
        world.time.run(Duration.ofSeconds(seconds));
    }

    private List<String> actions() {
        return sent("event_action");
    }

    private List<String> sent(String field) {
        return pagerDuty.requests().stream()
                .map(request -> request.json().getString(field))
                .toList();
    }
}
