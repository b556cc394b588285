package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.question.Answer;
import io.quorumwatch.question.Answers;
import io.quorumwatch.question.FigureText;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways to write Patroni's settings, on made-up responses of the primary a and the replica b. */
@Tag("slow")
class PatroniSettingsTest {

    private static final String STREAMING = "'replication_state': 'streaming', 'patroni': {'name': 'b'}";

    private String replication = "[{'sync_state': 'quorum'}]";
    private long dcsLastSeen = 1;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private VirtualWatch watch = watch("a", "b");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'ttl': 30                                                 | 'tags': {}                                              | tolerated        | tolerated
            'ttl': 30                                                 | 'tags': {'failover_priority': 0}                        | no-successor     | tolerated
            'ttl': 30                                                 | 'tags': {'failover_priority': '0'}                      | no-successor     | tolerated
            'ttl': 30                                                 | 'tags': {'failover_priority': 2}                        | tolerated        | tolerated
            'ttl': 30                                                 | 'tags': {'failover_priority': 0, 'nofailover': false}   | tolerated        | tolerated
            'ttl': 30                                                 | 'watchdog_failed': true                                 | no-successor     | tolerated
            'synchronous_mode_strict': true                           | 'tags': {}                                              | tolerated        | tolerated
            'synchronous_mode': 'on'                                  | 'tags': {}                                              | no-successor     | tolerated
            'synchronous_mode': true                                  | 'sync_standby': true                                    | tolerated        | tolerated
            'synchronous_mode': 'off', 'synchronous_mode_strict': 1   | 'tags': {}                                              | tolerated        | tolerated
            'synchronous_mode': 'quorum', 'synchronous_mode_strict': 'on' | 'quorum_standby': true                              | needed-to-commit | needed-to-commit
            """)
    void decidesEachRestart(String config, String replica, String ofPrimary, String ofReplica) {
        run(config, "", STREAMING + ", " + replica);

        assertThat(advice("a").reason().word()).isEqualTo(ofPrimary);
        assertThat(advice("b").reason().word()).isEqualTo(ofReplica);
    }

    /** The primary a is in the site east, and so is the standby b unless the setting needs another. The replica c varies. */
    @ParameterizedTest
    @CsvSource({
        "local_only, east, west, needed-to-commit",
        "local_only, east, east, tolerated",
        "local_only, east, '', needed-to-commit",
        "remote_only, west, east, needed-to-commit",
        "remote_only, west, north, tolerated",
        "remote_only, west, '', needed-to-commit",
        "prefer_local, east, west, tolerated",
        "any, east, west, tolerated"
    })
    void aStandbyCountsOnlyIfItsSiteMayConfirm(String mode, String ofB, String ofC, String reason) {
        watch = watch("a", "b", "c");
        String config =
                "'synchronous_mode': true, 'synchronous_mode_strict': true, 'synchronous_cross_site': '" + mode + "'";
        String replica =
                "'role': 'replica', 'xlog': {'received_location': 9, 'replayed_location': 9}, 'replication_state': 'streaming'";
        for (int second = 0; second < 5; second++) {
            now = now.plusSeconds(1);
            scrape(
                    "a",
                    config,
                    "'role': 'primary', 'xlog': {'location': 9}, 'patroni': {'name': 'a'}, 'site': 'east', 'replication': ["
                            + standby("b", "sync") + "]");
            scrape("b", config, replica + ", 'patroni': {'name': 'b'}, 'sync_standby': true, 'site': '" + ofB + "'");
            scrape(
                    "c",
                    config,
                    replica + ", 'patroni': {'name': 'c'}" + (ofC.isEmpty() ? "" : ", 'site': '" + ofC + "'"));
        }

        assertThat(advice("b").reason().word()).isEqualTo(reason);
        assertThat(advice("c").safe()).isTrue();
    }

    /** The replica c has the tag nofailover and does not stream. The primary a may still list it as its standby. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'ttl': 30                                                 |   | false | true  | true
            'failsafe_mode': true                                     |   | true  | false | false
            'synchronous_mode': true, 'synchronous_mode_strict': true | b | false | false | false
            'synchronous_mode': true, 'synchronous_mode_strict': true | c | false | false | false
            'synchronous_mode': true                                  | c | false | false | true
            """)
    void aDelayedReplicaStandsInForNoOther(
            String config, @Nullable String standby, boolean failsafe, boolean primarySafe, boolean replicaSafe) {
        watch = watch("a", "b", "c");
        String standbys = standby("b", "b".equals(standby) ? "sync" : "async")
                + ("c".equals(standby) ? ", " + standby("c", "sync") : "");
        for (int second = 0; second < 90; second++) {
            now = now.plusSeconds(1);
            dcsLastSeen = failsafe ? 1 : now.getEpochSecond();
            String common = "'failsafe_mode_is_active': " + failsafe + ", ";
            String replica = common + "'role': 'replica', 'xlog': {'received_location': 9, 'replayed_location': 9}, ";
            scrape(
                    "a",
                    config,
                    common + "'role': 'primary', 'xlog': {'location': 9}, 'patroni': {'name': 'a'}, 'replication': ["
                            + standbys + "]");
            scrape("b", config, replica + STREAMING + ", 'sync_standby': " + "b".equals(standby));
            scrape(
                    "c",
                    config,
                    replica + "'patroni': {'name': 'c'}, 'tags': {'nofailover': true}, 'sync_standby': "
                            + "c".equals(standby));
        }

        assertThat(advice("a").safe()).as(advice("a").message()).isEqualTo(primarySafe);
        assertThat(advice("b").safe()).as(advice("b").message()).isEqualTo(replicaSafe);
    }

    @ParameterizedTest
    @CsvSource({"local, on, 1, 0", "on, local, 0, 0", "remote_apply, local, 0, 1"})
    void thePrimarysOwnParametersComeFirst(String ofPrimary, String common, double local, double awaitsReplay) {
        run(
                "'postgresql': {'parameters_primary': {'synchronous_commit': '%s'}, 'parameters': {'synchronous_commit': '%s'}}"
                        .formatted(ofPrimary, common),
                "",
                STREAMING);

        Signals signals =
                Objects.requireNonNull(watch.clusterState().member("a")).signals();
        assertThat(signals.get("commits-locally")).isEqualTo(local);
        assertThat(signals.get("commits-await-replay")).isEqualTo(awaitsReplay);
    }

    private VirtualWatch watch(String... nodes) {
        String members = Stream.of(nodes)
                .map(node -> "{name: %s, metrics: 'http://%s:1'}".formatted(node, node))
                .collect(Collectors.joining(", ", "members: [", "]"));
        return new VirtualWatch(CustomProfiles.cluster("extends: patroni", members), now, any -> FamilyFilter.NONE);
    }

    @Test
    void aPausedPrimaryDistinguishesPatroniFromPostgres() {
        run("'pause': true", ", 'pause': true", STREAMING);

        assertThat(advice("a").safe()).isFalse();
        assertThat(advice("a").message()).contains("To restart only Patroni, stay paused", "PostgreSQL or the host");
    }

    @ParameterizedTest
    @CsvSource({"2.1.7, UNKNOWN", "3.0.2, UNKNOWN", "3.0.4, PENDING", "3.1.2, PENDING"})
    void onlyANewVersionShowsThatAReplicaDoesNotStream(String version, VerdictState expected) {
        run("'ttl': 30", "", "'patroni': {'version': '" + version + "'}");

        assertThat(watch.snapshot().verdicts())
                .filteredOn(
                        verdict -> verdict.condition().equals("replica-not-streaming") && "b".equals(verdict.subject()))
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.state()).isEqualTo(expected));
    }

    @Test
    void anOldVersionIsABlindSpot() {
        run("'ttl': 30", "", "'patroni': {'version': '3.0.2'}");

        assertThat(BlindSpots.ofVerdicts(
                        watch.clusterState().plan(), watch.snapshot().verdicts(), Map.of()))
                .anyMatch(spot -> spot.remedy().contains("3.0.4"));
        assertThat(advice("a").safe()).isFalse();
    }

    /** Each history lists the received and the replayed position, scrape by scrape. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9/9 9/9 9/9         | false | false | keep serving
            20/10 30/20 40/30   | false | false | keep serving
            9/9 9/9 10/9        | false | false | Replay stands still on b
            10/9 10/9 10/9      | false | false | Replay stands still on b
            20/9 20/9 20/15     | false | false | keep serving
            20/9                | false | false | Retry after the next scrape
            9/9 9/9 9/9         | true  | false | resume it if it is paused
            20/9 20/9 20/9      | false | true  | is eligible
            """)
    void aSuccessorIsJudgedByItsProgress(String history, boolean paused, boolean nofailover, String expected) {
        for (String step : history.split(" ", -1)) {
            String[] positions = step.split("/", -1);
            now = now.plusSeconds(1);
            scrape(
                    "a",
                    "",
                    "'role': 'primary', 'xlog': {'location': %s}, 'patroni': {'name': 'a'}".formatted(positions[0]));
            scrape(
                    "b",
                    "",
                    "'role': 'replica', 'xlog': {'received_location': %s, 'replayed_location': %s, 'paused': %s}, 'tags': {'nofailover': %s}, %s"
                            .formatted(positions[0], positions[1], paused, nofailover, STREAMING));
        }

        assertThat(advice("a").explanation()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"1048576, no-successor", "9000000, tolerated"})
    void aSuccessorMustBeWithinTheLagThatPatroniAllows(int limit, String reason) {
        String config = "'maximum_lag_on_failover': " + limit;
        for (int second = 1; second <= 3; second++) {
            now = now.plusSeconds(1);
            int received = second * 4_000_000;
            scrape(
                    "a",
                    config,
                    "'role': 'primary', 'xlog': {'location': %d}, 'patroni': {'name': 'a'}"
                            .formatted(received + 8_000_000));
            scrape(
                    "b",
                    config,
                    "'role': 'replica', 'xlog': {'received_location': %1$d, 'replayed_location': %1$d}, %2$s"
                            .formatted(received, STREAMING));
        }

        assertThat(advice("a").reason().word()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            off | b            | sync   | async     | needed-to-commit
            off | 2 (b, c)     | sync   | sync      | needed-to-commit
            off | b, c         | sync   | potential | tolerated
            off | c            | async  | sync      | tolerated
            off | ANY 1 (b)    | quorum | async     | needed-to-commit
            off | ANY 1 (b, c) | quorum | quorum    | tolerated
            off | ANY 2 (b, c) | quorum | quorum    | needed-to-commit
            on  | b            | sync   | async     | tolerated
            """)
    void aStandbyThatCommitsWaitForNeedsAReplacement(String mode, String names, String ofB, String ofC, String reason) {
        replication = "[" + standby("b", ofB) + ", " + standby("c", ofC) + "]";
        run(
                "'synchronous_mode': '%s', 'postgresql': {'parameters': {'synchronous_standby_names': '%s'}}"
                        .formatted(mode, names),
                "",
                STREAMING);

        assertThat(advice("b").reason().word()).isEqualTo(reason);

        replication = "[" + standby("b", "async") + "]";
        run("'ttl': 30", "", STREAMING);
        assertThat(advice("b").safe()).as("once the setting is gone").isTrue();
    }

    /** Patroni before 3.2 reports no name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            off | sync  | async     | needed-to-commit
            off | async | sync      | needed-to-commit
            off | sync  | potential | tolerated
            off | async | async     | tolerated
            on  | sync  | async     | tolerated
            """)
    void aStandbyWithoutANameMayBeTheOneThatCommitsWaitFor(String mode, String ofB, String ofC, String reason) {
        replication = "[" + standby("b", ofB) + ", " + standby("c", ofC) + "]";
        run(
                "'synchronous_mode': '" + mode + "'",
                "",
                "'replication_state': 'streaming', 'patroni': {'version': '3.1.2'}");

        assertThat(advice("b").reason().word()).isEqualTo(reason);
    }

    private static String standby(String name, String syncState) {
        return "{'application_name': '%s', 'state': 'streaming', 'sync_state': '%s'}".formatted(name, syncState);
    }

    @ParameterizedTest
    @CsvSource({"max_connections, 150, false", "max_connections, 90, true", "shared_buffers, 150, true"})
    void replicasApplyARaisedLimitFirst(String setting, int value, boolean primaryMayGoFirst) {
        String pending =
                ", 'pending_restart_reason': {'%s': {'old_value': '100', 'new_value': '%d'}}".formatted(setting, value);
        run("'ttl': 30", pending, STREAMING + pending);
        assertThat(advice("a").safe()).isEqualTo(primaryMayGoFirst);
        assertThat(advice("b").safe()).isTrue();

        run("'ttl': 30", pending, STREAMING);
        assertThat(advice("a").safe()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            off | b, c         | sync   | potential | true  | false
            off | ANY 1 (b, c) | quorum | quorum    | true  | false
            off | ''           | quorum | quorum    | true  | true
            off | ''           | async  | async     | false | false
            on  | ''           | sync   | async     | false | false
            """)
    void anOwnListOfStandbysIsNamedAsUnchecked(
            String mode, String names, String ofB, String ofC, boolean ofPrimary, boolean ofReplica) {
        replication = "[" + standby("b", ofB) + ", " + standby("c", ofC) + "]";
        run(
                "'synchronous_mode': '%s', 'postgresql': {'parameters': {'synchronous_standby_names': '%s'}}"
                        .formatted(mode, names),
                "",
                STREAMING + ", 'sync_standby': " + mode.equals("on"));

        assertThat(advice("a").safe()).isTrue();
        assertThat(advice("a").message().contains("whether a successor would have the standbys"))
                .isEqualTo(ofPrimary);
        assertThat(advice("b").message().contains("cannot read how many standbys"))
                .isEqualTo(ofReplica);
    }

    @Test
    void aPendingRestartWithoutAReasonMayRaiseALimit() {
        run("'ttl': 30", ", 'pending_restart': true", STREAMING + ", 'pending_restart': true");
        assertThat(advice("a").message()).contains("cannot tell which settings");
        assertThat(advice("b").message()).doesNotContain("cannot tell which settings");

        run("'ttl': 30", ", 'pending_restart': true, 'pending_restart_reason': {'shared_buffers': {}}", STREAMING);
        assertThat(advice("a").message()).doesNotContain("cannot tell which settings");
    }

    /** Each second, so much WAL is received and replayed. */
    @ParameterizedTest
    @CsvSource({
        "10, 0, false, 45, true",
        "10, 0, false, 35, false",
        "10, 1, false, 45, false",
        "0, 0, false, 45, false",
        "10, 0, true, 45, false"
    })
    void aReplicaThatDoesNotReplayIsDegraded(
            int received, int replayed, boolean nofailover, int seconds, boolean degraded) {
        for (int second = 0; second < seconds; second++) {
            receive(20 + second * received, 9 + second * replayed, nofailover);
        }
        assertThat(watch.clusterState().readiness("b", now).ready()).isTrue();
        assertThat(watch.clusterState().servingJson("b", now).toString().contains("degraded=stalled"))
                .isEqualTo(degraded);

        receive(1000, 1000, nofailover);
        assertThat(watch.clusterState().readiness("b", now).degraded()).isNull();
    }

    private void receive(int received, int replayed, boolean nofailover) {
        now = now.plusSeconds(1);
        scrape("a", "", "'role': 'primary', 'xlog': {'location': %d}, 'patroni': {'name': 'a'}".formatted(received));
        scrape(
                "b",
                "",
                "'role': 'replica', 'xlog': {'received_location': %d, 'replayed_location': %d}, 'tags': {'nofailover': %s}, %s"
                        .formatted(received, replayed, nofailover, STREAMING));
    }

    @ParameterizedTest
    @CsvSource({"'', false", "source, true"})
    void aStandbyLeaderMustStreamOnlyIfItHasASource(String host, boolean warns) {
        String config = "'standby_cluster': {'restore_command': 'cp', 'host': '%s'}".formatted(host);
        String xlog = "'xlog': {'received_location': 9, 'replayed_location': 9}, ";
        for (int second = 0; second < 5; second++) {
            now = now.plusSeconds(1);
            scrape(
                    "a",
                    config,
                    xlog
                            + "'role': 'standby_leader', 'replication_state': 'in archive recovery', 'patroni': {'name': 'a'}");
            scrape("b", config, xlog + "'role': 'replica', " + STREAMING);
        }

        assertThat(watch.snapshot().verdicts().stream()
                        .anyMatch(verdict -> verdict.condition().equals("replica-not-streaming")
                                && verdict.state() == VerdictState.PENDING))
                .isEqualTo(warns);
        assertThat(advice("b").safe() || warns).isTrue();
    }

    private RestartAdvice advice(String node) {
        return RestartAdvice.of(watch.snapshot(), node, now);
    }

    private void run(String config, String primary, String replica) {
        for (int second = 0; second < 5; second++) {
            now = now.plusSeconds(1);
            scrape(
                    "a",
                    config,
                    "'role': 'primary', 'xlog': {'location': 9}, 'patroni': {'name': 'a'}, 'replication': "
                            + replication + primary);
            scrape(
                    "b",
                    config,
                    "'role': 'replica', 'xlog': {'received_location': 9, 'replayed_location': 9}, " + replica);
        }
    }

    private void scrape(String node, String config, String status) {
        Map<String, JsonResponse> responses = Map.of(
                "status", json("'state': 'running', 'timeline': 1, 'dcs_last_seen': " + dcsLastSeen + ", " + status),
                "config", json(config),
                "liveness", json(""));
        watch.look(RecordedLooks.of(1, now, now, node, null, 200, "", false, null, responses));
    }

    private static JsonResponse json(String fields) {
        return JsonResponse.of(200, ByteBuffer.wrap(("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8)));
    }

    @Test
    void withoutAWriteCheckTheAnswerStaysYesAndSaysThatWritesAreNotTested() {
        run("'ttl': 30", "", STREAMING);

        Answer service = new Answers(watch.snapshot(), now).all().get(0);

        assertThat(service.state()).isEqualTo(Answer.State.YES);
        assertThat(new FigureText(watch.snapshot(), now).of(service.question())).endsWith("writes are not tested");
    }
}
