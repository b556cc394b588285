package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pages for a cluster that no agent watches. Its health is {@code not_ready}, and there is no local evaluation that could page. */
final class UnwatchedRule {

    /** The default pending period of {@code cluster-not-ready}. The agents that remain may not have the cluster's thresholds. */
    static final Duration PENDING =
            Objects.requireNonNull(Condition.CLUSTER_NOT_READY.page()).fixed();

    private static final String KEY = Condition.CLUSTER_NOT_READY.key();

    private @Nullable Long sinceNanos;
    private boolean firing;

    void update(boolean unwatched, long nanos) {
        sinceNanos = unwatched ? Objects.requireNonNullElse(sinceNanos, nanos) : null;
        firing = hasElapsed(nanos);
    }

    /** Whether the next update would make it fire. */
    boolean isDue(long nanos) {
        return !firing && hasElapsed(nanos);
    }

    boolean isPending() {
        return sinceNanos != null && !firing;
    }

    private boolean hasElapsed(long nanos) {
        return sinceNanos != null && nanos - sinceNanos >= PENDING.toNanos();
    }

    boolean firing() {
        return firing;
    }

    /** Returns the incident that says so. */
    static Incident incident(String cluster, Instant now) {
        RankedCause cause = new RankedCause(
                        KEY,
                        Likelihood.VERY_LIKELY,
                        List.of(),
                        List.of("no agent of the fleet watches " + cluster),
                        List.of(),
                        List.of("whether " + cluster + " serves requests"),
                        "Start an agent that has " + cluster
                                + " configured. `/api/v1/fleet` lists the agents and their clusters.",
                        List.of(KEY),
                        false)
                .asProven();
        return new Incident(
                        cluster,
                        Incident.idOf(cluster, now),
                        IncidentState.OPENED,
                        now,
                        now,
                        null,
                        Severity.PAGE,
                        List.of(new IncidentCondition(KEY, null, Severity.PAGE, now.minus(PENDING), true, null)),
                        List.of(cause))
                .withOutage(Outage.starting(now.minus(PENDING), false));
    }
}
