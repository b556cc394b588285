package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The whole agent in virtual time, on three mock etcd members that all have the same metrics. */
final class WholeAgent {

    /** The fake members; a test may take one out, or let it die. */
    final List<FakeMember> members = new ArrayList<>();

    private final Profiles profiles = Profiles.load();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final VirtualVertx time;
    private final Vertx vertx;
    private final Path directory;
    private @Nullable Agent running;
    private @Nullable String deployment;
    private String journal = "none";
    private String webhook = "";

    /**
     * @param directory where the configuration is said to be
     */
    WholeAgent(VirtualVertx time, Path directory) throws Exception {
        this(time, time.vertx(), directory);
    }

    /** For a test that needs only the members and the configuration, and deploys an agent itself. */
    WholeAgent(Vertx vertx, Path directory) throws Exception {
        this(null, vertx, directory);
    }

    private WholeAgent(VirtualVertx time, Vertx vertx, Path directory) throws Exception {
        this.time = time;
        this.vertx = vertx;
        this.directory = directory;
        String page;
        try (var in = getClass().getResourceAsStream("/pages/etcd-member.prom")) {
            page = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
        for (int i = 0; i < 3; i++) {
            members.add(FakeMember.start(vertx, FakeAnswer.page(page)));
        }
    }

    /** Keeps a journal from the next start on. */
    void keepsAJournal() {
        journal = "\"" + directory.resolve("journal") + "\"";
    }

    /** Tells this address of incidents from the next start on. */
    void tells(String url) {
        webhook = "notify: {webhooks: [{url: \"" + url + "\"}]}\n";
    }

    /**
     * @param clusters the lines of the clusters, whole
     */
    AgentConfig config(String... clusters) throws Exception {
        String yaml = "agent: {id: test, journal-directory: " + journal + "}\nhttp: {listen: \"127.0.0.1:0\"}\n"
                + webhook + "clusters:\n" + String.join("", clusters);
        return ConfigLoader.parse(
                yaml,
                directory.resolve("quorumwatch.yaml"),
                new ProfileVocabulary(profiles, Condition.keys(), Limit.ranges()));
    }

    void start(String... clusters) throws Exception {
        Agent agent = new Agent(new AgentRuntime(
                        config(clusters), VertxMetrics.newRegistry(), profiles, time, WebConfig.OPEN, List.of())
                .interceptBus());
        running = agent;
        deployment = time.await(vertx.deployVerticle(agent, AgentRuntime.standalone()));
    }

    /** Kills a member of {@code kv} once it has responded. For one that never has, the agent would wait 10 s. */
    void kill(int member) throws Exception {
        time.eventually(
                "every member has responded",
                () -> assertThat(get("/metrics").body().lines())
                        .filteredOn(line -> line.matches("quorumwatch_member_up\\{.*watched=\"kv\".* 1(\\.0)?"))
                        .hasSize(members.size()));
        members.get(member).die();
    }

    void stop() throws Exception {
        time.await(agent().shutDown());
        time.await(vertx.undeploy(Objects.requireNonNull(deployment)));
    }

    void reload(String... clusters) throws Exception {
        assertThat(time.await(agent().reload(config(clusters)))).isNull();
    }

    Agent agent() {
        return Objects.requireNonNull(running);
    }

    /**
     * @param headers names and values in turn
     */
    HttpResponse<String> get(String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + agent().listen() + path));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
