package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.FleetTraffic;
import io.quorumwatch.notify.FoldedPagesFixture;
import io.quorumwatch.source.discovery.KeptLeaderFixture;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Writes the fixtures that need a running release. {@code scripts/write-fixtures} starts it with the release's own classes. */
final class FixtureWriter {

    private static final String RECEIVERS = """
            notify:
              labels: {site: eu}
              alertmanagers: [{url: "http://RECEIVER", absence-grace: 0s}]
              slack: [{url: "http://RECEIVER/slack"}]
              pagerduty: [{url: "http://RECEIVER/pagerduty", routing-key: "0123456789abcdef0123456789abcdef"}]
            """;

    private static final List<String> STORED =
            List.of("journal-00000001.jsonl", "deliveries.jsonl", "history/status.json", "incidents/activity.json");

    private static final List<String> PLANNED_WORK = List.of(
            "reservations-member.jsonl",
            "reservations-held-host.jsonl",
            "reservations.jsonl",
            "maintenance.jsonl",
            "history/status.json",
            "incidents/activity.json");

    private FixtureWriter() {}

    /** Takes the release's directory of fixtures, which already has its {@code fleet.yaml}. */
    public static void main(String[] arguments) throws Exception {
        Path fixtures = Path.of(arguments[0]);
        Files.write(fixtures.resolve("names.txt"), ReleasedNamesTest.names());
        write(
                fixtures.resolve("fleet-fingerprints.txt"),
                FleetFingerprintTest.fingerprints(fixtures.resolve("fleet.yaml")) + "\n");
        try (WorkDirectory work = WorkDirectory.create("fixtures")) {
            writeResponses(fixtures, work.path());
            writeFleetMessages(fixtures, Files.createDirectory(work.path().resolve("fleet")));
            writeJournal(fixtures.resolve("journal"), work.path().resolve("outage"));
            writeRosters(fixtures, work.path().resolve("discovery"));
            writePlannedWork(
                    fixtures.resolve("journal/planned-work"), work.path().resolve("planned-work"));
            writeFolds(fixtures.resolve("journal/folds"), work.path().resolve("folds"));
        }
    }

    /** The responses of the agent that {@link HttpOutputVertxTest} starts, once its incident is open. */
    private static void writeResponses(Path fixtures, Path work) throws Exception {
        HttpOutputVertxTest.start(work);
        try {
            HttpProbe http = HttpOutputVertxTest.http;
            Eventually.passes(
                    "the stopped member has an incident",
                    Waiting.LIMIT,
                    () -> assertThat(http.get("/api/v1/incidents").body())
                            .contains("member-down", "quorum-lost", "cluster-not-ready"));
            for (var route : HttpOutputVertxTest.FIXTURES.entrySet()) {
                write(
                        fixtures.resolve("http/" + route.getValue() + ".json"),
                        http.get(route.getKey()).body());
            }
            Files.write(
                    fixtures.resolve("series.txt"), series(http.get("/metrics").body()));
        } finally {
            HttpOutputVertxTest.stop();
        }
    }

    private static void writeFleetMessages(Path fixtures, Path work) throws Exception {
        ObjectMapper json = new ObjectMapper();
        List<String> lines = new ArrayList<>();
        for (FleetTraffic.Message message : FleetMessagesVertxTest.distinct(FleetTraffic.record(work))) {
            lines.add(json.writeValueAsString(message));
        }
        Files.write(fixtures.resolve("fleet-messages.jsonl"), lines);
    }

    /** Each of the agent's own series, as its name and label names. */
    private static List<String> series(String exposition) {
        return exposition
                .lines()
                .filter(line -> line.startsWith("quorumwatch_"))
                .map(line -> line.replaceAll("=\"[^\"]*\"", "").replaceFirst(" .*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    /** The state of an agent that is stopped in an outage of real etcd. A page for one member precedes the outage. */
    private static void writeJournal(Path fixtures, Path journal) throws Exception {
        Set<String> requests = ConcurrentHashMap.newKeySet();
        Vertx vertx = Vertx.vertx();
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            String configuration = etcd.configuration("kv")
                            .replace("journal-directory: none", "journal-directory: " + journal)
                    + "    thresholds: {member-down: {warning: 3s, page: 5s}}\n"
                    + RECEIVERS.replace(
                            "RECEIVER", "127.0.0.1:" + receiver(vertx, requests).actualPort());
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "it serves",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                etcd.kill(2);
                awaitMessage(requests, "etcd-3");
                etcd.kill(1);
                awaitMessage(requests, "kv is down");
                int unused = agent.stop();
            }
        } finally {
            Waiting.await(vertx.close());
        }
        copy(journal, STORED, fixtures);
    }

    private static void writePlannedWork(Path fixtures, Path state) throws IOException {
        PlannedWorkFixture.write(state);
        copy(state, PLANNED_WORK, fixtures);
    }

    private static void writeFolds(Path fixtures, Path state) throws IOException {
        FoldedPagesFixture.write(state);
        copy(state, List.of("deliveries.jsonl", "incidents/activity.json"), fixtures);
    }

    private static void copy(Path state, List<String> files, Path fixtures) throws IOException {
        for (String file : files) {
            write(fixtures.resolve(file), Files.readString(state.resolve(file)));
        }
    }

    private static void writeRosters(Path fixtures, Path state) throws Exception {
        KeptLeaderFixture.write(state);
        try (Stream<Path> rosters = Files.list(state.resolve("rosters"))) {
            for (Path file : rosters.toList()) {
                write(fixtures.resolve("journal").resolve(state.relativize(file)), Files.readString(file));
            }
        }
    }

    /** A mock of every receiver, which keeps the path and body of each request. */
    private static HttpServer receiver(Vertx vertx, Set<String> requests) throws Exception {
        return Waiting.await(vertx.createHttpServer()
                .requestHandler(request -> request.body()
                        .compose(body -> {
                            requests.add(request.path() + " " + body);
                            return request.response().end("[]");
                        })
                        .onFailure(Throwable::printStackTrace))
                .listen(0, "127.0.0.1"));
    }

    private static void awaitMessage(Set<String> requests, String text) {
        for (String path : List.of("/api/v2/alerts", "/slack", "/pagerduty")) {
            Eventually.passes(
                    path + " has \"" + text + '"',
                    RunningAgent.LIMIT,
                    () -> assertThat(requests).anyMatch(request -> request.startsWith(path) && request.contains(text)));
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
