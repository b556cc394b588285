package io.quorumwatch.incident;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One unbroken time in which a cluster is not ready, and whether it has lasted long enough to notify. Not thread-safe. */
final class Interruption {

    /** Every cluster is briefly not ready when its evaluation starts. That is not worth persisting, and must not page. */
    static final Duration WARM_UP = Duration.ofSeconds(15);

    private final boolean restored;
    private Instant since;
    private @Nullable Instant provenSince;

    /** How long the agent has been paused since {@link #provenSince}. */
    private Duration paused = Duration.ZERO;

    Interruption(Instant since, boolean restored) {
        this.since = since;
        this.restored = restored;
    }

    /** A slowly scraped cluster needs several scrapes before it can be seen serving. */
    static Duration warmUp(WatchPlan plan) {
        return Collections.max(List.of(WARM_UP, plan.periods().tellsAfter()));
    }

    /** A pending period that was raised above the default also applies to proven outages. */
    static Duration provenPending(WatchPlan plan, Duration pageAfter) {
        return pageAfter.equals(plan.periods().toleratedOutage()) && !pageAfter.isZero()
                ? pageAfter
                : LongerWaits.PROVEN_OUTAGE_PERIOD;
    }

    Instant since() {
        return since;
    }

    void observe(boolean proven, Instant now) {
        since = Instants.earlier(since, now);
        if (proven) {
            provenSince = Instants.earlier(Objects.requireNonNullElse(provenSince, now), now);
        }
    }

    /** Excludes a pause of the agent, or a jump of its clock. */
    void skip(Duration gap) {
        since = since.plus(gap);
        if (provenSince != null && gap.isNegative()) {
            provenSince = provenSince.plus(gap);
        } else if (provenSince != null) {
            paused = paused.plus(gap);
        }
    }

    /** Whether it may be nothing but the delay of this agent's own scrapes. */
    boolean mayBeDelay() {
        return !restored && provenSince == null;
    }

    boolean hasLasted(@Nullable Duration period, Instant now) {
        return period != null && !now.isBefore(since.plus(period));
    }

    /** A pause of the agent counts once the timeline shows that the cluster was still down after it. */
    boolean isProvenFor(Duration period, ServiceTimeline timeline, Instant now) {
        Instant confirmedAt = Instants.later(timeline.isDown() ? timeline.until() : null, now.minus(paused));
        return provenSince != null && !confirmedAt.isBefore(provenSince.plus(period));
    }
}
