package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class RecordCommandVertxTest {

    private static final FakeAnswer LEADER = FakeAnswer.page(page(1));
    private static final FakeAnswer FOLLOWER = FakeAnswer.page(page(0));

    @TempDir
    private Path directory;

    private final CliHarness cli = CliHarness.ofProgram();

    private static String page(int leads) {
        return "etcd_server_has_leader 1\netcd_server_is_leader " + leads
                + "\netcd_server_proposals_committed_total 7\n";
    }

    /** Fails once a scrape has succeeded. The scraper reuses a connection only after a success, so a timeout does not count. */
    private static FakeAnswer failingAfterOneScrape() {
        Set<NetSocket> scraped = new HashSet<>();
        AtomicBoolean failing = new AtomicBoolean();
        return (socket, request) -> {
            if (request.startsWith("GET /metrics") && !scraped.add(socket)) {
                failing.set(true);
            }
            (failing.get() ? FakeAnswer.status("503 Service Unavailable", "") : FOLLOWER).write(socket, request);
        };
    }

    private static String cluster(String name, FakeMember... members) {
        StringBuilder yaml =
                new StringBuilder("  - name: " + name + "\n    profile: etcd\n    poll-every: 100ms\n    members:\n");
        for (int i = 0; i < members.length; i++) {
            yaml.append("      - {name: m")
                    .append(i)
                    .append(", metrics: \"")
                    .append(members[i].metrics())
                    .append("\"}\n");
        }
        return yaml.toString();
    }

    private Ended record(String clusters, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("q.yaml"), "clusters:\n" + clusters);
        List<String> arguments = new ArrayList<>(List.of(
                "record",
                "--config",
                file.toString(),
                "--to",
                directory.resolve("r").toString()));
        arguments.addAll(List.of(options));
        return cli.run(arguments.toArray(String[]::new));
    }

    @Test
    void whatHappensWhileItRecordsIsJudgedInTheReplay(Vertx vertx) throws Exception {
        FakeMember leader = FakeMember.start(vertx, LEADER);
        FakeMember follower = FakeMember.start(vertx, FOLLOWER);
        FakeMember ill = FakeMember.start(vertx, failingAfterOneScrape());

        Ended recorded = record(cluster("kv", leader, follower, ill), "--for", "3s", "--format", "json");

        assertThat(recorded.err()).isEmpty();
        assertThat(recorded.code()).isZero();
        JsonObject summary = new JsonObject(recorded.out());
        assertThat(summary.getInteger("looks")).isGreaterThan(30);
        assertThat(summary.getInteger("failed_looks")).isPositive();
        assertThat(summary.getInteger("lost_looks")).isZero();
        assertThat(leader.isLeftAlone()).isTrue();

        Ended replayed =
                cli.run("replay", "--format", "json", directory.resolve("r").toString());

        assertThat(replayed.err()).isEmpty();
        assertThat(replayed.outLines())
                .map(JsonObject::new)
                .filteredOn(line -> "firing".equals(line.getString("state")))
                .extracting(line -> line.getString("condition") + " of " + line.getString("subject"))
                .contains("member-down of m2")
                .doesNotContain("member-down of m0", "member-down of m1");
    }

    @Test
    void severalClustersHaveADirectoryEach(Vertx vertx) throws Exception {
        FakeMember one = FakeMember.start(vertx, LEADER);
        FakeMember other = FakeMember.start(vertx, LEADER);
        String both = cluster("one", one) + cluster("other", other);

        Ended ended = record(both, "--for", "300ms");

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .singleElement()
                .asString()
                .startsWith("2 members recorded for ")
                .endsWith("/r");
        assertThat(directory.resolve("r/one/pages.jsonl.gz")).exists();
        assertThat(directory.resolve("r/other/quorumwatch.yaml")).exists();

        Ended replayed =
                cli.run("replay", "--format", "json", directory.resolve("r").toString());

        assertThat(replayed.err()).isEmpty();
        assertThat(replayed.outLines())
                .map(JsonObject::new)
                .extracting(line -> line.getString("watched"))
                .contains("one", "other");
    }

    @Test
    void aRecordingKeepsHostsAndTheStoresThatWereRecordedToo(Vertx vertx) throws Exception {
        String both = cluster("kv", FakeMember.start(vertx, LEADER))
                + cluster("db", FakeMember.start(vertx, LEADER))
                        .replace("profile: etcd", "profile: patroni\n    parameters: {dcs: kv}")
                        .replace("name: m0,", "name: m0, host: db-1,");

        assertThat(record(both, "--for", "300ms").code()).isZero();

        ClusterConfig withStore = RecordedParts.in(directory.resolve("r"), null, TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        assertThat(withStore.parameters().text("dcs")).isEqualTo("kv");
        assertThat(withStore.members().get(0).declaredHost()).isEqualTo("db-1");
        ClusterConfig alone = RecordedParts.in(directory.resolve("r/db"), null, TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        assertThat(alone.parameters().text("dcs")).isNull();
    }

    @Test
    void aShortRecordingWaitsForTheFirstScrapeOfEachCluster(Vertx vertx) throws Exception {
        String responding = cluster("responding", FakeMember.start(vertx, LEADER));
        String silent = cluster("silent", FakeMember.start(vertx, FakeAnswer.silence()));

        Ended ended = record(responding + silent, "--for", "1ms");

        assertThat(ended.code()).isZero();
        assertThat(ended.err()).isEmpty();
        Ended replayed =
                cli.run("replay", "--format", "json", directory.resolve("r").toString());
        assertThat(replayed.outLines())
                .map(line -> new JsonObject(line).getString("watched"))
                .contains("responding", "silent");
    }

    @Test
    void aShortRecordingWaitsForTheSlowestMember(Vertx vertx) throws Exception {
        FakeMember responding = FakeMember.start(vertx, LEADER);
        FakeMember silent = FakeMember.start(vertx, FakeAnswer.silence());

        Ended ended = record(cluster("kv", responding, silent).replace("100ms", "2s"), "--for", "1ms");

        assertThat(ended.code()).isZero();
        assertThat(ended.err()).isEmpty();
        try (InputStream pages = new GZIPInputStream(Files.newInputStream(directory.resolve("r/pages.jsonl.gz")))) {
            assertThat(new String(pages.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .map(line -> new JsonObject(line).getString("member"))
                    .contains("m0", "m1");
        }
    }

    @Test
    void aMemberWhoseFirstScrapeDoesNotEndIsNamed(Vertx vertx) throws Exception {
        FakeMember silent = FakeMember.start(vertx, FakeAnswer.silence());

        Ended ended = record("""
                - {name: kv, profile: etcd, poll-every: 1m, scrape-timeout: 1m, members: [{name: m0, metrics: "%s"}]}
                """.formatted(silent.metrics()), "--for", "1ms");

        assertThat(ended.code()).isZero();
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .endsWith("kv/m0: the recording ended before its first scrape");
    }

    @Test
    void aClusterWithOnlyLogsNeedsNoScrape() throws Exception {
        Files.writeString(directory.resolve("m0.log"), "");

        Ended ended =
                record("- {name: kv, profile: zipnet, members: [{name: m0, logs: {file: m0.log}}]}\n", "--for", "1ms");

        assertThat(ended.code()).isZero();
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void aClusterThatIsNamedIsRecordedAlone(Vertx vertx) throws Exception {
        FakeMember one = FakeMember.start(vertx, LEADER);
        FakeMember other = FakeMember.start(vertx, LEADER);
        String both = cluster("one", one) + cluster("other", other);

        assertThat(record(both, "--for", "300ms", "--cluster", "other").code()).isZero();

        assertThat(directory.resolve("r/quorumwatch.yaml"))
                .content()
                .contains("name: other")
                .doesNotContain("name: one");
        assertThat(one.requests()).isEmpty();
    }

    @Test
    void aRecordingIsNotWrittenOver(Vertx vertx) throws Exception {
        String kv = cluster("kv", FakeMember.start(vertx, LEADER));
        assertThat(record(kv, "--for", "100ms").code()).isZero();

        Ended again = record(kv, "--for", "100ms");

        assertThat(again.code()).isEqualTo(ExitCode.FAILED);
        assertThat(again.errLines())
                .singleElement()
                .asString()
                .contains("r/pages.jsonl.gz already exists")
                .endsWith("choose another directory with --to");
    }

    @Test
    void whatIsMeantOtherwiseIsSaidBeforeAnythingIsWritten(Vertx vertx) throws Exception {
        String kv = cluster("kv", FakeMember.start(vertx, LEADER));

        Ended time = record(kv, "--for", "10");
        Ended name = record(kv, "--cluster", "vk");

        assertThat(time.code()).isEqualTo(ExitCode.USAGE);
        assertThat(time.errLines()).singleElement().asString().contains("--for: found '10'", "a duration with a unit");
        assertThat(name.code()).isEqualTo(ExitCode.USAGE);
        assertThat(name.errLines()).singleElement().asString().endsWith("--cluster: found 'vk', expected one of: kv");
        assertThat(directory.resolve("r")).doesNotExist();
    }

    @Test
    void whereNobodyIsDiscoveredThereIsNothingToRecord() throws Exception {
        Ended ended = record("  - {name: kv, profile: etcd, discover: {file-sd: [\"none-*.json\"]}}\n");

        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.err()).contains("kv: no member was discovered", "check --live");
        assertThat(directory.resolve("r")).doesNotExist();
    }

    @Test
    void aDirectoryThatCannotBeMadeIsNamedWithTheReason(Vertx vertx) throws Exception {
        assertThat(Files.writeString(directory.resolve("r"), "a file")).exists();

        Ended ended = record(cluster("kv", FakeMember.start(vertx, LEADER)));

        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().contains("/r already exists");
    }
}
