package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest outage of a store that was proven, or that its dependents have witnessed. It outlives the store's incident, because dependents return later.
 *
 * @param incident the id of its incident
 * @param severity that of its page
 * @param planned whether a maintenance window covers it
 * @param overSince since when nothing shows that the store is down; null while something does
 * @param served how long that was so before its latest relapse
 */
record StoreOutage(
        String incident,
        Instant startedAt,
        Severity severity,
        boolean planned,
        @Nullable Instant overSince,
        Duration served) {

    /** Returns the store's latest outage after a change of its incident, or null if it has had none. */
    static @Nullable StoreOutage next(@Nullable StoreOutage before, Incident incident) {
        Outage outage = incident.outage();
        StoreOutage same =
                before != null && outage != null && before.startedAt.equals(outage.startedAt()) ? before : null;
        if (outage == null || !(outage.proven() || isWitnessed(incident) || same != null)) {
            return before == null ? null : before.overAt(incident.at());
        }
        IncidentCondition condition = Outages.conditionOf(incident);
        boolean down = isDown(incident, outage);
        Duration served = Duration.ZERO;
        if (same != null) {
            served = down ? same.servedUntil(incident.at()) : same.served;
        }
        StoreOutage known = new StoreOutage(
                incident.id(),
                outage.startedAt(),
                condition == null ? Severity.PAGE : condition.severity(),
                (condition != null && condition.firing()) ? !condition.unplanned() : (same != null && same.planned),
                same != null && !down ? same.overSince : null,
                served);
        return down
                ? known
                : known.overAt(Stream.of(outage.servingSince(), outage.endedAt(), incident.at())
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
    }

    private static boolean isDown(Incident incident, Outage outage) {
        Impact impact = incident.impact();
        return !incident.resolved()
                && outage.open()
                && impact != null
                && (impact.service() == Impact.Service.NOT_SERVING || isWitnessed(incident));
    }

    private static boolean isWitnessed(Incident incident) {
        return IncidentFact.find(incident.facts(), IncidentFact.Kind.DEPENDENTS_CUT_OFF) != null;
    }

    /** Returns it as over since this time, unless it already is. */
    StoreOutage overAt(Instant time) {
        return overSince != null ? this : new StoreOutage(incident, startedAt, severity, planned, time, served);
    }

    /** Returns all the time in which nothing showed that the store is down. A step back of the clock adds to it, so that no wait is without a limit. */
    Duration servedUntil(Instant time) {
        return overSince == null
                ? served
                : served.plus(Duration.between(overSince, time).abs());
    }

    /** Returns when it will have served for this long in all, or null while it is down. */
    @Nullable
    Instant hasServedAt(Duration total) {
        return overSince == null ? null : overSince.plus(total).minus(served);
    }
}
