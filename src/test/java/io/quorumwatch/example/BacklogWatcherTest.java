package io.quorumwatch.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumwatch.custom.FakeWatcherContext;
import java.util.ArrayDeque;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** The manual's test of a watcher. */
class BacklogWatcherTest {

    @Test
    void reportsABacklogOnlyWhileTheClusterServes() {
        BacklogWatcher watcher = new BacklogWatcher(new ArrayDeque<>(Collections.nCopies(101, "order")));
        FakeWatcherContext kv = new FakeWatcherContext("kv");

        assertThat(watcher.holds(kv).await()).isTrue();
        assertThat(kv.evidence()).containsEntry("orders", 101);
        assertThat(watcher.holds(kv.setServes(false)).await()).isFalse();
    }

    @Test
    void theFakeRejectsTheEvidenceThatAnAgentRejects() {
        assertThatIllegalArgumentException().isThrownBy(() -> new FakeWatcherContext("kv").addEvidence("Orders", 1));
    }
}
