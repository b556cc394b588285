package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class ScrapedLookVertxTest {

    @TempDir
    private Path directory;

    private final CliHarness cli = CliHarness.ofProgram();

    private static String page() throws IOException {
        try (var in = ScrapedLookVertxTest.class.getResourceAsStream("/pages/etcd-member.prom")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Ended check(String cluster, String... options) throws IOException {
        Path file = Files.writeString(
                directory.resolve("q.yaml"),
                "agent: {id: w}\nclusters:\n  - {name: kv, profile: etcd, poll-every: 4s, scrape-timeout: 4s, "
                        + cluster + "}\n");
        List<String> arguments = new ArrayList<>(List.of("check", "--config", file.toString(), "--live"));
        arguments.addAll(List.of(options));
        return cli.run(arguments.toArray(String[]::new));
    }

    private static String member(String name, FakeMember member) {
        return "{name: " + name + ", metrics: \"" + member.metrics() + "\"}";
    }

    @Test
    void aMemberThatSaysEverythingIsFine(Vertx vertx) throws Exception {
        FakeMember good = FakeMember.start(vertx, FakeAnswer.page(page()));

        Ended ended = check("members: [" + member("m0", good) + "]");

        assertThat(ended.err()).isEmpty();
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).contains("kv/m0: responded after ");
        assertThat(good.requests())
                .map(request -> request.split(" HTTP/", 2)[0])
                .containsExactly("GET /metrics", "POST /v3/cluster/member/list");
        assertThat(good.isLeftAlone()).isTrue();
    }

    @Test
    void listsOnlyTheMissingSignalsThatAConditionNeedsAndSaysHowToSupplyThem(Vertx vertx) throws Exception {
        FakeMember healthy = FakeMember.start(vertx, FakeAnswer.page(page()));
        assertThat(page()).doesNotContain("etcd_network_peer_sent_failures_total");

        FakeMember peer = FakeMember.start(vertx, FakeAnswer.page(page()));

        Ended ended = check("members: [" + member("m0", healthy) + ", " + member("m1", peer) + "]");

        assertThat(ended.outLines())
                .filteredOn(
                        line -> line.startsWith("  missing") || line.startsWith("  hint") || line.contains("note on"))
                .containsExactly(
                        "kv: note on m0, m1",
                        "  missing grpc-p99, requires grpc_server_handling_seconds; cannot evaluate grpc-requests-slow",
                        "  hint: Start etcd with --metrics=extensive to export request latency.");
    }

    @Test
    void aConditionThatIsTurnedOffMissesNoSignal(Vertx vertx) throws Exception {
        FakeMember healthy = FakeMember.start(vertx, FakeAnswer.page(page()));

        Ended ended = check("thresholds: {grpc-requests-slow: off}, members: [" + member("m0", healthy) + "]");

        assertThat(ended.out()).contains("kv/m0: responded").doesNotContain("  missing", "  hint");
    }

    @Test
    void eachMemberHasItsOwnAnswer(Vertx vertx) throws Exception {
        FakeMember poor = FakeMember.start(vertx, FakeAnswer.page("# TYPE up gauge\nup 1\n"));
        FakeMember mute = FakeMember.start(vertx, FakeAnswer.silence());
        FakeMember dead = FakeMember.start(vertx, FakeAnswer.silence());
        dead.die();

        Ended ended = check(
                "members: [" + member("poor", poor) + ", " + member("mute", mute) + ", " + member("dead", dead) + "]",
                "--format",
                "json");

        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        List<JsonObject> looks = ended.outLines().stream()
                .map(JsonObject::new)
                .filter(line -> line.getString("kind").equals("look"))
                .toList();
        assertThat(looks).hasSize(3);
        assertThat(looks)
                .extracting(look -> look.getString("member") + " " + look.getString("failure"))
                .containsExactlyInAnyOrder("poor no_signals", "mute timeout", "dead refused");
        JsonObject leads = looks.stream()
                .filter(look -> look.getString("member").equals("poor"))
                .flatMap(look -> look.getJsonArray("missing").stream())
                .map(JsonObject.class::cast)
                .filter(missing -> missing.getString("signal").equals("leads"))
                .findFirst()
                .orElseThrow();
        assertThat(leads.getJsonArray("families").getList()).contains("etcd_server_is_leader");
        assertThat(leads.getJsonArray("blinds").getList()).contains("leader-absent");
    }

    @Test
    void allMembersAreAskedAtTheSameTime(Vertx vertx) throws Exception {
        // No member responds until all have a request, so scrapes in turn would time out.
        CompletableFuture<Void> allRequested = new CompletableFuture<>();
        Set<Integer> requested = ConcurrentHashMap.newKeySet();
        FakeAnswer metrics = FakeAnswer.page(page());
        List<String> members = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            members.add(member("m" + i, FakeMember.start(vertx, (socket, request) -> {
                if (requested.add(socket.localAddress().port()) && requested.size() == 20) {
                    allRequested.complete(null);
                }
                var unused = allRequested.thenRun(() -> metrics.write(socket, request));
            })));
        }

        Ended ended = check("members: " + members);

        assertThat(ended.out().lines().filter(line -> line.contains(": responded after")))
                .hasSize(20);
    }

    @Test
    void discoveredMembersAreLookedAtToo(Vertx vertx) throws Exception {
        FakeMember found = FakeMember.start(vertx, FakeAnswer.page(page()));
        assertThat(Files.writeString(
                        directory.resolve("targets.json"),
                        "[{\"targets\": [\"127.0.0.1:" + found.port() + "\", \"no port:x\"]}]"))
                .exists();

        Ended ended = check("discover: {file-sd: [\"*.json\"]}");

        assertThat(ended.out())
                .contains("kv: 1 member discovered", "bad_address", "kv/127.0.0.1:" + found.port() + ": responded");
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void theHelpNamesTheExitCodes() {
        assertThat(cli.run("check", "--help").out())
                .contains("--live", "1   A discovery file is invalid; with --live: a scrape or discovery failed");
    }
}
