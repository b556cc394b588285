package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.process.MetricsPage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a reload leaves behind. Each test checks in virtual time that something does not come back. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ReloadVertxTest {

    /** The pages of the fake members are all the same and never change. */
    private static final String QUIET = "member-hung: off, leader-multiple: off";

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private WholeAgent agent;

    @BeforeEach
    void committee() throws Exception {
        agent = new WholeAgent(time, directory);
    }

    private String kv(String more) {
        StringBuilder list = new StringBuilder();
        for (int i = 0; i < agent.members.size(); i++) {
            list.append(i == 0 ? "" : ", ")
                    .append("{name: m" + i + ", metrics: \""
                            + agent.members.get(i).metrics() + "\"}");
        }
        return "  - {name: kv, profile: etcd, poll-every: 200ms, members: [" + list + "]"
                + (more.contains("thresholds")
                        ? more.replace("thresholds: {", "thresholds: {" + QUIET + ", ")
                        : more + ", thresholds: {" + QUIET + "}")
                + "}\n";
    }

    private void eventually(String path, Predicate<String> wanted) {
        time.eventually(path, () -> assertThat(agent.get(path).body()).matches(wanted));
    }

    private void eventuallySays(String path, String word) {
        eventually(path, body -> body.contains(word));
    }

    private void eventuallySaysNoMore(String path, String word) throws Exception {
        time.eventually(path, () -> assertReportsWithout(path, word));
        looksOn();
        assertReportsWithout(path, word);
    }

    /** An error page lacks the text too, so the response must be a health report or a list of incidents. */
    private void assertReportsWithout(String path, String text) throws Exception {
        var response = agent.get(path);
        assertThat(response.statusCode()).isIn(200, 503);
        assertThat(new JsonObject(response.body()).fieldNames())
                .contains(path.startsWith("/health") ? "status" : "incidents");
        assertThat(response.body()).doesNotContain(text);
    }

    /** Until each member was looked at for so long that whatever is wrong with it would be told again. */
    private void looksOn() throws Exception {
        double enough = looks() + 60 * agent.members.size();
        time.eventually("looks", () -> assertThat(looks()).isGreaterThan(enough));
    }

    private double looks() throws Exception {
        return MetricsPage.parse(agent.get("/metrics").body(), "quorumwatch_scrapes_total")
                .series("quorumwatch_scrapes_total", Map.of("watched", "kv"))
                .stream()
                .mapToDouble(MetricsPage.Series::value)
                .sum();
    }

    /** The file has an error, and is mended. */
    @Test
    void aConfigurationThatWasRefusedHurtsHealthUntilAGoodOneComes() throws Exception {
        agent.start(kv(""));

        agent.agent().refuseReload("quorumwatch.yaml:3: no such profile", "quorumwatch.yaml:3");

        eventuallySays("/health/agent/config", "\"reason\":\"config-reload-failed\"");
        eventuallySays("/health", "\"causes\":[\"agent/config\"");

        agent.reload(kv(""));

        eventuallySays("/health/agent/config", "\"status\":\"ready\"");
        eventuallySaysNoMore("/health", "config-reload-failed");
    }

    /** The operator silences a condition that fires. */
    @Test
    void aConditionThatIsSwitchedOffHurtsHealthNoMore() throws Exception {
        agent.start(kv(""));
        agent.kill(2);
        eventuallySays("/health/kv/member", "member-down");

        agent.reload(kv(", thresholds: {member-down: off}"));

        eventuallySaysNoMore("/health/kv/member", "member-down");
    }

    /** Somebody says that the dead member is worked on, and takes that back: a running incident is neither closed nor opened by it. */
    @Test
    void workThatIsDeclaredMeanwhileHoldsBackWhatFires() throws Exception {
        agent.start(kv(""));
        agent.kill(2);
        eventuallySays("/api/v1/incidents", "member-down");
        String id = incident();

        agent.reload(kv("") + "maintenance: [{members: [m2], until: 2999-01-01T00:00:00Z}]\n");
        eventuallySays("/api/v1/incidents", "\"held_back_by\":\"planned-work\"");
        eventuallySays("/metrics", "quorumwatch_condition_planned{condition=\"member-down\",watched=\"kv\"} 1");

        agent.reload(kv(""));
        eventuallySaysNoMore("/api/v1/incidents", "planned-work");
        assertThat(incident()).isEqualTo(id);
    }

    /** The only one that is open or was. */
    private String incident() throws Exception {
        JsonArray incidents = new JsonObject(agent.get("/api/v1/incidents").body()).getJsonArray("incidents");
        assertThat(incidents).hasSize(1);
        return incidents.getJsonObject(0).getString("id");
    }

    /** What is wrong is neither over nor wrong anew because somebody changes how the cluster is looked at. */
    @Test
    void aFindingStandsWhenTheClusterIsJudgedByOtherRules() throws Exception {
        agent.start(kv(""));
        agent.kill(2);
        eventuallySays("/api/v1/incidents", "member-down");
        eventuallySays("/health/kv/member", "member-down");
        String id = incident();

        agent.reload(kv(", scrape-timeout: 150ms, critical: false"));

        assertThat(agent.get("/health/kv/member").body()).contains("member-down");
        looksOn();
        assertThat(agent.get("/health/kv/member").body()).contains("member-down");
        assertThat(incident()).isEqualTo(id);
    }

    /** One reload takes out a dead member and changes something else, too. */
    @Test
    void aMemberThatIsTakenOutTogetherWithAnotherChangeLeavesNoAlarm() throws Exception {
        agent.start(kv(""));
        agent.kill(2);
        eventuallySays("/health/kv/member", "member-down");
        agent.members.remove(2);

        agent.reload(kv(", scrape-timeout: 150ms"));

        eventuallySaysNoMore("/health/kv/member", "member-down");
    }

    @Test
    void whatASilencedConditionFoundIsNotShownAsAFinding() throws Exception {
        agent.start(kv(""));
        agent.kill(2);
        eventuallySays("/health/kv/member", "member-down");

        agent.reload(kv(", thresholds: {member-down: off}"));

        eventually(
                "/api/v1/clusters/kv",
                body -> new JsonObject(body)
                        .getJsonArray("findings").stream()
                                .noneMatch(each -> "member-down".equals(((JsonObject) each).getString("condition"))));
    }

    /** Discovery fails, so the operator writes the members down instead. */
    @Test
    void aDiscoveryThatIsTakenOutDoesNotFailAnyMore() throws Exception {
        Path broken = Files.writeString(directory.resolve("targets.json"), "[{");
        assertThat(broken).exists();
        agent.start(kv(", discover: {file-sd: [\"*.json\"]}"));
        eventuallySays("/health/agent/discovery", "members-not-found");

        agent.reload(kv(""));

        eventuallySaysNoMore("/health", "members-not-found");
    }

    /** A log that was never there, so the operator takes it out of the configuration. */
    @Test
    void aLostLogThatIsTakenOutIsNotLostAnyMore() throws Exception {
        String log = ", logs: {file: {path: \"" + directory.resolve("none.log") + "\"}}";
        String with = kv("").replace("{name: m0", "{name: m0" + log);
        agent.start(with);
        eventuallySays("/health/agent/logs", "log-lost");

        agent.reload(kv(""));

        eventuallySaysNoMore("/health", "log-lost");
    }

    /** A client without a page, of which only the log is read. */
    @Test
    void anAgentWithAMemberWithoutAPageBecomesReady() throws Exception {
        Path log = Files.writeString(directory.resolve("client.log"), "");
        agent.start(kv("").replace("}],", "}, {name: c1, role: learner, logs: {file: {path: \"" + log + "\"}}}],"));

        eventuallySays("/readyz", "\"status\":\"ready\"");
    }
}
