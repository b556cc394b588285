package io.quorumwatch.health;

import io.quorumwatch.bus.ChunkedMap;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthStatus;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The latest health of each component. Successive reports share it, and only a component that comes or goes causes a copy. */
final class ReportComponents {
    private final Map<String, Line> lines = new HashMap<>();
    private final SortedMap<String, ComponentHealth> impaired = new TreeMap<>();
    private @Nullable ChunkedMap<Line> shared;

    /** A component, and the concern whose watcher's heartbeats also confirm it. */
    private record Line(ComponentHealth health, @Nullable Concern watcher) {
        ComponentHealth at(Instant now, Heartbeats heartbeats) {
            Instant confirmed =
                    watcher == null ? Instant.MIN : heartbeats.confirmedAt(Aggregate.clusterOf(health.name()), watcher);
            return confirmed.isAfter(health.judgedAt()) && !confirmed.isAfter(now)
                    ? new ComponentHealth(
                            health.name(),
                            health.status(),
                            health.reason(),
                            health.since(),
                            confirmed,
                            health.critical(),
                            health.details())
                    : health;
        }
    }

    @Nullable
    ComponentHealth get(String name) {
        Line line = lines.get(name);
        return line == null ? null : line.health();
    }

    void put(ComponentHealth health, @Nullable Concern watcher) {
        Line line = new Line(health, watcher);
        Line before = lines.get(health.name());
        if (line.equals(before)) {
            return;
        }
        lines.put(health.name(), line);
        shared = shared == null || before == null ? null : shared.with(health.name(), line);
        if (health.status() == HealthStatus.READY) {
            impaired.remove(health.name());
        } else {
            impaired.put(health.name(), health);
        }
    }

    void remove(String name) {
        lines.remove(name);
        impaired.remove(name);
        shared = null;
    }

    /** Those that are not ready, by name. */
    Collection<ComponentHealth> impaired() {
        return List.copyOf(impaired.values());
    }

    /** All components as they are now. Immutable. */
    SortedMap<String, ComponentHealth> snapshot(Instant now, Heartbeats heartbeats) {
        if (shared == null) {
            shared = ChunkedMap.copyOf(lines);
        }
        return shared.view(line -> line.at(now, heartbeats));
    }
}
