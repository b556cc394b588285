package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest proven outage of a store. It outlives the store's incident, because dependents return later.
 *
 * @param severity that of its page
 * @param planned whether a maintenance window covers it
 * @param overSince since when the store is no longer proven down; null while it is
 * @param served how long it was not proven down before its latest relapse
 */
record StoreOutage(
        Instant startedAt,
        Severity severity,
        boolean planned,
        @Nullable Instant overSince,
        Duration served) {

    /** Returns the store's latest outage after a change of its incident, or null if it has had none. */
    static @Nullable StoreOutage next(@Nullable StoreOutage before, Incident incident) {
        Outage outage = incident.outage();
        if (outage == null || !outage.proven()) {
            return before == null ? null : before.overAt(incident.at());
        }
        StoreOutage same = before != null && before.startedAt.equals(outage.startedAt()) ? before : null;
        IncidentCondition condition = Outages.conditionOf(incident);
        boolean down = isDown(incident, outage);
        Duration served = Duration.ZERO;
        if (same != null) {
            served = down ? same.servedUntil(incident.at()) : same.served;
        }
        StoreOutage known = new StoreOutage(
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
                && impact.service() == Impact.Service.NOT_SERVING;
    }

    /** Returns it as over since this time, unless it already is. */
    StoreOutage overAt(Instant time) {
        return overSince != null ? this : new StoreOutage(startedAt, severity, planned, time, served);
    }

    /** Returns all the time in which the store was not proven down. A step back of the clock adds to it, so that no wait is without a limit. */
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
