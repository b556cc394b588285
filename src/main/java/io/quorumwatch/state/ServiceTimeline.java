package io.quorumwatch.state;

import io.quorumwatch.internal.time.Instants;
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
 * and counts as downtime only after a {@link Blackout} that proved to be one.
 */
public final class ServiceTimeline {

    public static final ServiceTimeline EMPTY =
            new ServiceTimeline(ProvenDowntime.WHOLE, Summary.NONE, List.of(), null);

    /** Members are scraped at different instants, so a handover that no client notices can look like an outage this long. */
    static final Duration MIN_DOWNTIME = Duration.ofSeconds(2);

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
     * @param evidence what showed it: a {@link Service.Reason}, a condition, {@code failover}, {@code no-round}, {@code all-restarted} or {@code serving}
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

        Period between(Instant start, Instant end) {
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

        /** Whether a failure that shows later can still replace it. A gap in the scrapes stays unseen. */
        private boolean isProvisional() {
            return kind == Kind.SERVING || (kind == Kind.UNSEEN && evidence.equals(Service.Reason.UNCONFIRMED.word()));
        }

        Period as(Kind other) {
            return other == kind ? this : new Period(other, from, until, evidence, lostMember);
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

    /** The totals of some periods, whether an outage was under way at their end, and the kind of the last. */
    private record Summary(Totals totals, boolean inOutage, Kind last) {

        static final Summary NONE = new Summary(Totals.ZERO, false, Kind.UNSEEN);

        /** Adds the part of a counted period that precedes a time. */
        Summary plus(Period period, Instant end) {
            long millis = Instants.earlier(period.until, Instants.later(period.from, end))
                            .toEpochMilli()
                    - period.from.toEpochMilli();
            boolean down = period.kind == Kind.DOWN;
            return new Summary(
                    totals.plus(period.kind, millis, down && !inOutage && !period.until.isAfter(end)),
                    down || (inOutage && period.kind == Kind.UNSEEN),
                    period.kind);
        }
    }

    private final ProvenDowntime margins;

    /** The periods that are no longer kept. */
    private final Summary dropped;

    private final List<Period> earlier;

    /** Kept apart, so that a quiet scrape copies no list. */
    private final @Nullable Period latest;

    private ServiceTimeline(ProvenDowntime margins, Summary dropped, List<Period> earlier, @Nullable Period latest) {
        this.margins = margins;
        this.dropped = dropped;
        this.earlier = earlier;
        this.latest = latest;
    }

    /** The recent periods, oldest first. */
    public List<Period> periods() {
        return Stream.concat(earlier.stream(), Stream.ofNullable(latest)).toList();
    }

    /** The {@link #periods} as they count: a downtime that no client would notice has the kind of the period before it. */
    public List<Period> counted() {
        return counted(periods());
    }

    private static List<Period> counted(List<Period> periods) {
        List<Period> counted = new ArrayList<>(periods.size());
        for (int i = 0; i < periods.size(); i++) {
            Period period = periods.get(i);
            boolean unnoticed = period.kind == Kind.DOWN
                    && period.length().compareTo(MIN_DOWNTIME) < 0
                    && !interruptsDowntime(periods, i - 1)
                    && !interruptsDowntime(periods, i + 1);
            counted.add(unnoticed ? period.as(i == 0 ? Kind.UNSEEN : periods.get(i - 1).kind) : period);
        }
        return counted;
    }

    /** The {@link #counted} periods with only the {@link ProvenDowntime}. Every length that is shown comes from these. */
    public List<Period> proven() {
        List<Period> counted = counted();
        return proven(counted, counted.size());
    }

    private List<Period> proven(List<Period> counted, int count) {
        List<Period> proven = new ArrayList<>(count);
        boolean served = dropped.last() == Kind.SERVING;
        for (int i = 0; i < count; i++) {
            Period period = counted.get(i);
            if (period.kind == Kind.DOWN && !margins.equals(ProvenDowntime.WHOLE)) {
                proven.addAll(margins.divide(period, served, i < counted.size() - 1));
            } else {
                proven.add(period);
            }
            served = period.kind == Kind.SERVING;
        }
        return proven;
    }

    /** When the {@link #proven} part of one of the {@link #outages} began. */
    public Instant provenStart(Period outage) {
        return proven().stream()
                .filter(period -> period.kind == Kind.DOWN && period.until.isAfter(outage.from))
                .findFirst()
                .orElse(outage)
                .from();
    }

    /** Whether the cluster could not be seen just before one of the {@link #outages}, which may then have begun earlier. */
    public boolean wasUnseenBefore(Period outage) {
        return periods().stream()
                .anyMatch(period -> period.kind == Kind.UNSEEN
                        && period.until.equals(outage.from)
                        && period.length().compareTo(MIN_DOWNTIME) >= 0);
    }

    /** Returns the timeline with the margins of the cluster's present settings. */
    ServiceTimeline withMarginsOf(ClusterState cluster) {
        ProvenDowntime next = margins.updated(cluster);
        return next.equals(margins) ? this : new ServiceTimeline(next, dropped, earlier, latest);
    }

    /** Whether the period at this index is brief unseen time between two failures. */
    private static boolean interruptsDowntime(List<Period> periods, int index) {
        return index > 0
                && index < periods.size() - 1
                && periods.get(index).kind == Kind.UNSEEN
                && periods.get(index).length().compareTo(Service.MAX_PAUSE) <= 0
                && periods.get(index - 1).kind == Kind.DOWN
                && periods.get(index + 1).kind == Kind.DOWN;
    }

    /**
     * The recent downtimes that a client could notice, oldest first. A brief pause of the agent does not split one, so that an agent that
     * keeps pausing still pages.
     */
    public List<Period> downtimes() {
        List<Period> periods = counted();
        List<Period> downtimes = new ArrayList<>();
        for (int i = 0; i < periods.size(); i++) {
            Period period = periods.get(i);
            if (period.kind == Kind.DOWN) {
                downtimes.add(
                        interruptsDowntime(periods, i - 1)
                                ? downtimes.remove(downtimes.size() - 1).joining(period)
                                : period);
            }
        }
        return downtimes;
    }

    /** Each recent loss of service, from its first downtime to the end of its last. A cluster's first boot is none. */
    public List<Period> outages() {
        List<Period> outages = new ArrayList<>();
        boolean served = false;
        for (Period period : counted()) {
            if (period.kind == Kind.DOWN && (served || !outages.isEmpty())) {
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

    /** The end of the latest recent period in which the cluster served; null if there is none. */
    public @Nullable Instant servedUntil() {
        Period period = latest;
        for (int i = earlier.size() - 1; period != null && period.kind != Kind.SERVING; i--) {
            period = i < 0 ? null : earlier.get(i);
        }
        return period == null ? null : period.until;
    }

    public Totals totals() {
        return totalsUntil(Instant.MAX);
    }

    /** The totals before a time. An outage counts if its first downtime has ended by then. */
    public Totals totalsUntil(Instant end) {
        return summaryUntil(end).totals();
    }

    private Summary summaryUntil(Instant end) {
        Summary summary = dropped;
        for (Period period : proven()) {
            summary = summary.plus(period, end);
        }
        return summary;
    }

    /**
     * Returns the timeline with one more period. The latest period extends up to it. If it begins earlier, it replaces the serving time
     * since, and joins periods of its own kind.
     */
    public ServiceTimeline with(Period added) {
        if (latest == null) {
            return new ServiceTimeline(margins, dropped, earlier, added);
        }
        if (latest.kind == added.kind && !added.from.isBefore(latest.from)) {
            return new ServiceTimeline(margins, dropped, earlier, latest.joining(added));
        }
        Deque<Period> kept = new ArrayDeque<>(periods());
        Period next = added;
        for (Period last = kept.pollLast(); last != null; last = kept.pollLast()) {
            if (last.kind == next.kind) {
                next = last.joining(next);
            } else if (!isCovered(last, next) && !isGapInOutage(kept.peekLast(), last, next)) {
                Instant from = last.isProvisional() ? next.from : Instants.later(last.until, next.from);
                return closing(kept, last, next.between(from, Instants.later(from, next.until)));
            }
        }
        Instant start = periods().get(0).from;
        return new ServiceTimeline(margins, dropped, List.of(), next.between(start, Instants.later(start, next.until)));
    }

    private static boolean isCovered(Period period, Period added) {
        return period.isProvisional() && !period.from.isBefore(added.from);
    }

    /**
     * Between two failures, a moment without symptoms does not show that clients were served. Nor is a brief time unseen if the later failure
     * is known to have lasted through it, as a failover does.
     */
    private static boolean isGapInOutage(@Nullable Period before, Period gap, Period after) {
        if (before == null || before.kind != Kind.DOWN || after.kind != Kind.DOWN) {
            return false;
        }
        return gap.kind == Kind.SERVING
                ? after.from.isBefore(gap.from.plus(MIN_DOWNTIME))
                : gap.evidence.equals(Service.Reason.CANNOT_SEE.word())
                        && after.from.isBefore(gap.from)
                        && gap.length().compareTo(Service.MAX_PAUSE) <= 0;
    }

    private ServiceTimeline closing(Deque<Period> kept, Period last, Period next) {
        kept.addLast(last.between(last.from, next.from));
        Summary sum = dropped;
        if (kept.size() > MAX_PERIODS) {
            // How a brief period counts depends on the one before it, so they are dropped together.
            List<Period> counted = counted(List.copyOf(kept));
            int count = counted.get(1).length().compareTo(MIN_DOWNTIME) < 0 ? 2 : 1;
            for (Period period : proven(counted, count)) {
                sum = sum.plus(period, Instant.MAX);
            }
            counted.subList(0, count).forEach(period -> kept.removeFirst());
        }
        return new ServiceTimeline(margins, sum, List.copyOf(kept), next);
    }

    /** Returns the timeline in which the first unseen time from this moment on was downtime. */
    ServiceTimeline withDowntimeFrom(Instant from, String evidence) {
        ServiceTimeline rebuilt = new ServiceTimeline(margins, dropped, List.of(), null);
        boolean found = false;
        for (Period period : periods()) {
            if (!found && period.kind == Kind.UNSEEN && period.until.isAfter(from)) {
                found = true;
                rebuilt = period.from.isBefore(from) ? rebuilt.with(period.between(period.from, from)) : rebuilt;
                rebuilt = rebuilt.with(
                        new Period(Kind.DOWN, Instants.later(period.from, from), period.until, evidence, null));
            } else {
                rebuilt = rebuilt.with(period);
            }
        }
        return rebuilt;
    }

    /** Keeps the totals, but no times. */
    ServiceTimeline afterClockJump() {
        return new ServiceTimeline(margins, summaryUntil(Instant.MAX), List.of(), null);
    }
}
