package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The whole agent, with members that nobody has written down and with configurations that change while it runs. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AgentDiscoveryVertxTest {

    private static final String USER = "prometheus";
    private static final String PASSWORD = "test";
    /** Of {@link #PASSWORD}, with a cost that a test can afford. */
    private static final String HASH =
            at.favre.lib.crypto.bcrypt.BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray());

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private WholeAgent agent;

    @BeforeEach
    void committee() throws Exception {

        agent = new WholeAgent(time, directory);
    }

    private static String discovered(String more) {
        return "  - {name: kv, profile: etcd, poll-every: 200ms, discover: {file-sd: [\"*.json\"]}" + more + "}\n";
    }

    /** Probes would open further connections. */
    private static String withOneConnection(String more) {
        return discovered(", probe-every: off, reconnect-every: 10m" + more).replace("200ms", "3s");
    }

    private void awaitUp(String member) throws Exception {
        String series = "member_up{member=\"" + member + "\",watched=\"kv\"} 1";
        String unused = eventually("/metrics", page -> page.contains(series));
    }

    private void start(String more) throws Exception {
        agent.start(discovered(more));
    }

    private void names(int... which) throws IOException {
        List<String> groups = new ArrayList<>();
        for (int i : which) {
            groups.add("{\"targets\": [\"127.0.0.1:" + agent.members.get(i).port() + "\"], \"labels\": {\"member\": \"m"
                    + i + "\"}}");
        }
        Path next = Files.writeString(directory.resolve("next"), groups.toString());
        assertThat(Files.move(next, directory.resolve("targets.json"), StandardCopyOption.REPLACE_EXISTING))
                .exists();
    }

    /** Waits for a response that is as wanted, and returns it. */
    private String eventually(String path, Predicate<String> wanted) {
        String[] body = new String[1];
        time.eventually(path, () -> {
            body[0] = agent.get(path).body();
            assertThat(body[0]).matches(wanted);
        });
        return body[0];
    }

    private static boolean hasMembers(String body, String... names) {
        return new JsonObject(body)
                .getJsonArray("members").stream()
                        .map(member -> ((JsonObject) member).getString("name"))
                        .sorted()
                        .toList()
                        .equals(List.of(names));
    }

    @Test
    void aDiscoveredMemberIsWatchedAndVanishesWithItsSeries() throws Exception {
        names(0, 1);
        start("");
        String two =
                eventually("/metrics", page -> page.contains("quorumwatch_member_up{member=\"m1\",watched=\"kv\"} 1"));
        assertThat(two).doesNotContain("member=\"m2\"");

        names(0, 2);

        String changed =
                eventually("/metrics", page -> page.contains("quorumwatch_member_up{member=\"m2\",watched=\"kv\"} 1"));
        assertThat(changed).doesNotContain("member=\"m1\"");
        assertThat(eventually("/api/v1/clusters/kv", body -> hasMembers(body, "m0", "m2")))
                .isNotEmpty();
        assertThat(agent.members.get(1).isLeftAlone()).isTrue();
    }

    @Test
    void theOthersKeepTheirConnectionsAndTheirMemory() throws Exception {
        names(0, 1);
        start("");
        String unused = eventually("/metrics", page -> page.contains("member_up{member=\"m1\",watched=\"kv\"} 1"));
        int connections = agent.members.get(0).connections();

        names(0, 2);

        String later = eventually("/metrics", page -> page.contains("member_up{member=\"m2\",watched=\"kv\"} 1"));
        assertThat(agent.members.get(0).connections()).isEqualTo(connections);
        assertThat(later).contains("quorumwatch_config_reloads_total{result=\"ok\"} 0");
    }

    @Test
    void aMemberThatIsDownAndTakenOutLeavesNoAlarmBehind() throws Exception {
        names(0, 1, 2);
        start(", thresholds: {member-down: {warning: 0s}}");
        String unused = eventually("/metrics", page -> page.contains("member_up{member=\"m2\",watched=\"kv\"} 1"));
        agent.members.get(2).die();
        String down = eventually("/health/kv/member", body -> body.contains("member-down"));
        assertThat(down).contains("m2");

        names(0, 1);

        assertThat(eventually("/health/kv/member", body -> !body.contains("member-down")))
                .isNotEmpty();
    }

    @Test
    void aReloadKeepsWhatIsDiscovered() throws Exception {
        names(0, 1);
        agent.start(withOneConnection(""));
        awaitUp("m0");
        int connections = agent.members.get(0).connections();

        agent.reload(withOneConnection(
                ", members: [{name: fixed, metrics: \"" + agent.members.get(2).metrics() + "\"}]"));

        awaitUp("fixed");
        assertThat(eventually("/api/v1/clusters/kv", body -> hasMembers(body, "fixed", "m0", "m1")))
                .isNotEmpty();
        assertThat(agent.members.get(0).connections()).isEqualTo(connections);
        assertThat(agent.get("/metrics").body()).contains("quorumwatch_config_reloads_total{result=\"ok\"} 1");
        names(1);
        assertThat(eventually("/api/v1/clusters/kv", body -> hasMembers(body, "fixed", "m1")))
                .isNotEmpty();
    }

    @Test
    void aClusterOfWhichNobodyIsFoundIsNotReady() throws Exception {
        start("");

        String health = eventually("/health", body -> body.contains("kv/"));

        assertThat(new JsonObject(health).getString("status")).isEqualTo(HealthStatus.NOT_READY.word());
    }

    @Test
    void aBrokenFileIsSeenInTheAgentsOwnHealth() throws Exception {
        names(0);
        start("");
        Path broken = Files.writeString(directory.resolve("targets.json"), "[{");
        assertThat(broken).exists();

        String health = eventually("/health", body -> body.contains("members-not-found"));

        assertThat(new JsonObject(health)
                        .getJsonObject("components")
                        .getJsonObject("agent/discovery")
                        .getJsonObject("details")
                        .getInteger("broken_file"))
                .isEqualTo(1);
    }

    @Test
    void aReloadTakesOverUsers() throws Exception {
        names(0);
        start("");
        assertThat(agent.get("/metrics").statusCode()).isEqualTo(200);

        time.await(agent.agent().reload(agent.config(discovered("")), new WebConfig(null, Map.of(USER, HASH))));

        String basic =
                "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        assertThat(agent.get("/metrics").statusCode()).isEqualTo(401);
        assertThat(agent.get("/metrics", "Authorization", basic).statusCode()).isEqualTo(200);
    }

    @Test
    void membersBeyondTheLimitAreRefusedWithAConditionUntilItIsRaised() throws Exception {
        names(0, 1);
        start("");
        AgentConfig limited =
                agent.config(discovered("")).withAgent(new AgentSettings("test", null, 2, AllowedHosts.NONE));
        assertThat(time.await(agent.agent().reload(limited))).isNull();

        names(0, 1, 2);

        assertThat(eventually("/health", body -> body.contains("member-limit-exceeded")))
                .contains("agent.max-members is 2; not monitoring 1 of 3 members, in kv");
        assertThat(
                        eventually(
                                "/metrics",
                                page -> page.contains("member_up{member=\"m1\",watched=\"kv\"} 1")
                                        && page.contains(
                                                "firing{condition=\"member-limit-exceeded\",severity=\"warning\",watched=\"agent\"} 1")))
                .doesNotContain("member=\"m2\"");
        assertThat(agent.members.get(2).connections()).isZero();

        agent.reload(discovered(""));

        assertThat(eventually("/api/v1/clusters/kv", body -> hasMembers(body, "m0", "m1", "m2")))
                .isNotEmpty();
        assertThat(eventually("/health", body -> !body.contains("member-limit-exceeded")))
                .isNotEmpty();
    }
}
