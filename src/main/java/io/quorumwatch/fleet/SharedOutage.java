package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Agents see one outage at slightly different times. The fleet keeps the identity that it first published, whichever agent reports next. */
final class SharedOutage {

    /** Two agents that escalate less than this apart mean the same change. */
    private static final Duration SAME_CHANGE = Duration.ofMinutes(1);

    private SharedOutage() {}

    /** Returns the content with the outage that follows the fleet's latest. */
    static Incident continuing(@Nullable SharedIncident current, Incident content, Instant now) {
        Outage shared = current == null ? null : Outage.of(current.incident());
        Outage reported = openIn(content);
        if (reported == null || isEchoOf(shared, reported, content)) {
            boolean sameIncident = current != null && current.open();
            return content.withOutage(sameIncident && shared != null ? shared.ended(now) : content.outage());
        }
        return content.withOutage(shared != null && shared.open() ? merge(shared, reported) : reported.after(shared));
    }

    /** Returns the incident's outage while it lasts. */
    static @Nullable Outage openIn(Incident incident) {
        Outage outage = Outage.of(incident);
        return outage != null && outage.open() ? outage : null;
    }

    /** Whether a late agent still waits for the recovery from an outage that the fleet has ended. */
    private static boolean isEchoOf(@Nullable Outage shared, Outage reported, Incident content) {
        return shared != null
                && shared.endedWithin(Duration.ZERO, reported.alertStart())
                && content.conditions().stream()
                        .anyMatch(each -> each.condition().equals(Outage.CONDITION) && each.recovering());
    }

    private static Outage merge(Outage shared, Outage reported) {
        boolean later = reported.alertStart().isAfter(shared.alertStart().plus(SAME_CHANGE));
        if ((reported.proven() && !shared.proven()) || (shared.intermittent() && later && !reported.intermittent())) {
            // The new alert needs a later start, or it could get the identity of the one that it replaces.
            return shared.escalated(
                    reported.proven(),
                    Instants.later(reported.alertStart(), shared.alertStart().plusSeconds(1)));
        }
        boolean stillServes = shared.servingSince() != null && reported.servingSince() != null;
        return new Outage(
                shared.startedAt(),
                shared.repeated(),
                shared.proven(),
                shared.intermittent() || reported.intermittent(),
                (stillServes ? shared : reported).servingSince(),
                shared.escalatedAt(),
                null);
    }
}
