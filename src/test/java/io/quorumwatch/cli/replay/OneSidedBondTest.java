package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mock zipnet instance whose servers count their bonds without naming their peers. */
@Tag("simulation")
class OneSidedBondTest {

    private final MockInstance instance = new MockInstance();

    @BeforeEach
    void countBonds() {
        instance.countsBonds = true;
        instance.agentRestarts();
        instance.run(65);
        assertThat(open()).isEmpty();
    }

    @Test
    void aBondThatOnlyOneEndHasLostIsACutLinkUntilItReturns() {
        instance.lackOneBond = Set.of("server-2");
        instance.run(35);

        assertThat(open()).singleElement().satisfies(incident -> {
            assertThat(incident.firstCause().cause()).isEqualTo("link-cut");
            assertThat(incident.firstCause().proven()).isFalse();
            assertThat(incident.situations().get(0).next()).contains("between server-2 and each of its peers");
        });

        instance.lackOneBond = Set.of();
        instance.run(90);
        assertThat(open()).isEmpty();
    }

    @Test
    void theLinkIsNamedOnceItsOtherEndHasLostItToo() {
        instance.lackOneBond = Set.of("server-2");
        instance.run(35);
        instance.lackOneBond = Set.of("server-2", "server-3");
        instance.run(20);

        assertThat(open()).singleElement().satisfies(incident -> {
            assertThat(incident.firstCause().cause()).isEqualTo("link-cut");
            assertThat(incident.firstCause().subjects()).containsExactly("server-2->server-3");
            assertThat(incident.situations().get(0).next()).contains("server-2->server-3");
        });
    }

    private List<Incident> open() {
        return instance.latest().values().stream()
                .filter(incident -> !incident.resolved())
                .toList();
    }
}
