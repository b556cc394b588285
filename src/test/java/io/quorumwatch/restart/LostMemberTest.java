package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults of built-in profiles that no recording has. {@code server-1} leads, and commits an entry each second. */
class LostMemberTest {

    private static final BiFunction<Integer, Reading, Reading> LEADERLESS =
            (member, reading) -> reading.with(Signal.LEADS, 0)
                    .with(Signal.HEARS_LEADER, 0)
                    .with(Signal.COMMIT_INDEX, 103)
                    .with(Signal.LEADER_CHANGES, 1);

    private Instant now = Instant.parse("2026-05-01T12:00:00Z");
    private long committed = 100;
    private ClusterState state;

    @Test
    void aStalledNetsyReplicaMayRestartBesideADegradedElector() {
        watch("netsy");
        BiFunction<Integer, Reading, Reading> afterPowerLoss = (member, reading) -> switch (member) {
            case 2 -> reading.with(Signal.COMMIT_INDEX, 100);
            case 3 -> with(reading.with(Signal.DEGRADED, 1), "elector", 1);
            default -> reading;
        };

        run(20, afterPowerLoss);
        assertThat(advice("server-2").safe()).isFalse();

        run(40, afterPowerLoss);
        assertThat(advice("server-2").reason()).isEqualTo(Reason.REPAIRS_MEMBER);
        assertThat(advice("server-1").safe()).isFalse();
        assertThat(advice("server-3").safe()).isFalse();

        run(2, (member, reading) -> afterPowerLoss.apply(member, reading).with(Signal.IN_GROUP, member == 3 ? 0 : 1));
        assertThat(advice("server-2").safe()).as("while another node loads").isFalse();
    }

    @Test
    void aPatroniNodeThatFailedToStartIsNotStillStarting() {
        watch("patroni");

        run(40, (member, reading) -> member == 3 ? reading.with(Signal.IN_GROUP, 0) : reading);
        assertThat(advice("server-2").message()).contains("server-3 does not serve yet");
        assertThat(advice("server-3").safe()).isFalse();

        run(1, (member, reading) -> member == 3 ? with(reading.with(Signal.IN_GROUP, 0), "start-failed", 1) : reading);
        assertThat(advice("server-2").safe()).isFalse();
        assertThat(advice("server-2").message())
                .contains("server-3 has failed to start")
                .doesNotContain("still starting");
        assertThat(advice("server-3").reason()).isEqualTo(Reason.ALREADY_FAILING);
    }

    @Test
    void aStartWithoutProgressMayRestartAfterTwoMinutesWhileTheOthersServe() {
        watch("raft");
        BiFunction<Integer, Reading, Reading> starting =
                (member, reading) -> member == 3 ? with(reading, "reply-starting", 1) : reading;
        BiFunction<Integer, Reading, Reading> hung = (member, reading) ->
                starting.apply(member, member == 3 ? reading.with(Signal.COMMIT_INDEX, 300) : reading);
        run(200, starting);
        run(115, hung);
        assertThat(advice("server-3").reason()).isNotEqualTo(Reason.ALREADY_FAILING);

        run(10, hung);
        assertThat(advice("server-3").reason()).isEqualTo(Reason.ALREADY_FAILING);
        assertThat(advice("server-3").message()).contains("cannot tell a hung start from a long load");
        assertThat(advice("server-2").safe()).isFalse();

        state = state.with(Reading.of("server-2").at(now.plusMillis(1)).failed(ScrapeFailure.REFUSED));
        assertThat(advice("server-3").safe())
                .as("while the quorum needs its vote")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"etcd, serializable reads", "consul, DNS queries", "nomad, stale reads"})
    void aRecentRestartIsNoEvidenceThatAnotherIsNeeded(String profile, String cost) {
        watch(profile);
        restartTwoIntoAnOutage();
        run(40, LEADERLESS);

        assertThat(List.of("server-1", "server-2", "server-3"))
                .extracting(this::advice)
                .allSatisfy(advice -> {
                    assertThat(advice.safe()).isFalse();
                    assertThat(advice.message()).contains(cost, "If you know the cause", "without approval");
                });
    }

    @Test
    void theRefusalOfAMemberThatMayHangSaysWhatAPersonCanDo() {
        watch("consul");
        for (int second = 0; second < 60; second++) {
            now = now.plusSeconds(1);
            state = state.with(LEADERLESS
                            .apply(1, Committee.look(3, 1, now).with(Signal.IN_GROUP, 1))
                            .reading())
                    .with(Reading.of("server-2").at(now).failed(ScrapeFailure.TIMEOUT))
                    .with(Reading.of("server-3").at(now).failed(ScrapeFailure.TIMEOUT));
        }

        assertThat(advice("server-2").safe()).isFalse();
        assertThat(advice("server-2").message()).contains("If you find it hung");
    }

    private void restartTwoIntoAnOutage() {
        run(
                1,
                LEADERLESS.andThen(reading -> new Reading(
                        reading.member(),
                        reading.role(),
                        reading.at(),
                        reading.signals(),
                        reading.links(),
                        !reading.member().equals("server-3"))));
    }

    private void watch(String profile) {
        watch(TestClusters.of("acme", profile, Map.of(), "server-1", "server-2", "server-3"));
    }

    private void watch(ClusterConfig cluster) {
        state = ClusterState.initial(Profiles.load().profile(cluster).plan(cluster));
        run(3, (member, reading) -> reading);
    }

    private void run(int seconds, BiFunction<Integer, Reading, Reading> fault) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            committed++;
            for (int member = 1; member <= 3; member++) {
                Reading healthy = Committee.look(3, member, now)
                        .with(Signal.IN_GROUP, 1)
                        .with(Signal.HEARS_LEADER, 1)
                        .with(Signal.CAN_LEAD, 1)
                        .with(Signal.CAN_CONFIRM, 1)
                        .with(Signal.CONFIRMATIONS_NEEDED, 0)
                        .with(Signal.COMMIT_INDEX, (double) committed);
                state = state.with(fault.apply(member, healthy).reading());
            }
        }
    }

    private static Reading with(Reading reading, String signal, double value) {
        Signals.Builder signals = reading.signals().toBuilder();
        signals.set(signal, value);
        return new Reading(reading.member(), reading.role(), reading.at(), signals.build(), reading.links(), false);
    }

    private RestartAdvice advice(String member) {
        return RestartAdvice.of(state, List.of(), member, now);
    }
}
