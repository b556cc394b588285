package io.quorumwatch.watcher.bond;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.watcher.rule.Scene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FormingLinksTest {

    private final Scene scene = Scene.cluster(3);

    @BeforeEach
    void theLeaderReturnsWithoutLinks() {
        scene.run(20);
        scene.actor(1).fails(ScrapeFailure.TIMEOUT);
        scene.run(20);
        scene.actor(1).answers();
        scene.all(member -> member.has(0));
    }

    @Test
    void linksThatFormWithinSecondsAreNoPartition() {
        scene.run(2);
        scene.all(member -> member.has(2));
        scene.run(20);

        assertThat(scene.said(Condition.PARTITION)).noneMatch(verdict -> verdict.state() == VerdictState.PENDING);
    }

    @Test
    void linksThatNeverFormAreAPartition() {
        scene.run(17);

        scene.expectFiring(Condition.PARTITION, Severity.WARNING);
    }
}
