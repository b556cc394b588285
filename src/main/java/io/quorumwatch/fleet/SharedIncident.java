package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fleet's latest incident of one cluster.
 *
 * @param incident as it is published; {@code at} increases with each change
 * @param revision also increases when only the source or the verdicts change
 * @param source the {@link Opinion#watch} that the content comes from
 * @param verdicts what a new owner needs to re-evaluate the incident
 * @param closed the ids of the latest resolved incidents, newest first
 */
record SharedIncident(Incident incident, long revision, String source, List<Verdict> verdicts, List<String> closed) {

    private static final int MAX_CLOSED = 8;

    private static final Comparator<SharedIncident> PROGRESS = Comparator.comparing(
                    (SharedIncident each) -> each.incident.resolved())
            .thenComparing(each -> each.incident.at())
            .thenComparingLong(SharedIncident::revision)
            .thenComparing(SharedIncident::source);

    String id() {
        return incident.id();
    }

    boolean open() {
        return !incident.resolved();
    }

    /** Identifies the published change. */
    String version() {
        return id() + "@" + incident.at().toEpochMilli();
    }

    boolean hasClosed(@Nullable String id) {
        return id != null && closed.contains(id);
    }

    SharedIncident withClosed(String id) {
        return new SharedIncident(
                incident,
                revision,
                source,
                verdicts,
                Stream.concat(Stream.of(id), closed.stream())
                        .distinct()
                        .limit(MAX_CLOSED)
                        .toList());
    }

    /** Picks between two copies, with the same result on every agent. Of two incidents opened during a split, the older survives. */
    SharedIncident merge(SharedIncident other) {
        if (!id().equals(other.id())) {
            if (hasClosed(other.id()) != other.hasClosed(id())) {
                return hasClosed(other.id()) ? this : other;
            }
            if (open() != other.open()) {
                return open() ? this : other;
            }
            if (open()) {
                // Ids end with the opening time.
                return id().compareTo(other.id()) < 0 ? this : other;
            }
        }
        return PROGRESS.compare(this, other) >= 0 ? this : other;
    }
}
