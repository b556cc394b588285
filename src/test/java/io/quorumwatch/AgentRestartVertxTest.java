package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The agent is stopped and started again with its journal. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AgentRestartVertxTest {

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private WholeAgent agent;

    @BeforeEach
    void committee() throws Exception {
        agent = new WholeAgent(time, directory);
        agent.keepsAJournal();
    }

    private String kv() {
        String list = "";
        for (int i = 0; i < agent.members.size(); i++) {
            list += (i == 0 ? "" : ", ") + "{name: m" + i + ", metrics: \""
                    + agent.members.get(i).metrics() + "\"}";
        }
        // The pages of the fake members are all the same and never change.
        return "  - {name: kv, profile: etcd, poll-every: 200ms, members: [" + list
                + "], thresholds: {member-hung: off, leader-multiple: off}}\n";
    }

    /** Another cluster: it shares too few members with kv to count as its new name. */
    private String lab() {
        return "  - {name: lab, profile: etcd, members: [{name: m0, metrics: \""
                + agent.members.get(0).metrics() + "\"}]}\n";
    }

    private Incident openIncident() {
        time.eventually(
                "one incident is open",
                () -> assertThat(agent.agent().openIncidents()).hasSize(1));
        return agent.agent().openIncidents().get(0);
    }

    @Test
    void anIncidentThatIsOpenIsTheSameOneAfterwardsAndEndsWhenItIsSeenToBeOver() throws Exception {
        agent.start(kv());
        agent.kill(2);
        Incident before = openIncident();
        agent.stop();

        agent.start(kv());
        Incident after = openIncident();
        assertThat(after.id()).isEqualTo(before.id());
        assertThat(after.openedAt()).isEqualTo(before.openedAt().truncatedTo(ChronoUnit.MILLIS));
        assertThat(after.firstCause().cause()).isEqualTo(before.firstCause().cause());
        assertThat(agent.get("/health/kv/member").body()).doesNotContain("\"status\":\"ready\"");
        agent.members.remove(2);
        agent.reload(kv());
        time.eventually(
                "it is resolved",
                () -> assertThat(agent.agent().openIncidents()).isEmpty());
        agent.stop();

        agent.start(kv());
        JsonObject remembered =
                new JsonObject(agent.get("/api/v1/incidents/" + before.id()).body());
        assertThat(remembered.getString("state")).isEqualTo("resolved");
    }

    @Test
    void whoCouldNotBeReachedWhenAnIncidentEndedIsToldByTheNextAgent() throws Exception {
        AtomicInteger status = new AtomicInteger(200);
        Queue<String> told = new ConcurrentLinkedQueue<>();
        HttpServer hook = time.vertx()
                .createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    if (status.get() == 200) {
                        JsonObject incident = body.toJsonObject();
                        told.add(incident.getString("state") + " " + incident.getString("id"));
                    }
                    request.response().setStatusCode(status.get()).end();
                }))
                .listen(0, "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        agent.tells("http://127.0.0.1:" + hook.actualPort() + "/hook");
        agent.start(kv());
        agent.kill(2);
        String id = openIncident().id();
        time.eventually("the hook is told", () -> assertThat(told).contains("opened " + id));

        status.set(503);
        String another = lab();
        agent.reload(another);
        assertThat(agent.agent().openIncidents()).extracting(Incident::id).doesNotContain(id);
        agent.stop();
        status.set(200);
        assertThat(told).doesNotContain("resolved " + id);

        agent.start(another);
        time.eventually("the hook is told the end", () -> assertThat(told).contains("resolved " + id));
        agent.stop();
    }

    @Test
    void aClusterThatIsTakenOutMeanwhileLeavesNoOpenIncident() throws Exception {
        agent.start(kv());
        agent.kill(2);
        Incident before = openIncident();
        agent.stop();

        agent.start(lab());
        JsonObject left =
                new JsonObject(agent.get("/api/v1/incidents/" + before.id()).body());
        assertThat(left.getString("state")).isEqualTo("resolved");
        assertThat(left.getString("resolution")).isEqualTo("removed");
    }

    @Test
    void anIncidentFollowsItsClusterThroughRenamesByReloadAndRestart() throws Exception {
        agent.start(kv());
        agent.kill(2);
        String id = openIncident().id();

        agent.reload(kv().replace("name: kv", "name: store"));
        assertOnlyIncident(id, "store");
        agent.stop();

        agent.start(kv().replace("name: kv", "name: db"));
        assertOnlyIncident(id, "db");
    }

    private void assertOnlyIncident(String id, String cluster) throws Exception {
        time.eventually(
                "the metrics have the incident under the new name only",
                () -> assertThat(agent.get("/metrics").body().lines())
                        .filteredOn(
                                line -> line.startsWith("quorumwatch_incidents_open{") && !line.matches(".* 0(\\.0)?"))
                        .singleElement()
                        .asString()
                        .contains("watched=\"" + cluster + "\""));
        assertThat(new JsonObject(agent.get("/api/v1/incidents").body()).getJsonArray("incidents"))
                .hasSize(1);
        assertThat(openIncident()).extracting(Incident::id, Incident::watched).containsExactly(id, cluster);
    }

    @Test
    void anAgentWhoseJournalCannotBeWrittenSaysSoAndServesAllTheSame() throws Exception {
        Files.writeString(directory.resolve("journal"), "a file where a directory should be");
        agent.start(kv());
        time.eventually(
                "health says so",
                () -> assertThat(agent.get("/health/agent").body()).contains("journal-unwritable"));
        time.eventually(
                "the cluster is judged",
                () -> assertThat(agent.get("/health/kv").statusCode()).isEqualTo(200));
        assertThat(agent.get("/metrics").body())
                .containsPattern("quorumwatch_journal_writes_total\\{result=\"failed\"\\} [1-9]");
    }
}
