package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The host 203.0.113.1 runs pg-1 of the cluster db, and m1 of kv. Nothing connects to that address. */
class HostRestartTest {

    private static final String HOST = "--host=203.0.113.1";
    private static final String SAFE = "{'safe':true,'reason':'tolerated'}";
    private static final String UNSAFE = "{'safe':false,'reason':'not-serving'}";
    private static final String DB = "/api/v1/clusters/db";
    private static final String KV = "/api/v1/clusters/kv";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    private final CliHarness cli = new CliHarness()
            .with("safe-to-restart", console -> new SafeToRestartCommand(console, Duration.ofMillis(10)));

    private String token;

    @BeforeEach
    void watchTwoClusters(@TempDir Path directory) throws IOException {
        token = "--token-file=" + Files.writeString(directory.resolve("token"), "secret");
        says("/api/v1/fleet", 200, "{'agent':'a','joined':true}");
        says("/api/v1/clusters", 200, "{'clusters':[{'name':'kv'},{'name':'db'}]}");
        members(
                KV,
                "{'name':'m1','address':'http://203.0.113.1:2379/metrics'},{'name':'m2','address':'http://203.0.113.2:2379/metrics'}");
        members(DB, "{'name':'pg-1','address':'https://203.0.113.1:8008/<redacted>'}");
        says(KV + "/safe-to-restart", 200, SAFE);
        says(DB + "/safe-to-restart", 200, SAFE);
    }

    @Test
    void approvesOnlyIfEveryMemberIsSafe() {
        Ended safe = run(HOST);
        assertThat(safe.code()).isZero();
        assertThat(safe.outLines())
                .containsExactly(
                        "203.0.113.1 is safe to restart.",
                        "db: pg-1 is safe to restart (tolerated).",
                        "kv: m1 is safe to restart (tolerated).");

        says(KV + "/safe-to-restart", 200, UNSAFE);
        Ended refused = run(HOST, "--format=json");
        assertThat(refused.code()).isOne();
        assertThat(new JsonObject(refused.out()).getBoolean("safe")).isFalse();
        assertThat(new JsonObject(refused.out()).getJsonArray("members")).hasSize(2);
    }

    @Test
    void aHostMayHaveSeveralAddresses() {
        members(DB, "{'name':'pg-1','address':'http://198.51.100.1:8008'}");

        assertThat(run(HOST).out()).doesNotContain("pg-1");
        assertThat(run(HOST, "--host=198.51.100.1").out()).contains("pg-1", "m1");
    }

    @Test
    void anApprovalNamesTheClustersThatItDoesNotCover() {
        members(DB, "{'name':'pg-1','address':'http://198.51.100.1:8008'}");

        Ended partial = run(HOST);
        assertThat(partial.code()).isZero();
        assertThat(partial.outLines()).last().asString().startsWith("Not checked: db (no member found");
        assertThat(new JsonObject(run(HOST, "--format=json").out()).getJsonArray("unchecked_clusters"))
                .containsExactly("db");
        assertThat(run(HOST, "--host=198.51.100.1").out()).doesNotContain("Not checked");
    }

