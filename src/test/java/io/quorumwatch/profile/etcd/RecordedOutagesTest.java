package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.Recording;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages recorded on real etcd without probes, so that only the metrics fallbacks can find them. */
@Tag("simulation")
class RecordedOutagesTest {

    private static final int ALL = 3600;

    /** etcd 3.4 exports neither of these. */
    private static boolean inVersion34(String name) {
        return !name.equals(AlarmInference.GAUGE) && !name.equals(AlarmInference.APPLIES);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15})
    void aCorruptAlarmNamesTheMember(int poll) {
        EtcdEvaluation etcd = replay("corrupt-alarm", poll, ALL);
        assertThat(etcd.everFired()).containsExactly("corruption-alarm m2");
        assertThat(etcd.firing("corruption-alarm").severity()).isEqualTo(Severity.CRITICAL);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15, 30})
    void anAlarmArmedBeforeTheAgentStartedIsFound(int poll) {
        EtcdEvaluation etcd = replay("nospace-armed-before-start", poll, ALL);
        assertThat(etcd.firing()).containsExactly("database-full m0");
        assertThat(etcd.firing("database-full").evidence())
                .containsEntry("has_room", true)
                .containsEntry("source", "metrics");
    }

    @Test
    void rejectedRequestsAloneRevealAnAlarm() {
        assertThat(replay("corrupt-alarm", 1, ALL, RecordedOutagesTest::inVersion34)
                        .firing())
                .containsExactly("corruption-alarm");
        assertThat(replay("nospace-armed-before-start", 1, ALL, RecordedOutagesTest::inVersion34)
                        .firing())
                .contains("database-full m0");
    }

    @Test
    void theAlarmOutlastsDefragmentationAndEndsWithTheDisarm() {
        assertThat(replay("nospace-advice", 1, 12).firing("database-full").evidence())
                .containsEntry("has_room", false);
        assertThat(replay("nospace-advice", 1, 22).firing("database-full").evidence())
                .containsEntry("has_room", true);
        assertThat(replay("nospace-advice", 1, 33).firing()).isEmpty();
    }

    @Test
    void anAlarmIsFoundWhenSpaceWasFreedBetweenTwoScrapes() {
        assertThat(replay("nospace-advice", 20, 22).firing()).contains("database-full m0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15})
    void aSingleMemberThatAppliesNothingServesNobody(int poll) {
        EtcdEvaluation etcd = replay("apply-stall-single", poll, ALL);
        assertThat(etcd.firing()).containsExactly("apply-stalled m0", "member-not-serving m0", "no-serving-member");
        assertThat(etcd.firing("apply-stalled").severity()).isEqualTo(Severity.PAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15, 30})
    void defragmentationIsQuiet(int poll) {
        assertThat(replay("defrag", poll, ALL).everFired()).isEmpty();
    }

    @Test
    void aStalledFollowerLeavesTheClusterServing() {
        EtcdEvaluation etcd = replay("defrag", 1, ALL, name -> !name.equals("etcd_disk_defrag_inflight"));
        assertThat(etcd.everFired()).containsExactly("apply-stalled m2", "member-not-serving m2");
        assertThat(etcd.firing()).doesNotContain("apply-stalled m2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15})
    void onlyTheDivergedMemberIsNamed(int poll) {
        assertThat(replay("revision-divergence", poll, ALL).everFired()).containsExactly("revision-diverged m2");
    }

    @Test
    void listenersAreExhaustedLongBeforeTheDescriptorLimit() {
        assertThat(replay("connections-exhausted", 1, 40).firing())
                .containsExactly(
                        "connections-failing m0",
                        "connections-failing m1",
                        "connections-failing m2",
                        "member-not-serving m0",
                        "member-not-serving m1",
                        "member-not-serving m2",
                        "no-serving-member");
    }

    @Test
    void failedSendsRevealAVoterThatNeverStarted() {
        EtcdEvaluation etcd =
                replay("single-node-member-add", 1, ALL, name -> !name.equals("etcd_network_known_peers"));
        assertThat(etcd.latest().status().knownIds()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "certificate-expiry",
                "force-new-cluster",
                "learner-counted-as-voter",
                "learner-role-advice",
                "load-balancer",
                "member-leaves-discovery",
                "member-listed-twice",
                "metrics-port-closed",
                "single-node-member-add",
                "unstarted-voter"
            })
    void otherFaultsAreNotMistakenForThese(String name) {
        assertThat(replay(name, 1, ALL).everFired())
                .noneMatch(fired ->
                        fired.matches("(corruption|database|apply|revision|no-serving|connections|history)-.*"));
    }

    private static EtcdEvaluation replay(String name, int poll, int seconds) {
        return replay(name, poll, seconds, family -> true);
    }

    private static EtcdEvaluation replay(String name, int poll, int seconds, Predicate<String> families) {
        Recording recording = Recording.of("etcd/" + name);
        ClusterConfig cluster = TestClusters.changed(recording.clusters().get(0), Duration.ofSeconds(poll));
        EtcdEvaluation etcd = new EtcdEvaluation(cluster);
        List<Look> scrapes = recording.looks(cluster, families);
        Instant start = scrapes.get(0).askedAt();
        Map<String, Long> ticks = new HashMap<>();
        for (Look scrape : scrapes) {
            long second = Duration.between(start, scrape.askedAt()).toSeconds();
            Long tick = second / poll;
            if (second < seconds
                    && (poll == 1 || !tick.equals(ticks.put(scrape.member().name(), tick)))) {
                etcd.accept(scrape);
            }
        }
        return etcd;
    }
}
