package io.quorumwatch.state;

import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When a cluster served, was down or could not be seen. Metrics, the status history, paging and the durations in messages all read it.
 * Immutable.
 *
 * <p>Its periods are contiguous and end at the latest reading that decided anything. A failure often shows only after it began, so recent
 * serving time can still become downtime.
 *
 * <p>Downtime runs from the first failure that a client would notice to the next proof of service. Unseen time does not split an outage,
 * and up to 30 s of it between two failures counts as downtime.
 */
public final class ServiceTimeline {

    public static final ServiceTimeline EMPTY = new ServiceTimeline(Totals.ZERO, List.of(), null);

    /** Members are scraped at different instants, so a handover that no client notices can look like an outage this long. */
    private static final Duration MIN_DOWNTIME = Duration.ofSeconds(2);

    private static final int MAX_PERIODS = 64;

    /** What is known of the service in a period. */
    public enum Kind {
        SERVING,
        DOWN,
        UNSEEN
    }

    /**
     * One period. The latest may still grow.
     *
     * @param evidence what showed it: a {@link Service.Reason}, a condition, {@code failover}, {@code no-round} or {@code serving}
     * @param lostMember the one member whose loss began a downtime; null if none is known, or if several have stopped
     */
    public record Period(
            Kind kind,
            Instant from,
            Instant until,
            String evidence,
            @Nullable String lostMember) {

        public Duration length() {
            return Duration.between(from, until);
        }

        private Period between(Instant start, Instant end) {
            return new Period(kind, start, end, evidence, lostMember);
        }

        private Period joining(Period later) {
            String member = later.lostMember == null ? null : lostMember;
            return new Period(
                    kind,
                    Instants.earlier(from, later.from),
                    Instants.later(until, later.until),
                    evidence.equals(Service.Reason.UNCONFIRMED.word()) ? later.evidence : evidence,
                    member);
        }

        private Kind countedAs() {
            return kind == Kind.DOWN && length().compareTo(MIN_DOWNTIME) < 0 ? Kind.SERVING : kind;
        }
    }

    /**
     * The time of each kind since monitoring began.
     *
     * @param outages how often the cluster went down. Only proof of service separates two outages
     */
    public record Totals(long servingMs, long downMs, long unseenMs, int outages) {

        public static final Totals ZERO = new Totals(0, 0, 0, 0);

        /** The lower value of each. */
        public Totals min(Totals other) {
            return new Totals(
                    Math.min(servingMs, other.servingMs),
                    Math.min(downMs, other.downMs),
                    Math.min(unseenMs, other.unseenMs),
                    Math.min(outages, other.outages));
        }

        private Totals plus(Kind kind, long millis, boolean newOutage) {
            return new Totals(
                    servingMs + (kind == Kind.SERVING ? millis : 0),
                    downMs + (kind == Kind.DOWN ? millis : 0),
                    unseenMs + (kind == Kind.UNSEEN ? millis : 0),
                    outages + (newOutage ? 1 : 0));
        }
    }

    /** The sum of the periods that are no longer kept. */
    private final Totals dropped;

    private final List<Period> earlier;

    /** Kept apart, so that a quiet scrape copies no list. */
    private final @Nullable Period latest;

    private ServiceTimeline(Totals dropped, List<Period> earlier, @Nullable Period latest) {
        this.dropped = dropped;
        this.earlier = earlier;
        this.latest = latest;
    }

    /** The recent periods, oldest first. */
    public List<Period> periods() {
        return Stream.concat(earlier.stream(), Stream.ofNullable(latest)).toList();
    }

    /** The recent downtimes that a client could notice, oldest first. */
    public List<Period> downtimes() {
        return periods().stream()
                .filter(period -> period.countedAs() == Kind.DOWN)
                .toList();
    }

