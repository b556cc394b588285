package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster's own member list says who belongs, whatever the agent's configuration says. */
@Tag("simulation")
class RosterTest {

    @Test
    void votersThatAreNotWatchedAreNamedAndLearnersAreNot() {
        Replayed run = Replayed.of("recordings/etcd/grow-to-five");

        assertThat(run.firingAt(55)).isEmpty();
        assertThat(run.firingAt(END)).contains("voter-unwatched");
        assertThat(run.firstFiring("voter-unwatched").texts("voters"))
                .containsExactlyInAnyOrder(
                        "m3 (peer URL http://127.0.0.14:2380)", "m4 (peer URL http://127.0.0.15:2380)");
        assertThat(run.incidentAt(END).causes())
                .anyMatch(cause -> cause.next().matches("Check which of these voters still run: m[34].*member-list.*"));
        assertThat(run.healthBetween(2, END)).doesNotContain(HealthStatus.NOT_READY);
    }

    @Test
    void aPlannedRemovalIsSilent() {
        Replayed run = Replayed.of("recordings/vault/planned-removal");

        assertThat(run.fired()).isEmpty();
        assertThat(run.incidents()).isEmpty();
    }

    @Test
    void aClusterWhoseMembersWereAllReplacedHasNotLostItsQuorum() {
        Replayed run = Replayed.of("recordings/etcd/node-rollout");

        assertThat(run.fired()).contains("voter-unwatched").doesNotContain("quorum-lost", "leader-absent");
        assertThat(run.incidentAt(45).firstCause().next()).contains("take it out of the agent's configuration");
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("configuration-outdated");
        assertThat(run.incidentAt(38).firstCause().next()).contains("does not show it, it was removed");
        assertThat(IntStream.range(47, 130).mapToObj(run::incidentAt))
                .flatExtracting(Incident::causes)
                .noneMatch(cause -> cause.next().contains("then start it"));
    }
}
