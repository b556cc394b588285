package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code restart-advice} section of a profile. {@code server-1} leads. */
class ProfileRestartAdviceTest {

    @Test
    void warnsBySignalAndRoleUntilTheMemberIsDown() throws InvalidConfigException {
        ClusterLedger ledger = cluster("""
            warn: [{signal: leads, message: "{member} leads."}, {roles: [member], message: Rounds stop.}, {roles: [learner], message: Never.}]
            """);
        assertThat(advice(ledger, "server-2").warnings()).containsExactly("Rounds stop.");
        assertThat(advice(ledger, "server-1").message())
                .isEqualTo("2 of 3 voters keep serving; quorum needs 2. server-1 leads. Rounds stop.");

        ledger.hear(Reading.of("server-2").at(START).failed(ScrapeFailure.REFUSED));
        assertThat(advice(ledger, "server-2").warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "raft-lag-entries"})
    void refusesAboveAThreshold(String above) throws InvalidConfigException {
        ClusterLedger ledger = cluster("refuse: [{signal: proposals-pending, above: " + above + ", message: Busy.}]");
        ledger.hear(
                Committee.look(3, 2, START).with(Signal.PROPOSALS_PENDING, 5).reading());
        assertThat(advice(ledger, "server-2").safe()).isTrue();

        ledger.hear(
                Committee.look(3, 2, START).with(Signal.PROPOSALS_PENDING, 6).reading());
        assertThat(advice(ledger, "server-2").safe()).isFalse();
        assertThat(advice(ledger, "server-2").message()).isEqualTo("Busy.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        warn: [{roles: [membre], message: x}] | membre
        warn: [{roles: [], message: x}] | roles
        warn: [{above: 1, message: x}] | signal
        warn: [{signal: leads}] | message
        refuse: [{signal: leads, above: lag, message: x}] | a number, or a limit
        refuse: [{signal: leads, above: 9x, message: x}] | above
        refuse: [{signal: leads, above: "", message: x}] | above
        """)
    void rejectsAnEntryThatWouldNeverApply(String section, String error) {
        assertThatThrownBy(() -> cluster(section)).hasMessageContaining(error);
    }

    private ClusterLedger cluster(String section) throws InvalidConfigException {
        UserProfile.File file =
                new UserProfile.File(Path.of("mine.yaml"), "extends: etcd\nrestart-advice:\n  " + section);
        ClusterLedger ledger = new ClusterLedger(
                Profiles.load()
                        .with(List.of(file))
                        .profile("mine")
                        .plan(TestClusters.of("acme", "etcd", Map.of(), "server-1", "server-2", "server-3")),
                START);
        for (int member = 1; member <= 3; member++) {
            ledger.hear(Committee.look(3, member, START).reading());
        }
        return ledger;
    }

    private static RestartAdvice advice(ClusterLedger ledger, String member) {
        return RestartAdvice.of(ledger.snapshot(START), member, START);
    }
}
