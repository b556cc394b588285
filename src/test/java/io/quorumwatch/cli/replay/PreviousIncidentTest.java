package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import org.junit.jupiter.api.Test;

/** An incident that begins soon after a resolution has the changes from just before it as facts, but does not state them as its own. */
class PreviousIncidentTest {

    private final SignalCluster cluster = new SignalCluster("profile: etcd", 3);

    @Test
    void aRestartBeforeThePreviousResolutionIsAFactButNoSentence() {
        cluster.run(30);
        restartUntilResolved(1);

        restartUntilResolved(2);

        Incident second = cluster.incident();
        assertThat(second.summary()).contains("m2 restarted").doesNotContain("m1");
        assertThat(second.facts())
                .filteredOn(fact -> fact.kind() == IncidentFact.Kind.RESTARTED)
                .flatExtracting(IncidentFact::members)
                .containsExactly("m1", "m2");
    }

    private void restartUntilResolved(int member) {
        cluster.member(member).stop();
        cluster.run(10);
        assertThat(cluster.incident().resolved()).isFalse();
        cluster.member(member).start();
        for (int second = 0; second < 60 && !cluster.incident().resolved(); second++) {
            cluster.run(1);
        }
        assertThat(cluster.incident().resolved()).isTrue();
    }
}
