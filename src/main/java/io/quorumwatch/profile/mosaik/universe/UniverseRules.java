package io.quorumwatch.profile.mosaik.universe;

import static io.quorumwatch.catalogue.Condition.UNIVERSE_INCIDENT;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * Whether one cluster is hit together with others of its universe.
 *
 * @param hits what is known of all clusters of the universe; shared among their rules
 */
record UniverseRules(String cluster, String universe, HitLedger hits) implements ConcernRule {

    @Override
    public Concern concern() {
        return Concern.UNIVERSE;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        hits.forgetSilent(now);
        SortedSet<String> together = hits.hitWith(cluster);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("universe", universe)
                .with("clusters", together.isEmpty() ? null : List.copyOf(together))
                .with("within_seconds", together.isEmpty() ? null : within(together))
                .get();
        if (!hits.heardOf(cluster)) {
            findings.reportUnknown(UNIVERSE_INCIDENT, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else if (together.isEmpty()) {
            findings.reportFalse(UNIVERSE_INCIDENT, null, evidence);
        } else {
            findings.reportTrue(UNIVERSE_INCIDENT, null, now, evidence);
        }
    }

    /** The widest of the distances between this cluster's hit and the nearest of each other. */
    private long within(SortedSet<String> together) {
        return together.stream()
                .filter(other -> !other.equals(cluster))
                .map(other -> hits.closest(cluster, other))
                .filter(Objects::nonNull)
                .mapToLong(Duration::toSeconds)
                .max()
                .orElse(0);
    }
}
