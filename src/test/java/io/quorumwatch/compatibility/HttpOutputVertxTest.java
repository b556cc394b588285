package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.Agent;
import io.quorumwatch.metrics.MeasuredVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.TestAgents;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Recreates the situation of the released fixtures, and expects every JSON field and series of the release. */
@Isolated("Vert.x instances share the default metrics backend")
@Tag("slow")
class HttpOutputVertxTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    static final Map<String, String> FIXTURES = Map.of(
            "/health", "health",
            "/health/store", "health_store",
            "/health/store/member", "health_store_member",
            "/livez", "livez",
            "/readyz", "readyz",
            "/api/v1/clusters", "api_v1_clusters",
            "/api/v1/clusters/store", "api_v1_clusters_store",
            "/api/v1/clusters/store/safe-to-restart?member=etcd-1", "safe-to-restart",
            "/api/v1/incidents", "api_v1_incidents",
            "/api/v1/blind-spots", "api_v1_blind-spots");

    private static Vertx vertx;
    static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        var registry = VertxMetrics.newRegistry();
        vertx = MeasuredVertx.create(new VertxOptions(), registry);
        String yaml = Files.readString(Released.file("agent.yaml"))
                .replace("directory: journal", "directory: " + directory.resolve("journal"))
                // The release assumed this size. The mock's metrics list a third member, which now counts.
                .replace("profile: etcd", "profile: etcd\n    parameters: {committee-size: 2}")
                .replace(":28101", ":" + serve("etcd-member.prom"))
                .replace(":28103", ":" + serve("mosaik-member.prom"))
                .replace(":28102", ":" + FreePorts.takeStable(1).get(0));
        Files.createFile(directory.resolve("server-1.log"));
        Agent agent = TestAgents.of(Released.load(Files.writeString(directory.resolve("agent.yaml"), yaml)), registry);
        Waiting.await(vertx.deployVerticle(agent));
        http = new HttpProbe(URI.create("http://" + agent.listen()));
    }

    @AfterAll
    static void stop() throws Exception {
        Waiting.await(vertx.close());
    }

    /** Some fields show only for a while, as the mocks' faults develop, so each needs to be seen once. */
    @Test
    void keepsJsonFieldsAndMetrics() throws Exception {
        Set<String> fields = new TreeSet<>();
        for (var fixture : FIXTURES.entrySet()) {
            String file = "http/" + fixture.getValue() + ".json";
            fields.addAll(fields(
                    fixture.getKey(), JSON.readTree(Released.fileOfLast(file).toFile())));
        }
        // These depend on the load of the machine and on how long the static mock has been running.
        fields.removeIf(field -> field.matches(".*\\.components\\.(agent|committee)/\\w+\\.(reason|details).*"));
        fields.removeIf(field -> field.contains(".impact.members.server-1"));
        Set<Set<String>> series = series(Files.readString(Released.fileOfLast("series.txt")));

        Eventually.passes("every released field and series is seen", Waiting.LIMIT, () -> {
            for (String path : FIXTURES.keySet()) {
                fields.removeAll(fields(path, JSON.readTree(http.get(path).body())));
            }
            series.removeAll(series(http.get("/metrics").body()));
            assertThat(fields).isEmpty();
            assertThat(series).isEmpty();
        });
    }

    private static int serve(String metrics) throws Exception {
        return FakeMember.start(vertx, FakeAnswer.page(Files.readString(Path.of("src/test/resources/pages", metrics))))
                .port();
    }

    /** The path of every field, and its type unless it is null. */
    private static Set<String> fields(String path, JsonNode node) {
        Set<String> fields = new TreeSet<>(Set.of(path));
        if (!node.isNull()) {
            fields.add(path + ": " + node.getNodeType());
        }
        if (node.isArray()) {
            node.forEach(element -> fields.addAll(fields(path + "[]", element)));
        }
        node.properties().forEach(field -> fields.addAll(fields(path + "." + field.getKey(), field.getValue())));
        return fields;
    }

    /** Each series as its name and label names. */
    private static Set<Set<String>> series(String exposition) {
        return exposition
                .lines()
                .map(line -> line.replaceAll("=\"[^\"]*\"", "").replaceFirst(" .*", ""))
                .map(line -> Stream.of(line.split("[{,}]")).collect(Collectors.toSet()))
                .collect(Collectors.toSet());
    }
}
