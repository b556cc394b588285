package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.Endpoints;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A running agent notifies about mistakes in its own configuration and names them. */
@Execution(ExecutionMode.CONCURRENT)
class SetupIncidentsVertxTest {

    private static final String THRESHOLDS =
            "thresholds: {watcher-blind: {page: 0s, clear-after: 0s}, member-booting: 0s}";

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final List<String> notifications = new CopyOnWriteArrayList<>();
    private WholeAgent agent;

    @TempDir
    private Path directory;

    @BeforeEach
    void startReceiver() throws Exception {
        HttpServer receiver = Waiting.await(vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> {
                    notifications.add(body.toString());
                    var unused = request.response().end();
                }))
                .listen(0, "127.0.0.1"));
        agent = new WholeAgent(time, directory);
        agent.tells("http://127.0.0.1:" + receiver.actualPort());
    }

    @AfterEach
    void stopAgent() throws Exception {
        agent.stop();
    }

    @Test
    void aClusterWithoutMembersPagesAndNamesItsSource() throws Exception {
        start("etcd", "discover: {file-sd: typo.json}");

        assertThat(notificationAbout("no-members"))
                .contains("watcher-blind", "\"page\"", "Check that typo.json exists");
    }

    @ParameterizedTest
    @CsvSource({
        "mosaik, /metrics, wrong-profile, Set `profile: etcd`",
        "etcd, /, wrong-url, trailing slash",
        "etcd, /metricz, wrong-url, status 404",
        "zksync, /metrics, wrong-url, or the profile"
    })
    void aWrongProfileOrPathIsTheCause(String profile, String path, String cause, String text) throws Exception {
        start(profile, members(Endpoints.only("/metrics", "etcd-member.prom"), path));

        assertThat(notificationAbout(cause)).contains(text).doesNotContain("relay-unreachable");
    }

    @Test
    void anUnrelatedExporterIsAWrongProfile() throws Exception {
        start("etcd", members(FakeAnswer.page("node_load1 1\n"), ""));

        assertThat(notificationAbout("wrong-profile")).contains("is the metrics endpoint of");
    }

    @Test
    void rejectedCredentialsAreTheCause() throws Exception {
        start("etcd", members(FakeAnswer.status("401 Unauthorized", ""), ""));

        assertThat(notificationAbout("credentials-rejected")).contains("status 401");
    }

    private String members(FakeAnswer response, String path) {
        agent.members.forEach(member -> member.answers(response));
        return agent.members.stream()
                .map(member -> "'127.0.0.1:" + member.port() + path + "'")
                .collect(Collectors.joining(", ", "members: [", "]"));
    }

    private void start(String profile, String members) throws Exception {
        agent.start(
                "  - {name: kv, poll-every: 500ms, profile: " + profile + ", " + members + ", " + THRESHOLDS + "}\n");
    }

    private String notificationAbout(String cause) {
        String quoted = '"' + cause + '"';
        time.eventually(
                "a notification about " + cause,
                () -> assertThat(notifications).anyMatch(body -> body.contains(quoted)));
        return notifications.stream()
                .filter(body -> body.contains(quoted))
                .findFirst()
                .orElseThrow();
    }
}
