package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.incident.diagnosis.Case;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Only a dropout of a member that responds, outside a start or an election, gets a profile's longer wait. */
class StabilityTest {

    private final Case ensemble = Case.of("zookeeper", 3).leads("m1").passes(20);

    private Stability stability() {
        assertThat(ensemble.state()
                        .serving("m2", ensemble.state().reading().answeredAt())
                        .serves())
                .isTrue();
        return ensemble.state().stability("m2");
    }

    private Case follows(boolean following, String... members) {
        return ensemble.signal(Signal.HEARS_LEADER, following ? 1 : 0, members);
    }

    @Test
    void aFollowerThatLosesTheLeaderOfItsPeersIsWitnessed() {
        follows(false, "m2").passes(15);
        follows(true, "m2").passes(5);

        assertThat(stability().lastWitnessed())
                .isAfter(Case.START)
                .isEqualTo(stability().lastDropout());
    }

    @Test
    void missedScrapesAreNot() {
        ensemble.isSilent("m2").passes(15).answers("m2").passes(5);

        assertThat(stability().lastDropout()).isAfter(Case.START);
        assertThat(stability().lastWitnessed()).isEqualTo(Instant.MIN);
    }

    @Test
    void aRebootThatRefusesNoConnectionIsNot() {
        ensemble.isSilent("m2").passes(30).answers("m2");
        follows(false, "m2").passes(15);
        follows(true, "m2").passes(5);

        assertThat(stability().lastWitnessed()).isEqualTo(Instant.MIN);
    }

    @Test
    void aFollowerThatJoinsLateAfterAnElectionIsNot() {
        follows(false, "m1", "m2", "m3").leads().passes(30);
        follows(true, "m1", "m3").leads("m3").passes(15);
        follows(true, "m2").passes(5);

        assertThat(stability().lastWitnessed()).isEqualTo(Instant.MIN);
    }
}
