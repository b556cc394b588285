package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.restart.RestartAdvice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chain a has two nodes, and chain b one. */
@Tag("simulation")
class InteropRedundancyTest {

    private final InteropWatch watch = InteropWatch.withSpare();

    private RestartAdvice advice(String member) {
        return RestartAdvice.of(watch.judge.snapshot(), member, watch.wall());
    }

    private boolean hasPaged() {
        return watch.judge.incidents().stream().map(Incident::severity).anyMatch(severity -> severity.pages());
    }

    @Test
    void theLastServingNodeOfAChainIsRefused() {
        watch.watchFor(30);
        assertThat(advice("a").safe()).isTrue();

        watch.spare.down = true;
        watch.watchFor(20);

        assertThat(advice("a").reason()).isEqualTo(RestartAdvice.Reason.LAST_SERVING);
        assertThat(advice("spare").safe()).isTrue();
        assertThat(advice("b").safe()).isTrue();
    }

    @Test
    void aChainPagesOnceAllOfItsSeveralNodesAreUnreachable() {
        watch.watchFor(30);
        watch.spare.down = true;
        watch.watchFor(90);
        assertThat(hasPaged()).isFalse();

        watch.nodeA.down = true;
        watch.watchFor(40);
        assertThat(watch.judge.firedAbout("chain-unreachable")).containsExactly("a", "spare");
        assertThat(watch.verdict("chain-unreachable", "a").severity().pages()).isTrue();

        watch.spare.down = false;
        watch.watchFor(30);
        assertThat(watch.judge.firing()).doesNotContain("chain-unreachable");
    }
}
