package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.testing.chain.FakeChain;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The resync of a node on a wrong fork is a repair, but a chain that replaces a finalized block always pages. */
@Tag("simulation")
class InteropResyncTest {

    private static final String VIOLATED = "finality-violated";
    private static final int FINALIZED_DEPTH = 30;

    private final InteropWatch watch = InteropWatch.withSpare();
    private final FakeChain fork = new FakeChain(901, InteropWatch.GENESIS);

    @BeforeEach
    void agree() {
        watch.a.finalizedDepth = FINALIZED_DEPTH;
        fork.finalizedDepth = FINALIZED_DEPTH;
        watch.nodeA.chain = fork;
        watchFor(120);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 3000})
    void aResyncIsNoViolationAndHidesNoLaterOne(int downSeconds) {
        fork.reorganise(2);
        watchFor(240);
        watch.nodeA.down = true;
        watchFor(downSeconds);
        watch.nodeA.chain = watch.a;
        watch.nodeA.down = false;
        watchFor(120);
        assertThat(watch.judge.fired()).doesNotContain(VIOLATED);

        watch.a.reorganise(2L * FINALIZED_DEPTH);
        watchFor(30);
        assertThat(watch.judge.firedAbout(VIOLATED)).containsExactlyInAnyOrder("a", "spare");
    }

    @Test
    void aRestartOfTheAgentDuringAResyncRaisesNoViolationAndHidesNoLaterOne() {
        fork.reorganise(2);
        watchFor(240);
        watch.nodeA.down = true;
        watchFor(60);
        watch.agentRestarts();
        watchFor(60);
        watch.nodeA.chain = watch.a;
        watch.nodeA.down = false;
        watchFor(120);
        assertThat(watch.judge.fired()).doesNotContain(VIOLATED);

        watch.agentRestarts();
        watchFor(10);
        watch.a.reorganise(2L * FINALIZED_DEPTH);
        watchFor(30);
        assertThat(watch.judge.firedAbout(VIOLATED)).containsExactlyInAnyOrder("a", "spare");
    }

    @RepeatedTest(20)
    void aViolationPagesHoweverLateTheOtherNodeFollows(RepetitionInfo seed) {
        SplittableRandom random = new SplittableRandom(seed.getCurrentRepetition());
        watchFor(random.nextInt(60));
        watch.nodeA.down = random.nextBoolean();
        int depth = 2 * FINALIZED_DEPTH + random.nextInt(200);
        fork.reorganise(depth);
        watchFor(random.nextInt(120));
        watch.nodeA.down = false;
        watchFor(random.nextInt(240));
        watch.spare.chain = fork;
        watchFor(30);

        assertThat(watch.judge.firing()).contains(VIOLATED);
    }

    @Test
    void aRealNodeResyncsWithoutAPage() {
        Replayed replayed = Replayed.of("recordings/interop/fork-resynced");

        assertThat(replayed.fired()).contains("nodes-disagree").doesNotContain(VIOLATED, "message-invalid");
        assertThat(replayed.healthAt(Replayed.END)).isEqualTo(HealthStatus.READY);
    }

    private void watchFor(int seconds) {
        for (int passed = 0; passed < seconds; passed += FakeChain.BLOCK_SECONDS) {
            fork.mineUntil(watch.wall().plus(InteropWatch.BLOCK));
            watch.watchFor(InteropWatch.BLOCK);
        }
    }
}
