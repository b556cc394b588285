package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.health.Reading;
import io.quorumwatch.state.history.StartHistory;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedPodTest {

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private static WatchPlan plan(String uid) {
        return plan(uid, Pod.State.RUNNING);
    }

    private static WatchPlan plan(String uid, Pod.State state) {
        ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of());
        Pod pod = Records.pod("storage", uid, "10.0.0." + uid, state, "", null);
        return WatchPlan.of(
                cluster.withMembers(
                        List.of(TestClusters.member("etcd-0", "member").withPod(pod))),
                Set.of("member"),
                Map.of());
    }

    private static MemberReading scrape(int minute, boolean restarted) {
        Instant at = BEGIN.plusSeconds(60L * minute);
        return Records.reading(
                "kv", "etcd-0", "member", at, at, null, false, restarted, Signals.NONE, Map.of(), null, null, null);
    }

    @Test
    void aMemberKeepsItsHistoryInANewPod() {
        ObservedMember member = ClusterState.initial(plan("1"))
                .with(scrape(0, false))
                .withPlan(plan("2"))
                .member("etcd-0");

        assertThat(member.connectivity().firstSuccessAt()).isEqualTo(BEGIN);
        assertThat(member.config().pod().address()).isEqualTo("10.0.0.2");
    }

    /** Each digit is the pod of one process, and "e" is the kubelet's eviction of that pod. */
    @ParameterizedTest
    @CsvSource({
        "123, 0",
        "111, 2",
        "1223, 0",
        "1233, 1",
        "123456789, 0",
        "11112, 0",
        "1e2e3e4, 3",
        "1e23, 0",
        "12e33, 2"
    })
    void aRestartInANewPodIsNoCrashUnlessThePodWasEvicted(String pods, int unplanned) {
        StartHistory starts = new StartHistory();
        for (int i = 0; i < pods.length(); i++) {
            if (pods.charAt(i) == 'e') {
                starts.accept(
                        Reading.of("etcd-0").at(BEGIN.plusSeconds(60L * i)).failed(ScrapeFailure.REFUSED),
                        plan(pods.substring(i - 1, i), Pod.State.EVICTED));
            } else {
                starts.accept(scrape(i, i > 0), plan(pods.substring(i, i + 1)));
            }
        }

        assertThat(starts.unplanned(BEGIN.plusSeconds(600))).hasSize(unplanned);
    }

    @Test
    void aReplacementThatTheApiServerReportsLateExcusesNoLaterCrash() {
        StartHistory starts = new StartHistory();
        starts.accept(scrape(0, false), plan("1"));
        starts.accept(scrape(1, true), plan("1", Pod.State.UNKNOWN));
        starts.accept(scrape(2, false), plan("2"));
        starts.accept(scrape(3, true), plan("2"));

        assertThat(starts.unplanned(BEGIN.plusSeconds(600))).containsExactly(BEGIN.plusSeconds(180));
    }
}
