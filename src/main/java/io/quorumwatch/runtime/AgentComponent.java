package io.quorumwatch.runtime;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.watcher.SelfWatcher;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A part of the agent that can fail alone. Its failure shows in health and fires a condition. */
final class AgentComponent {

    private final String name;
    private final Condition condition;
    private final HealthAggregator health;
    private final SelfWatcher watcher;
    private final SortedMap<String, String> errors = new TreeMap<>();

    /** Health has the component {@code agent/<name>} from its first failure on. */
    AgentComponent(String name, Condition condition, HealthAggregator health, SelfWatcher watcher) {
        this.name = name;
        this.condition = condition;
        this.health = health;
        this.watcher = watcher;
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
            watcher.failed(condition, why);
            health.note(name, HealthStatus.AFFECTED, condition.key(), Map.of("error", why));
        } else {
            watcher.worked(condition);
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
