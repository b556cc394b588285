package io.quorumwatch;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.watcher.SelfWatcher;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A part of the agent that may fail while all others go on: health shows it, and the agent's own judge judges it. */
final class OwnPart {

    private final String name;
    private final Condition condition;
    private final HealthAggregator health;
    private final SelfWatcher judge;
    private final SortedMap<String, String> errors = new TreeMap<>();

    /**
     * @param name as in the component {@code agent/<name>}, which is shown from its first failure on
     * @param condition that it fails
     */
    OwnPart(String name, Condition condition, HealthAggregator health, SelfWatcher judge) {
        this.name = name;
        this.condition = condition;
        this.health = health;
        this.judge = judge;
    }

    void works() {
        report(name, null);
    }

    void fails(String why) {
        report(name, why);
    }

    /** Sets or clears the error of one of the part's sources. The part works when none of them has one. Thread-safe. */
    synchronized void report(String source, @Nullable String error) {
        boolean failed = !errors.isEmpty();
        errors.compute(source, (same, before) -> error);
        String why = error();
        if (why != null) {
            judge.failed(condition, why);
            health.note(name, HealthStatus.AFFECTED, condition.key(), Map.of("error", why));
        } else {
            judge.worked(condition);
            if (failed) {
                health.note(name, HealthStatus.READY, null, Map.of());
            }
        }
    }

    /** Returns the error of one failing source, or null. */
    synchronized @Nullable String error() {
        return errors.isEmpty() ? null : errors.get(errors.lastKey());
    }
}
