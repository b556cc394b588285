package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.restart.RestartAdvice;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions, causes, health and restart advice of recorded Netsy faults. Times are seconds since the first scrape. */
@Tag("simulation")
class NetsyRecordingsTest {

    private static final Map<String, Replayed> REPLAYS = new ConcurrentHashMap<>();

    private static Replayed replay(String name) {
        return REPLAYS.computeIfAbsent("recordings/netsy/" + name, Replayed::of);
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy-mock-lease", "idle"})
    void staysQuiet(String name) {
        assertThat(replay(name).fired()).isEmpty();
        assertThat(replay(name).healthBetween(3, Replayed.END)).containsExactly(HealthStatus.READY);
    }

    @ParameterizedTest(name = "{0} at {1} s")
    @CsvSource(delimiter = '|', textBlock = """
        disk-full | 260 | disk-full | node-2 | database or disk is full | Do not delete its database
        elector-kill | 20 | member-stopped | 1 | refuse | start it
        elector-kill | 115 | lead-change-stuck | 2 | drain_completed | restart dev-node-2
        first-start-sync | 65 | primary-node-count-stale | 1 | enough healthy Replicas | new election
        primary-kill | 72 | member-stopped | 2 | refuse | start it
        replica-restart | 70 | replica-data-gap | 3 | committed_revision=98 | between 85 and 98
        replicas-down | 70 | member-stopped | 2,3 | refuse | Failover is impossible
        rolling-restart | 115 | replica-data-gap | 2,3 | committed_revision=319 | Then restart dev-node-
        storage-blip | 85 | object-storage-failing | 1 | PutObject | start it
        storage-down-mock-lease | 66 | object-storage-failing | 1 | PutObject | Do not restart dev-node-1
        stuck-loading | 35 | loading-stuck | 3 | stage=backfill | dev-node-3.log
        """)
    void namesTheCauseAndItsFix(String name, int second, String cause, String nodes, String evidence, String fix) {
        RankedCause first = replay(name).incidentAt(second).firstCause();

        assertThat(first.cause()).isEqualTo(cause);
        assertThat(String.join(",", first.subjects()).replace("dev-node-", "")).isEqualTo(nodes);
        assertThat(first.supporting()).anyMatch(fact -> fact.contains(evidence));
        assertThat(first.next()).contains(fix);
        assertThat(replay(name).incidents())
                .flatExtracting(Incident::causes)
                .extracting(RankedCause::cause)
                .doesNotContain("network-partition", "unknown");
    }

    @ParameterizedTest
    @CsvSource({"elector-restart, 60, 3, elector heartbeat failed", "primary-kill, 80, 1 3, primary heartbeat failed"})
    void aDegradedNodeRanksBehindItsMissingRecords(String name, int second, String nodes, String evidence) {
        List<RankedCause> causes = replay(name).incidentAt(second).causes();

        assertThat(causes).extracting(RankedCause::cause).startsWith("replica-data-gap", "node-self-degraded");
        assertThat(causes.get(1).supporting()).anyMatch(fact -> fact.contains(evidence));
        assertThat(String.join(" ", causes.get(1).subjects()).replace("dev-node-", ""))
                .isEqualTo(nodes);
        assertThat(causes.get(1).next()).contains("restart dev-node-3");
        assertThat(replay(name).incidents())
                .flatExtracting(Incident::causes)
                .extracting(RankedCause::cause)
                .doesNotContain("network-partition", "unknown");
    }

    @ParameterizedTest
    @CsvSource({
        "elector-restart, 3",
        "primary-kill, 1 3",
        "replica-restart, 3",
        "rolling-restart, 2 3",
        "replicas-down, ''",
        "stuck-loading, ''"
    })
    void reportsGapsOnExactlyTheNodesThatLackedRecords(String name, String nodes) {
        assertThat(replay(name).verdicts().stream()
                        .filter(verdict ->
                                verdict.firing() && verdict.condition().equals("replica-data-gap"))
                        .map(verdict -> String.valueOf(verdict.subject()).replace("dev-node-", ""))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .isEqualTo(nodes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"elector-kill", "primary-kill", "storage-blip"})
    void aWriteOutageIsNotReadyAndShowsFailingRequests(String name) {
        assertThat(replay(name).healthBetween(36, 75)).containsExactly(HealthStatus.NOT_READY);
        assertThat(replay(name).fired()).contains("proposals-failing");
    }

    /** Storage is slow from 17 s, and down from 115 s. A Replica is frozen from 62 to 95 s. */
    @Test
    void slowStorageOnTheSyncPathIsAnOutage() {
        Replayed replay = replay("storage-slow-then-down");

        assertThat(replay.healthBetween(3, 17)).containsExactly(HealthStatus.READY);
        assertThat(replay.healthBetween(50, Replayed.END)).containsExactly(HealthStatus.NOT_READY);
        for (int second : new int[] {62, 80, 110}) {
            assertThat(replay.incidentAt(second).severity()).isEqualTo(Severity.PAGE);
            assertThat(replay.incidentAt(second).firstCause().cause()).isEqualTo("sync-writes-late");
        }
        assertThat(replay.incidentAt(200).firstCause().cause()).isEqualTo("object-storage-failing");
    }

    @Test
    void aPrimaryWithoutReplicasServes() {
        assertThat(replay("replicas-down").healthBetween(8, 80)).containsExactly(HealthStatus.AFFECTED);
    }

    @Test
    void aFailedElectionQuotesItsRealReason() {
        assertThat(replay("primary-kill").incidentAt(60).causes())
                .filteredOn(cause -> cause.cause().equals("primary-election-failed"))
                .flatExtracting(RankedCause::supporting)
                .anyMatch(fact -> fact.contains("no healthy candidates"));
    }

    @ParameterizedTest
    @CsvSource({
        "elector-restart, 6, 1, false",
        "elector-restart, 6, 3, true",
        "elector-restart, 60, 3, false",
        "rolling-restart, 110, 2, true",
        "rolling-restart, 110, 3, true",
        "rolling-restart, 110, 1, false",
        "first-start-sync, 65, 2, true",
        "primary-kill, 75, 3, true",
        "storage-down-mock-lease, 66, 1, false",
        "storage-down-mock-lease, 66, 2, false",
        // The Primary still buffers records, which a restart to repair the gap would miss again.
        "replica-restart, 60, 3, false",
        "replica-restart, 60, 2, false"
    })
    void restartAdvice(String name, int second, int node, boolean safe) {
        RestartAdvice advice = replay(name).adviceAt(second, "dev-node-" + node);

        assertThat(advice.safe()).as("%s", advice).isEqualTo(safe);
    }
}