    /** Each recent loss of service, from its first downtime to the end of its last. A cluster's first boot is none. */
    public List<Period> outages() {
        List<Period> outages = new ArrayList<>();
        boolean served = false;
        for (Period period : periods()) {
            if (period.countedAs() == Kind.DOWN && (served || !outages.isEmpty())) {
                outages.add(served ? period : outages.remove(outages.size() - 1).joining(period));
                served = false;
            }
            served |= period.kind == Kind.SERVING;
        }
        return outages;
    }

    /** The kind of the latest period. */
    public Kind kind() {
        return latest == null ? Kind.UNSEEN : latest.kind;
    }

    public boolean isDown() {
        return kind() == Kind.DOWN;
    }

    /** The end of the latest period; null before the first. */
    public @Nullable Instant until() {
        return latest == null ? null : latest.until;
    }

    /** The latest downtime, however short, unless the cluster has served and gone unseen since. */
    public @Nullable Period latestDowntime() {
        Period period = isDown() || earlier.isEmpty() ? latest : earlier.get(earlier.size() - 1);
        return period != null && period.kind == Kind.DOWN ? period : null;
    }

    public Totals totals() {
        return totalsUntil(Instant.MAX);
    }

    /** The totals before a time. An outage counts if its first downtime has ended by then. */
    public Totals totalsUntil(Instant end) {
        Totals totals = dropped;
        boolean served = true;
        for (Period period : periods()) {
            long millis = Instants.earlier(period.until, Instants.later(period.from, end))
                            .toEpochMilli()
                    - period.from.toEpochMilli();
            boolean down = period.countedAs() == Kind.DOWN;
            totals = totals.plus(period.countedAs(), millis, down && served && !period.until.isAfter(end));
            served = period.kind == Kind.SERVING || (served && !down);
        }
        return totals;
    }

    /**
     * Returns the timeline with one more period. The latest period extends up to it. If it begins earlier, it replaces the serving time
     * since, and joins periods of its own kind.
     */
    public ServiceTimeline with(Period added) {
        if (latest == null) {
            return new ServiceTimeline(dropped, earlier, added);
        }
        if (latest.kind == added.kind && !added.from.isBefore(latest.from)) {
            return new ServiceTimeline(dropped, earlier, latest.joining(added));
        }
        Deque<Period> kept = new ArrayDeque<>(periods());
        Period next = added;
        for (Period last = kept.pollLast(); last != null; last = kept.pollLast()) {
            if (last.kind == next.kind) {
                next = last.joining(next);
            } else if (!isCovered(last, next) && !isGapInOutage(kept.peekLast(), last, next)) {
                Instant from = last.kind == Kind.SERVING ? next.from : Instants.later(last.until, next.from);
                return closing(kept, last, next.between(from, Instants.later(from, next.until)));
            }
        }
        Instant start = periods().get(0).from;
        return new ServiceTimeline(dropped, List.of(), next.between(start, Instants.later(start, next.until)));
    }

    private static boolean isCovered(Period period, Period added) {
        return period.kind == Kind.SERVING && !period.from.isBefore(added.from);
    }

    /** Between two failures, neither a brief pause of the agent nor a moment without symptoms shows that clients were served. */
    private static boolean isGapInOutage(@Nullable Period before, Period gap, Period after) {
        Duration longest = gap.kind == Kind.UNSEEN ? Service.MAX_PAUSE : MIN_DOWNTIME;
        return before != null
                && before.kind == Kind.DOWN
                && after.kind == Kind.DOWN
                && after.from.isBefore(gap.from.plus(longest))
                && (gap.kind == Kind.SERVING || gap.length().compareTo(longest) <= 0);
    }

    private ServiceTimeline closing(Deque<Period> kept, Period last, Period next) {
        kept.addLast(last.between(last.from, next.from));
        Totals sum = kept.size() > MAX_PERIODS
                ? new ServiceTimeline(dropped, List.of(), kept.removeFirst()).totals()
                : dropped;
        return new ServiceTimeline(sum, List.copyOf(kept), next);
    }

    /** Keeps the totals, but no times. */
    ServiceTimeline afterClockJump() {
        return new ServiceTimeline(totals(), List.of(), null);
    }
}
