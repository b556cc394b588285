package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the changes of one replayed cluster's health and restart advice to the listeners that exist. */
final class ChangeReporter {

    private final ReplayedAgent.Listeners listeners;
    private final Map<String, RestartAdvice> lastAdvice = new HashMap<>();
    private @Nullable HealthChange lastHealth;

    ChangeReporter(ReplayedAgent.Listeners listeners) {
        this.listeners = listeners;
    }

    void health(HealthReport report, String cluster) {
        Consumer<? super HealthChange> listener = listeners.health();
        if (listener == null) {
            return;
        }
        HealthChange current = HealthChange.of(report, cluster);
        if (lastHealth == null
                || lastHealth.status() != current.status()
                || !lastHealth.reasons().equals(current.reasons())) {
            lastHealth = current;
            listener.accept(current);
        }
    }

    void advice(ClusterSnapshot snapshot, HealthReport health, @Nullable Incident incident, Instant now) {
        Consumer<? super AdviceChange> listener = listeners.advice();
        if (listener == null) {
            return;
        }
        for (String member : snapshot.members().keySet()) {
            RestartAdvice advice = RestartAdvice.of(snapshot, member, now, Instant.MIN, DcsHealth.in(health), incident);
            if (!advice.equals(lastAdvice.put(member, advice))) {
                listener.accept(new AdviceChange(now, snapshot.name(), member, advice));
            }
        }
    }
}
