package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restarts that end an outage are not refused for ever, and an approval states what it cannot see. */
@Tag("slow")
class RefusalsInOutagesTest {

    @Test
    void aZipnetServerThatCannotStartWithItsNewSettingsMayRestartButTheyMayNotSpread() {
        Replayed replayed = Replayed.of("recordings/zipnet/instance-typo");

        assertThat(replayed.adviceAt(100, "server-3").reason()).isEqualTo(Reason.RECOMMENDED);
        assertThat(replayed.adviceAt(100, "server-3").message()).contains("restarts server-3. Follow that step");
        assertThat(replayed.adviceAt(100, "server-1").message()).contains("If not, undo it on server-3");
    }

    @Test
    void aDegradedElectorMayRestartBesideAHealthyOne() {
        Replayed replayed = Replayed.of("recordings/netsy/stale-elector");

        RestartAdvice stale = replayed.adviceAt(Replayed.END, "node-3");
        assertThat(stale.reason()).isEqualTo(Reason.REPAIRS_MEMBER);
        assertThat(stale.causesOutage()).isFalse();
        assertThat(replayed.adviceAt(Replayed.END, "node-2").safe()).isFalse();
    }

    @Test
    void everyZooKeeperApprovalOfARunningVoterWarnsOfWeights() {
        assertThat(Replayed.of("recordings/zookeeper/rolling-restart").advice())
                .map(AdviceChange::advice)
                .filteredOn(each -> each.reason() == Reason.TOLERATED)
                .isNotEmpty()
                .allSatisfy(
                        each -> assertThat(each.warnings()).anyMatch(warning -> warning.contains("weight or group")));
    }

    @ParameterizedTest
    @CsvSource({"nomad/idle, transfer-leadership", "zookeeper/rolling-restart, until"})
    void onlyTheLeadersApprovalWarnsOfUnseenLinks(String recording, String advice) {
        List<RestartAdvice> approvals = Replayed.of("recordings/" + recording).advice().stream()
                .map(AdviceChange::advice)
                .filter(each -> each.reason() == Reason.TOLERATED)
                .toList();

        assertThat(approvals)
                .anyMatch(each -> each.leads() && each.message().contains(advice))
                .allMatch(each -> each.message().contains("whether the other voters reach each other") == each.leads());
    }
}
