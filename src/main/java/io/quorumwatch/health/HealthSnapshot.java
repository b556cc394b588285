package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the present report stands, for any number of readers on any thread. Reading it costs nothing and asks nobody.
 *
 * <p>The report is exchanged as a whole, at most half a second after the last, also when nothing has changed but ages.
 */
public final class HealthSnapshot {

    private volatile HealthReport present;

    /** A snapshot of an agent that has not looked at anything: {@code not_ready}. */
    public HealthSnapshot(Instant now) {
        Map<String, Object> details = Map.of("reason", Standing.NOT_LOOKED_YET);
        present = new HealthReport(HealthStatus.NOT_READY, now, List.of(), details, new TreeMap<>());
    }

    /** The present report; the same object until the next one is there. */
    public HealthReport report() {
        return present;
    }

    /** Exchanges the report. Only the one who makes reports calls it. */
    public synchronized void show(HealthReport next) {
        present = next;
    }

    /**
     * Shows this report as out of date, unless there is another one by now: {@code not_ready} with all that it calls healthy. To be called
     * when nobody makes reports any more; the next one that is made replaces it.
     */
    public void outdate(HealthReport old) {
        SortedMap<String, ComponentHealth> components = new TreeMap<>(old.components());
        components.replaceAll((name, component) -> component.status().healthy() ? outdated(component, old) : component);
        Map<String, Object> details = new HashMap<>(old.details());
        details.put("reason", Ageing.STALE);
        exchange(old, new HealthReport(HealthStatus.NOT_READY, old.generatedAt(), List.of(), details, components));
    }

    private synchronized void exchange(HealthReport old, HealthReport next) {
        if (present == old) {
            present = next;
        }
    }

    private static ComponentHealth outdated(ComponentHealth component, HealthReport old) {
        return new ComponentHealth(
                component.name(),
                HealthStatus.NOT_READY,
                Ageing.STALE,
                old.generatedAt(),
                component.judgedAt(),
                component.critical(),
                component.details());
    }
}
