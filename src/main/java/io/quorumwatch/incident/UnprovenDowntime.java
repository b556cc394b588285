package io.quorumwatch.incident;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ProvenDowntime;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** By how much the timeline's totals exceed the {@link ProvenDowntime} of one incident. Not thread-safe. */
final class UnprovenDowntime {

    private record Excess(long millis, int outages) {}

    /** By the start of each outage that the timeline still has. */
    private final NavigableMap<Instant, Excess> recent = new TreeMap<>();

    private Excess earlier = new Excess(0, 0);

    /** Reads the outages that have lasted beyond the incident's start. */
    void update(ClusterState state, Instant start) {
        List<Period> periods = state.timeline().periods();
        Instant oldest = periods.isEmpty() ? Instant.MAX : periods.get(0).until();
        // After a jump of the clock, the timeline begins again at any time.
        boolean restarted = !recent.isEmpty() && state.timeline().outages().isEmpty();
        earlier =
                (restarted ? recent : recent.headMap(oldest)).values().stream().reduce(earlier, UnprovenDowntime::sum);
        recent.clear();
        List<Period> downtimes = state.timeline().downtimes();
        for (Period outage : state.timeline().outages()) {
            if (outage.until().isAfter(start) && !outage.from().isBefore(oldest)) {
                recent.put(outage.from(), excess(outage, downtimes, start, state));
            }
        }
    }

    private static Excess excess(Period outage, List<Period> downtimes, Instant start, ClusterState state) {
        Instant from = Instants.later(start, outage.from());
        Duration recorded = downtimes.stream()
                .filter(each -> each.until().isAfter(from) && each.from().isBefore(outage.until()))
                .map(each -> Duration.between(Instants.later(from, each.from()), each.until()))
                .reduce(Duration.ZERO, Duration::plus);
        return ProvenDowntime.mayBeUnnoticed(recorded, state)
                ? new Excess(recorded.toMillis(), 1)
                : new Excess(recorded.minus(ProvenDowntime.of(recorded, state)).toMillis(), 0);
    }

    long millis() {
        return total().millis();
    }

    /** How many outages may have been too short for any client to notice. */
    int outages() {
        return total().outages();
    }

    private Excess total() {
        return recent.values().stream().reduce(earlier, UnprovenDowntime::sum);
    }

    private static Excess sum(Excess one, Excess other) {
        return new Excess(one.millis() + other.millis(), one.outages() + other.outages());
    }
}
