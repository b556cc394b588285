package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rule from a user's profile reaches every output of a running agent. The member and the receiver are mocks. */
class UserProfileVertxTest {

    private static final String PROFILE = """
            poll-every: 200ms
            signals:
              depth: {metrics: queue_depth}
              age: {metrics: queue_age}
            rules:
              queue-full:
                concern: raft
                value: depth
                above: 10
                for: {page: 0s, clear-after: 0s}
                availability: not_ready
                summary: "{member} has more than {threshold} queued jobs"
                remedy: "Add workers on {host}"
              queue-old: {value: age, above: 1h}
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final Queue<String> alerts = new ConcurrentLinkedQueue<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeEach
    void configure() throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page("queue_depth 30\nother_depth 1\n"));
        HttpServer receiver = time.await(vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> {
                    alerts.add(body.toString());
                    var unused = request.response().end();
                }))
                .listen(0, "127.0.0.1"));
        Files.writeString(
                directory.resolve("agent.yaml"),
                String.join(
                        "\n",
                        "agent: {id: test, journal-directory: '" + directory.resolve("journal") + "'}",
                        "http: {listen: '127.0.0.1:0'}",
                        "notify: {alertmanagers: [{url: 'http://127.0.0.1:" + receiver.actualPort()
                                + "', absence-grace: 0s}]}",
                        "profile-files: [jobs.yaml]",
                        "clusters:",
                        "  - name: q",
                        "    profile: jobs",
                        "    thresholds: {queue-full: {above: 20}}",
                        "    members: [{name: a, metrics: '" + member.metrics() + "'}]"));
    }

    private AgentConfig config(String profile) throws IOException {
        Files.writeString(directory.resolve("jobs.yaml"), profile);
        return TestClusters.loadAll(directory.resolve("agent.yaml"));
    }

    private void awaitResponse(Agent agent, String path, int status, String pattern) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + agent.listen() + path))
                .build();
        time.eventually(path, () -> {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.body()).containsPattern(pattern);
            assertThat(response.statusCode()).isEqualTo(status);
        });
    }

    @Test
    void aRuleIsReportedEverywhereSurvivesARestartAndFollowsAReload() throws Exception {
        Queue<Verdict> verdicts = new ConcurrentLinkedQueue<>();
        vertx.eventBus().<Verdict>consumer(Addresses.verdict("q"), message -> verdicts.add(message.body()));
        Agent first = VirtualHost.deploy(time, vertx, config(PROFILE), null);

        awaitResponse(first, "/health/q", 503, "queue-full");
        awaitResponse(first, "/metrics", 200, "quorumwatch_condition\\S*queue-full\\S* 1");
        awaitResponse(first, "/api/v1/blind-spots", 200, "Export queue_age");
        awaitResponse(first, "/api/v1/incidents", 200, "Add workers on 127.0.0.1");
        time.eventually("bus and receiver are notified", () -> {
            assertThat(verdicts)
                    .filteredOn(Verdict::firing)
                    .extracting(Verdict::condition)
                    .contains("queue-full");
            assertThat(String.join("", alerts)).contains("has more than 20 queued jobs");
        });
        String id = first.openIncidents().get(0).id();
        time.await(first.shutDown());
        time.await(vertx.undeploy(first.deploymentID()));

        Agent second = VirtualHost.deploy(time, vertx, config(PROFILE), null);

        awaitResponse(second, "/health/q", 503, "queue-full");
        assertThat(second.openIncidents()).extracting(Incident::id).containsExactly(id);

        time.await(second.reload(config(PROFILE.replace("not_ready", "affected"))));
        awaitResponse(second, "/health/q", 200, "queue-full");
        String healthy = PROFILE.replace("queue_depth", "other_depth");
        time.await(second.reload(config(healthy)));
        awaitResponse(second, "/api/v1/incidents/" + id, 200, "\"resolved\"");

        time.await(second.reload(config(healthy + "  extra: {value: depth, above: 0, availability: not_ready}")));
        awaitResponse(second, "/health/q", 503, "extra");
        time.await(second.reload(config(healthy)));
        awaitResponse(second, "/health/q/member", 200, "\"ready\"");
        time.eventually(
                "removing a rule resolves its incident",
                () -> assertThat(second.openIncidents()).isEmpty());
        time.await(second.shutDown());
    }
}
