package io.quorumwatch.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import java.time.Instant;
import java.util.List;

/** Builds the snapshots of one cluster from single readings and verdicts, as the health aggregator does from its messages. */
public final class ClusterLedger {

    private final ClusterSnapshots clusters = new ClusterSnapshots();
    private final String name;
    private final Instant start;

    public ClusterLedger(WatchPlan plan, Instant start) {
        this.name = plan.watched();
        this.start = start;
        configure(plan);
    }

    public void configure(WatchPlan plan) {
        clusters.watch(List.of(plan), start);
    }

    public void hear(MemberReading reading) {
        hear(clusters.cluster(name).state().with(reading));
    }

    public void hear(ClusterState state) {
        if (!state.plan().members().equals(clusters.cluster(name).state().plan().members())) {
            configure(state.plan());
        }
        clusters.accept(state, start);
    }

    public void hear(Verdict verdict) {
        assertThat(clusters.accept(VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, verdict.renamed(name)), start))
                .isNotNull();
    }

    public ClusterSnapshot snapshot(Instant now) {
        ClusterSnapshot latest = clusters.cluster(name);
        return latest.with(latest.state(), now);
    }
}
