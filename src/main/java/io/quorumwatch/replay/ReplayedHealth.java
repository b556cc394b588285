package io.quorumwatch.replay;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.health.AgentIdentity;
import io.quorumwatch.desk.health.ClusterLedger;
import io.quorumwatch.desk.health.ClusterSnapshot;
import io.quorumwatch.desk.health.ExpectedCluster;
import io.quorumwatch.desk.health.HealthLedger;
import io.quorumwatch.health.restart.RestartAdvice;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Feeds one replayed cluster to the health aggregation and restart advice of the live agent, and reports their changes. */
final class ReplayedHealth {

    private final String cluster;
    private final HealthLedger health;
    private final ClusterLedger details;
    private final Map<String, RestartAdvice> lastAdvice = new HashMap<>();
    private @Nullable HealthChange lastHealth;

    ReplayedHealth(WatchPlan plan, ExpectedCluster expected, Instant start) {
        cluster = plan.watched();
        health = new HealthLedger(new AgentIdentity("replay", "", start), start);
        health.expect(expected, start);
        details = new ClusterLedger(plan, start);
    }

    void accept(Verdict verdict) {
        boolean unused = health.hear(verdict);
        details.hear(verdict);
    }

    void accept(AgentDoubt pause) {
        boolean unused = health.doubt(pause);
    }

    /** Returns the current report, and passes a change to the listener if there is one. */
    HealthReport report(Instant now, @Nullable Consumer<? super HealthChange> listener) {
        HealthReport report = health.report(now);
        if (listener != null) {
            HealthChange current = HealthChange.of(report, cluster);
            if (lastHealth == null
                    || lastHealth.status() != current.status()
                    || !lastHealth.reasons().equals(current.reasons())) {
                lastHealth = current;
                listener.accept(current);
            }
        }
        return report;
    }

    void reportAdvice(ClusterState state, Instant now, Consumer<? super AdviceChange> listener) {
        details.hear(state);
        ClusterSnapshot snapshot = details.snapshot(now);
        for (String member : snapshot.members().keySet()) {
            RestartAdvice advice = RestartAdvice.of(snapshot, member, now);
            if (!advice.equals(lastAdvice.put(member, advice))) {
                listener.accept(new AdviceChange(now, cluster, member, advice));
            }
        }
    }
}
