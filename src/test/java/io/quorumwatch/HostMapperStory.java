package io.quorumwatch;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockReceiver;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.jackson.DatabindCodec;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An outage of a mock member, for {@link HostMapperTest}. It changes Vert.x's global mapper, so it needs a JVM of its own. */
final class HostMapperStory {

    private static final String TOKEN = "a-write-token-that-is-long-enough";

    private static final String CONFIGURATION = """
            agent: {id: test, journal-directory: "%4$s"}
            http: {listen: "127.0.0.1:0", write-token-file: token}
            clusters: [{name: kv, profile: etcd, probe-every: "off", members: [{name: m1, metrics: "%1$s"}]}]
            notify:
              labels: {site: Zürich}
              slack: [{url: "%2$s/slack"}]
              webhooks: [{url: "%2$s/webhook"}]
              alertmanagers: [{url: "%2$s", absence-grace: 0s}]
              pagerduty: [{url: "%2$s/pagerduty", routing-key: "%3$s"}]
            """;

    private static final String WINDOW = """
            {"clusters": ["kv"], "members": ["m1"], "for": "1h", "reason": "Wartung in Zürich"}""";

    private HostMapperStory() {}

    /** Takes a directory, and {@code plain} or {@code configured}. Writes each response, notification and stored file to {@code transcript} there. */
    public static void main(String[] arguments) throws Exception {
        if (arguments[1].equals("configured")) {
            configureMapper();
        }
        Path directory = Path.of(arguments[0]);
        try (VirtualVertx time = new VirtualVertx()) {
            Files.write(directory.resolve("transcript"), run(time, directory));
        }
    }

    private static void configureMapper() {
        DatabindCodec.mapper()
                .setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                .setDefaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_EMPTY))
                .enable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.USE_LONG_FOR_INTS)
                .enable(
                        JsonWriteFeature.ESCAPE_NON_ASCII.mappedFeature(),
                        JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS.mappedFeature());
    }

    private static List<String> run(VirtualVertx time, Path directory) throws Exception {
        FakeMember member = FakeMember.start(time.vertx(), FakeAnswer.page(metrics(1)));
        MockReceiver receiver = new MockReceiver(time.vertx(), time, new HttpServerOptions());
        Files.writeString(directory.resolve("token"), TOKEN);
        Path file = Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                CONFIGURATION.formatted(
                        member.metrics(), receiver.url(""), MockReceiver.ROUTING_KEY, directory.resolve("state")));
        Agent agent = VirtualHost.deploy(time, time.vertx(), Agents.loadConfig(file), null);
        String base = "http://" + agent.listen();
        time.run(Duration.ofSeconds(20));
        member.answers(FakeAnswer.page(metrics(0)));
        time.run(Duration.ofSeconds(50));

        List<String> transcript = new ArrayList<>();
        for (String path : List.of("/health", "/health/kv?pretty", "/api/v1/incidents", "/api/v1/clusters/kv")) {
            transcript.add(line("response " + path, time.get(URI.create(base + path))));
        }
        transcript.add(line("response to a window", post(base + "/api/v1/maintenance")));
        receiver.requests().forEach(request -> transcript.add(line("notification " + request.uri(), request.body())));
        time.await(time.vertx().undeploy(agent.deploymentID()));
        try (Stream<Path> files = Files.walk(directory.resolve("state"))) {
            for (Path stored : files.filter(Files::isRegularFile).toList()) {
                transcript.add(line("file " + stored.getFileName(), Files.readString(stored)));
            }
        }
        return transcript;
    }

    private static String line(String source, String content) {
        return source + "\t" + content.replace("\n", "\\n");
    }

    private static String metrics(int leads) {
        return "etcd_server_has_leader %d\netcd_server_is_leader %<d\netcd_server_proposals_committed_total 1\n"
                .formatted(leads);
    }

    private static String post(String url) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Authorization", "Bearer " + TOKEN, "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(WINDOW))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }
}
