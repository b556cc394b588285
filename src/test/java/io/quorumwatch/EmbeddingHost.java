package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;

/** A mock etcd member that serves and a mock Slack, for tests of an embedded agent. */
class EmbeddingHost {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final FakeMember member;
    private final MockReceiver slack;

    EmbeddingHost(Vertx vertx) throws Exception {
        this(vertx, new SystemClock());
    }

    EmbeddingHost(Vertx vertx, AgentClock clock) throws Exception {
        member = FakeMember.start(
                vertx,
                FakeAnswer.page(
                        "etcd_server_has_leader 1\netcd_server_is_leader 1\netcd_server_proposals_committed_total 1\n"));
        slack = new MockReceiver(vertx, clock, new HttpServerOptions());
    }

    AgentOptions options(String... clusters) {
        AgentOptions options = new AgentOptions()
                .setListen("127.0.0.1:0")
                .setNotify(JsonObject.of("slack", JsonArray.of(slack.url("/slack"))));
        for (String name : clusters) {
            options = options.addCluster(cluster(name));
        }
        return options;
    }

    JsonObject cluster(String name) {
        JsonArray members = JsonArray.of(
                JsonObject.of("name", "m1", "metrics", member.metrics().toString()));
        return JsonObject.of(
                "name", name, "profile", "etcd", "poll-every", "500ms", "probe-every", "off", "members", members);
    }

    List<String> messages() {
        return slack.requests().stream().map(MockReceiver.Request::body).toList();
    }

    void awaitMessage(String... parts) {
        await(() ->
                assertThat(messages()).anySatisfy(message -> assertThat(message).contains(parts)));
    }

    @CanIgnoreReturnValue
    static ComponentHealth awaitComponent(Agent agent, String name, HealthStatus status, String reason) {
        ComponentHealth[] found = new ComponentHealth[1];
        await(() -> {
            found[0] = agent.health().components().get(name);
            assertThat(found[0])
                    .as(name)
                    .matches(each -> each.status() == status && Objects.equals(each.reason(), reason));
        });
        return found[0];
    }

    static void await(Runnable assertion) {
        Eventually.passes("the agent catches up", Waiting.LIMIT, assertion::run);
    }

    String get(Agent agent, String path) {
        return send(request(agent, path)).body();
    }

    HttpResponse<String> post(Agent agent, String path, String token, String json) {
        HttpRequest.Builder request = request(agent, path)
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(json));
        return send(json.isEmpty() ? request : request.header("Content-Type", "application/json"));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static HttpRequest.Builder request(Agent agent, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + agent.listen() + path));
    }
}