    @Test
    void aMemberThatIsNamedAfterTheHostShowsItsAddress() {
        members(DB, "{'name':'localhost','address':'http://203.0.113.1:8008'}");

        assertThat(run("--host=localhost").out()).contains("db: localhost", "kv: m1");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, 127.0.0.1, 0",
        "localhost, 127.0.0.5, 0",
        "127.0.0.1, localhost, 0",
        "localhost, 0.0.0.0, 0",
        "127.0.0.2, 127.0.0.3, 2"
    })
    void thisMachineRunsTheMembersOnLoopback(String host, String address, int exitCode) {
        members(DB, "{'name':'pg-1','address':'http://" + address + ":8008'}");

        assertThat(run("--host=" + host).code()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{'name':'pg-0','address':'http://10.1.0.7:8008','pod':true}",
                "{'name':'pg-0','address':'http://10.1.0.7:8008','pod':true,'in_group':false}",
                "{'name':'pg-0','address':'eventbus:raft.n1'}",
                "{'name':'pg-0','address':'http://[fe80::1%25nowhere]:8008'}"
            })
    void aMemberThatCannotBePlacedGivesNoAdvice(String member) {
        members(DB, member);

        assertThat(run(HOST).code()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "b, 3"})
    void aMemberOnAnotherAgentsLoopbackCannotBePlaced(String watcher, int exitCode) {
        says(
                DB,
                200,
                "{'agents':['" + watcher
                        + "'],'members':[{'name':'pg-1','pod':false,'address':'http://127.0.0.1:8008'}]}");

        assertThat(run(HOST).code()).isEqualTo(exitCode);
    }

    @Test
    void aMemberOfAnAgentThatDoesNotReportPodsCannotBePlaced() {
        says(DB, 200, "{'members':[{'name':'pg-0','address':'http://10.1.0.7:8008'}]}");

        assertThat(run(HOST).code()).isEqualTo(3);
    }

    @Test
    void anAgentThatHasNotJoinedItsFleetGivesNoAdvice() {
        says("/api/v1/fleet", 200, "{'agent':'a','joined':false}");

        assertThat(run(HOST).code()).isEqualTo(3);
    }

    @Test
    void aClusterWithoutAnAnswerGivesNoAdvice() {
        says(DB + "/safe-to-restart", 503, "{'error':'no agent watches it','remedy':'retry'}");
        assertThat(run(HOST).code()).isEqualTo(3);

        says(DB, 503, "{'error':'no agent watches it','remedy':'retry'}");
        assertThat(run("--host=203.0.113.2").code()).isEqualTo(3);
    }

    @Test
    void mistakesAreNotWaitedFor() {
        assertThat(run("--host=203.0.113.9", "--wait=1h").code()).isEqualTo(2);
        assertThat(run(HOST, "kv", "m1").code()).isEqualTo(2);
        assertThat(run("kv").code()).isEqualTo(2);

        Ended twoOfOneCluster = run(HOST, "--host=203.0.113.2", "--wait=1h");
        assertThat(twoOfOneCluster.code()).isOne();
        assertThat(twoOfOneCluster.out()).contains("m1 and m2 of kv");
    }

    @Test
    void reservesNothingWhileAMemberIsUnsafe() {
        says(KV + "/safe-to-restart", 200, UNSAFE);

        assertThat(run(HOST, "--reserve=5m", token).code()).isOne();
        assertThat(reservationRequests()).isEmpty();
    }

    /** Each further request to a member's reservation is its release. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            201 | true  | false | 0 | pg-1 m1
            200 | false | false | 1 | pg-1 m1 pg-1
            200 | false | true  | 1 | pg-1 m1
            500 | true  | false | 3 | pg-1 m1 pg-1 m1
            """)
    void aFailedReservationReleasesWhatThisCallMayHaveTaken(
            int status, boolean safe, boolean heldBefore, int exitCode, String requests) {
        if (heldBefore) {
            says(DB + "/safe-to-restart", 200, "{'safe':true,'reservation':{'member':'pg-1','holder':'me'}}");
        }
        says(DB + "/reservations/pg-1", 201, SAFE);
        says(KV + "/reservations/m1", status, safe ? SAFE : UNSAFE);

        assertThat(run(HOST, "--reserve=5m", "--holder=me", token).code()).isEqualTo(exitCode);
        assertThat(reservationRequests()).containsExactly(requests.split(" "));
    }

    @Test
    void releasesAllOrNone() {
        says(KV + "/safe-to-restart", 200, "{'safe':true,'reservation':{'member':'m1','holder':'ann'}}");
        says(DB + "/reservations/pg-1", 200, "{'released':true}");
        says(KV + "/reservations/m1", 200, "{'released':true}");

        assertThat(run(HOST, "--release", "--holder=me", token).code()).isOne();
        assertThat(reservationRequests()).isEmpty();
        assertThat(run(HOST, "--release", "--holder=ann", token).code()).isZero();
        assertThat(reservationRequests()).containsExactly("pg-1", "m1");
    }

    private List<String> reservationRequests() {
        return agent.asked().stream()
                .filter(request -> request.contains("/reservations/"))
                .map(request -> request.replaceFirst("(?s).*/reservations/([\\w-]+).*", "$1"))
                .toList();
    }

    private void members(String cluster, String members) {
        says(cluster, 200, "{'members':[" + members.replace("{", "{'pod':false,") + "]}");
    }

    private void says(String path, int status, String json) {
        agent.says(path, status, json.replace('\'', '"'));
    }

    private Ended run(String... options) {
        return cli.run(Stream.concat(Stream.of("safe-to-restart", "--url", agent.url()), Stream.of(options))
                .toArray(String[]::new));
    }
}
