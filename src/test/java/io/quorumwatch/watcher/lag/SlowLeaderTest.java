package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_REWRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.watcher.rule.Scene;
import org.junit.jupiter.api.Test;

/** Followers ahead of a leader that announces commits before its own disk has them. */
class SlowLeaderTest {
    private final Scene scene = Scene.cluster(3);

    @Test
    void aLeaderThatIsAlwaysOneFsyncBehindHasLostNothing() {
        for (int index = 100; index < 150; index += 5) {
            run(20, index, index + 5);
        }
        assertThat(scene.said(HISTORY_REWRITTEN)).noneMatch(Verdict::firing);
    }

    @Test
    void aLeaderThatKeepsAdvancingAndStaysBehindHasLostEntries() {
        run(10, 100, 200);
        run(2, 101, 200);
        run(2, 102, 200);
        assertThat(scene.said(HISTORY_REWRITTEN)).noneMatch(Verdict::firing);
        run(2, 103, 200);
        scene.expect(HISTORY_REWRITTEN, VerdictState.FIRING);
    }

    private void run(int seconds, int leaderIndex, int followerIndex) {
        for (int member = 1; member <= 3; member++) {
            int index = member == 1 ? leaderIndex : followerIndex;
            scene.actor(member).commits(0);
            scene.actor(member).commitIndex(index);
            scene.actor(member).says(Signal.MAJORITY_INDEX, index);
        }
        scene.run(seconds);
    }
}
