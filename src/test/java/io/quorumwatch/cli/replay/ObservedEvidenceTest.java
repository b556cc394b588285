package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.restart.RestartAdvice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings in which a setting, an old reading or an empty member could be taken for the state of the cluster. */
@Tag("simulation")
class ObservedEvidenceTest {

    @Test
    void anEmptyLeaderPagesAndSoDoesTheRestoreThatFollows() {
        Replayed replayed = Replayed.of("recordings/etcd/empty-leader");

        Incident empty = replayed.incidentAt(30);
        assertThat(replayed.healthBetween(26, 50)).containsOnly(HealthStatus.NOT_READY);
        assertThat(empty.severity().pages()).isTrue();
        assertThat(leading(empty).firstStep().text())
                .startsWith("Stop etcd-1")
                .contains("if you restored it on purpose");
        assertThat(replayed.healthAt(80).healthy()).isTrue();
        assertThat(replayed.incidentAt(90).severity().pages()).isTrue();
        assertThat(leading(replayed.incidentAt(90)).firstStep().text()).startsWith("Unless you restored it on purpose");
    }

    @Test
    void anEmptyQuorumOfZooKeeperPagesAndIsNotStartedAgain() {
        Replayed replayed = Replayed.of("recordings/zookeeper/empty-quorum");

        assertThat(replayed.incidents().stream()
                        .map(each -> leading(each).firstStep().text()))
                .anyMatch(step -> step.contains("Start none"));
        assertThat(replayed.healthBetween(45, 65)).containsOnly(HealthStatus.NOT_READY);
        assertThat(replayed.incidentAt(45).severity().pages()).isTrue();
        assertThat(leading(replayed.incidentAt(60)).firstStep().text()).startsWith("Stop zookeeper-1");
        assertThat(leading(replayed.incidentAt(Replayed.END)).firstStep().text())
                .contains("do not start it");
    }

    @Test
    void noStepStartsTheLastCopyUnderAnEmptyLeader() {
        Incident incident = Replayed.of("recordings/zookeeper/empty-quorum-last-copy-stopped")
                .incidentAt(50);

        assertThat(Situation.of(incident))
                .extracting(Situation::next)
                .anyMatch(step -> step.contains("Start none"))
                .anyMatch(step -> step.contains("Copy the data of m3, and leave it stopped"))
                .noneMatch(step -> step.contains("then start it"));
    }

    @Test
    void aCertificateFromBeforeARestartRaisesNoPage() {
        Replayed replayed = Replayed.of("recordings/etcd/certificate-replaced");

        assertThat(replayed.incidents()).noneMatch(each -> each.severity().pages());
        assertThat(replayed.incidentAt(Replayed.END).resolved()).isTrue();
    }

    @Test
    void anUnlistedChainPagesAndIsNamedWithItsParameter() {
        assertThat(Replayed.of("recordings/interop/chain-added").incidents())
                .anyMatch(incident -> incident.severity().pages())
                .allSatisfy(incident -> {
                    assertThat(leading(incident).title()).contains("chain 903");
                    assertThat(leading(incident).firstStep().text())
                            .startsWith("Is parameters.chains still right?")
                            .contains("failsafe");
                });
    }

    @Test
    void aStrayThatTheAgentDidNotSeeAppearStaysStopped() {
        Replayed replayed = Replayed.of("recordings/netsy/stray-unseen");

        assertThat(leading(replayed.incidentAt(50)).firstStep().text()).contains("do not start it");
        assertThat(replayed.adviceAt(50, "node-3").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
    }

    private static Situation leading(Incident incident) {
        return Situation.leading(incident.situations(), incident.conditions());
    }
}
