package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.cli.replay.UsableMemberPromise;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving.Reason;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Readiness in a model of three members, of which m0 leads at first and commits in every second. */
class ReadinessRulesTest {

    private static final Profiles PROFILES = Profiles.load();

    private final Set<String> stalled = new HashSet<>();
    private final Set<String> unscraped = new HashSet<>();
    private final Set<String> failing = new HashSet<>();
    private ClusterState state;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private String leader = "m0";
    private Kind kind = Kind.CONNECT;
    private ScrapeFailure failure = ScrapeFailure.REFUSED;
    private boolean checksRun = true;
    private Instant checkedAt = now;

    @ParameterizedTest
    @CsvSource({"vault, true", "consul, true", "nomad, true", "patroni, true", "etcd, false", "zookeeper, false"})
    void aStalledFollowerIsReadyOnlyIfClientsDoNotNeedItsLog(String profile, boolean ready) {
        start(profile);
        stalled.add("m1");
        run(20);
        assertThat(state.serving("m1", now).reason()).isEqualTo(Reason.STALLED);
        assertThat(readiness("m1").ready()).isEqualTo(ready);
        assertThat(state.servingJson("m1", now).containsKey("readiness")).isEqualTo(ready);

        failing.add("m1");
        run(1);
        assertThat(readiness("m1").ready()).isFalse();
    }

    @Test
    void replicasStayReadyWithoutAPrimaryWhileTheClusterFails() {
        start("patroni");
        leader = "";
        run(60);
        assertThat(readiness("m1").toJson()).containsEntry("state", "serving").containsEntry("degraded", "no-leader");
        assertThat(state.service(now).fails()).isTrue();
    }

    @Test
    void aPrimaryWithoutItsPatroniIsReadyUntilItIsReplaced() {
        start("patroni");
        unscraped.add("m0");
        run(20);
        assertThat(readiness("m0").degraded()).isEqualTo(Reason.UNKNOWN);

        for (String successor : List.of("m1", "")) {
            leader = successor;
            run(1);
            assertThat(readiness("m0").forClients().reason()).isEqualTo(Reason.CUT_OFF);
        }
    }

    @ParameterizedTest
    @CsvSource({"patroni, CONNECT, true", "vault, CONNECT, false", "vault, WRITE, true", "zookeeper, READ, true"})
    void withoutScrapesOnlyANewCheckProvesReadiness(String profile, Kind checked, boolean ready) {
        kind = checked;
        start(profile);
        unscraped.add("m1");
        checksRun = false;
        run(1);
        assertThat(readiness("m1").ready()).isFalse();

        checksRun = true;
        run(1);
        assertThat(readiness("m1").ready()).isEqualTo(ready);
        assertThat(state.readiness("m1", now.plusSeconds(30)).ready()).isFalse();
    }

    @Test
    void slowScrapesLeaveThePreviousCheckInForceForAClientsTimeout() {
        kind = Kind.READ;
        start("consul");
        failure = ScrapeFailure.TIMEOUT;
        unscraped.add("m1");
        checksRun = false;
        run(8);
        assertThat(readiness("m1").degraded()).isEqualTo(Reason.UNKNOWN);
        run(1);
        assertThat(readiness("m1").ready()).isFalse();
    }

    @Test
    void aLongElectionEndsReadinessBeforeTheAllowance() {
        start("consul");
        leader = "";
        run(14);
        assertThat(readiness("m1").ready()).isTrue();
        run(2);
        assertThat(readiness("m1").forClients().reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(state.serving("m1", now).serves()).isTrue();
    }

    static IntStream seeds() {
        return Seeds.first(10);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsItsPromisesInRandomHistories(int seed) {
        Random random = new Random(seed);
        start(List.of("patroni", "vault", "consul", "etcd").get(seed % 4));
        kind = List.of(Kind.values()).get(random.nextInt(Kind.values().length));
        for (int phase = 0; phase < 30; phase++) {
            Set<String> fault = List.of(stalled, unscraped, failing).get(random.nextInt(3));
            if (random.nextBoolean()) {
                fault.add("m" + random.nextInt(3));
            } else {
                fault.clear();
            }
            leader = List.of(leader, leader, "m0", "m1", "").get(random.nextInt(5));
            run(1 + random.nextInt(30));
            ClusterLedger ledger = new ClusterLedger(state.plan(), Instant.MIN);
            ledger.hear(state);
            UsableMemberPromise.check(state, member -> RestartAdvice.of(ledger.snapshot(now), member, now));
        }
    }

    private MemberReadiness readiness(String member) {
        return state.readiness(member, now);
    }

    private void start(String profile) {
        ClusterConfig cluster = TestClusters.of("c", profile, Map.of(), "m0", "m1", "m2");
        state = ClusterState.initial(PROFILES.profile(cluster).plan(cluster));
        run(20);
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            checkedAt = checksRun ? now : checkedAt;
            for (ObservedMember member : state.members()) {
                state = state.with(reading(member));
            }
        }
    }

    private MemberReading reading(ObservedMember member) {
        String name = member.name();
        Outcome outcome = failing.contains(name) ? Outcome.TIMED_OUT : Outcome.PASSED;
        MemberStatus status =
                MemberStatus.NONE.withChecks(List.of(Records.clientCheck(kind, outcome, checkedAt, 0.1, null)));
        if (unscraped.contains(name)) {
            return MemberReading.failed("c", name, "member", now, now, failure, false)
                    .with(Signals.NONE, status);
        }
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.HEARS_LEADER, leader.isEmpty() ? 0 : 1);
        signals.set(Signal.LEADS, name.equals(leader) ? 1 : 0);
        boolean stands = stalled.contains(name) || leader.isEmpty();
        signals.set(
                Signal.COMMIT_INDEX,
                stands ? member.signals().get(Signal.COMMIT_INDEX) : (double) now.getEpochSecond());
        return MemberReading.failed("c", name, "member", now, now, null, false).with(signals.build(), status);
    }
}
