package io.quorumwatch.source.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.profile.Profiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockedCheckTest {

    private BlockedCheck blocked = of("consul", ClientCheck.Kind.WRITE);
    private LongToDoubleFunction writeAttempts = second -> Double.NaN;

    @Test
    void aLogThatStandsStillForADayGetsFewRequestsAndOneMoreWhenItMoves() {
        assertThat(attemptsIn(Duration.ofDays(1), second -> 7, null)).isLessThan(20);

        assertThat(blocked.endsWith(reading(7))).isFalse();
        assertThat(blocked.endsWith(reading(8))).isTrue();
        assertThat(blocked.endsWith(reading(9))).isFalse();
    }

    @Test
    void anyOtherTimeoutKeepsItsRetries() {
        Duration hour = Duration.ofHours(1);

        assertThat(attemptsIn(hour, second -> second, null)).as("the log moves").isEqualTo(515);
        assertThat(attemptsIn(hour, second -> Double.NaN, null))
                .as("there is no log")
                .isEqualTo(515);
        assertThat(attemptsIn(hour, second -> 7, Fault.FILTERED))
                .as("nothing was sent")
                .isEqualTo(515);
    }

    @ParameterizedTest
    @CsvSource({"consul, READ", "vault, WRITE"})
    void everyCheckThatHoldsASocketIsSpacedOut(String profile, ClientCheck.Kind kind) {
        blocked = of(profile, kind);

        assertThat(attemptsIn(Duration.ofDays(1), second -> 7, null)).isLessThan(20);
    }

    @ParameterizedTest
    @CsvSource({"nomad, READ", "vault, CONNECT", "etcd, WRITE"})
    void anIdleLogDoesNotDelayTheRecoveryOfOtherChecks(String profile, ClientCheck.Kind kind) {
        blocked = of(profile, kind);

        assertThat(attemptsIn(Duration.ofHours(1), second -> 7, null)).isEqualTo(515);
    }

    @Test
    void aLeadersWriteIsSpacedOutOnlyIfWritesHaveReachedRaft() {
        blocked = of("vault", ClientCheck.Kind.WRITE);
        writeAttempts = second -> 39;
        assertThat(attemptsIn(Duration.ofHours(1), second -> 42, null)).isEqualTo(515);

        blocked = of("vault", ClientCheck.Kind.WRITE);
        writeAttempts = second -> second == 0 ? 39 : 40;
        assertThat(attemptsIn(Duration.ofDays(1), second -> 42, null)).isLessThan(20);
    }

    private static BlockedCheck of(String profile, ClientCheck.Kind kind) {
        ClusterConfig cluster = new ClusterConfig(
                "c",
                profile,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                false,
                new Parameters(Profiles.load().profile(profile).terms().defaults()),
                Map.of(),
                List.of(),
                null);
        return new BlockedCheck(Profiles.load().readerFor(cluster).requests().checks().stream()
                .filter(check -> check.kind() == kind)
                .findFirst()
                .orElseThrow());
    }

    /** Each attempt takes 5 s, and is usually repeated after 2 s. */
    private int attemptsIn(Duration fault, LongToDoubleFunction index, Fault cause) {
        ClientCheck timedOut = new ClientCheck(
                ClientCheck.Kind.WRITE,
                ClientCheck.Outcome.TIMED_OUT,
                Instant.EPOCH,
                5,
                "",
                cause,
                null,
                null,
                Map.of(),
                null);
        int attempts = 0;
        for (long second = 0; second < fault.toSeconds(); attempts++) {
            var unused = blocked.endsWith(reading(index.applyAsDouble(second), writeAttempts.applyAsDouble(second)));
            second += 5
                    + Math.max(
                            2,
                            blocked.delayAfter(
                                            timedOut, Duration.ofSeconds(second).toNanos())
                                    .toSeconds());
        }
        return attempts;
    }

    private static MemberReading reading(double index) {
        return reading(index, Double.NaN);
    }

    private static MemberReading reading(double index, double attempts) {
        Signals.Builder signals = new Signals.Builder();
        signals.set("commit-index", index);
        signals.set("write-attempts", attempts);
        return new MemberReading(
                "c",
                "m",
                "member",
                Instant.EPOCH,
                Instant.EPOCH,
                null,
                false,
                false,
                signals.build(),
                Map.of(),
                "m",
                null,
                null,
                null,
                null,
                MemberStatus.NONE,
                null);
    }
}
