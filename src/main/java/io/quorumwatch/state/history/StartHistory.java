package io.quorumwatch.state.history;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.channel.Approval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member's process starts in the last half hour, for the crash loop rule and for diagnosis. Not thread-safe.
 *
 * <p>Each start counts once, whether it is logged, scraped or both, in either order. Log lines within 10 s are one start, and so are a line
 * and a scrape within 15 s. Further apart they are still one unless another start or a refused connection lies between them: a process may
 * log its start long after it first responds. A connection that is accepted between two refusals is a start that failed.
 */
public final class StartHistory {

    public static final Duration WINDOW = Duration.ofMinutes(30);

    private static final Duration SAME_LINES = Duration.ofSeconds(10);
    private static final Duration SAME_START = Duration.ofSeconds(15);

    /** How long a start that was only scraped waits for the log, which may still report an orderly shutdown. */
    private static final Duration LOG_DELAY = Duration.ofSeconds(3);

    /** A supervisor that keeps terminating a member also stops it in order, so only this many restarts can be planned. */
    private static final int PLANNED_ALLOWANCE = 3;

    /** More starts than any patch job needs are a crash loop, even on a host that is still reserved. */
    private static final int REPEATED_ALLOWANCE = 10;

    private static final int CAPACITY = 256;

    private final Deque<Start> restarts = new ArrayDeque<>();
    private final Deque<RefusedPeriod> refusals = new ArrayDeque<>();
    private PlannedStops plannedStops = new PlannedStops();

    /** The latest restart that has left the window. */
    private Instant lastExpired = Instant.MIN;

    /** The earliest evidence of the first known process, and its start if that was observed. It is not a restart. */
    private @Nullable Instant knownSince;

    private @Nullable Start first;
    private @Nullable Instant lastScrapedAt;
    private @Nullable String identity;
    private @Nullable String podUid;

    /** When a connection was accepted after a refusal; null once a scrape has succeeded. */
    private @Nullable Instant acceptedAt;

    /** Whether the next start is the first in a pod that replaces a deleted one. */
    private boolean awaitsNewPod;

    /** The latest approval of its restart, and whether that still excuses a start. */
    private @Nullable Approval approval;

    private boolean awaitsApprovedStart;

    private boolean podEvicted;
    private boolean booting;
    private boolean refusing;
    private boolean logFollowed;
    private boolean logsStarts;

    private static final class Start {
        /** The last successful scrape before the start became known. */
        final @Nullable Instant previousScrape;

        @Nullable
        Instant scrapedAt;

        @Nullable
        Instant loggedAt;

        /** It followed an approval or the deletion of a pod, or its own pod has been deleted since. */
        boolean excused;

        boolean mayBePlanned;
        boolean failed;
        boolean alone;

        Start(@Nullable Instant scrapedAt, @Nullable Instant loggedAt, @Nullable Instant previousScrape) {
            this.scrapedAt = scrapedAt;
            this.loggedAt = loggedAt;
            this.previousScrape = previousScrape;
        }

        /** The logged time, unless the scrape shows that the line is late or its clock is wrong. */
        Instant at() {
            return Objects.requireNonNull(
                    scrapedAt == null || near(loggedAt, scrapedAt, SAME_START) ? loggedAt : scrapedAt);
        }
    }

    private record RefusedPeriod(Instant first, Instant last) {}

    /** Restores the restarts that an earlier agent counted. */
    public void restore(List<Instant> times) {
        for (Instant time : times) {
            Start restored = new Start(time, time, null);
            add(restored);
            restored.mayBePlanned = false;
            knownSince = time;
        }
    }

    /** Takes the cluster's approvals before a scrape of the member. One that was given while it ran excuses its next start, and a host's several. */
    public void expect(List<Approval> approvals, String member, Instant now) {
        Approval held = null;
        for (Approval each : approvals) {
            held = each.member().equals(member) && now.isBefore(each.until()) ? each : held;
        }
        if (held == null) {
            awaitsApprovedStart = false;
        } else if (held.repeated()) {
            approval = held;
            awaitsApprovedStart = count(held.from(), false) < REPEATED_ALLOWANCE;
        } else if (!held.equals(approval)) {
            Instant from = held.from();
            approval = held;
            awaitsApprovedStart = lastScrapedAt != null
                    && (!refusing || refusals.getLast().first().isAfter(from))
                    && restarts.stream().noneMatch(start -> start.at().isAfter(from));
        }
    }

    /** Records a scrape, successful or not. */
    public void accept(MemberReading reading, WatchPlan plan) {
        Instant at = reading.answeredAt();
        ScrapeFailure failure = reading.failure();
        for (MemberConfig member : plan.members()) {
            if (member.pod() != null && member.name().equals(reading.member())) {
                observe(member.pod());
            }
        }
        if (failure == null) {
            if (isReplacement(reading, plan)) {
                beginWith(new Start(at, null, lastScrapedAt));
            } else if (reading.restarted()) {
                scraped(at, false);
            }
            plannedStops.scraped(at, reading.restarted(), needsRepair(reading.signals(), plan));
            responded(at, reading.signals().isFalse(Signal.IN_GROUP));
        } else if (failure.provesProcessGone()) {
            refused(at);
        } else if (failure == ScrapeFailure.CLOSED || failure.provesAnAnswer()) {
            accepted(at);
        }
    }

    /** Records an event of the member's log, and returns whether it reports a start. Joining does only in a log that has no start line. */
    public boolean accept(LogEvent event) {
        EventKind kind = event.kind();
        logFollowed = kind != EventKind.LOG_LOST;
        logsStarts |= kind == EventKind.NODE_UP;
        boolean start = kind == EventKind.NODE_UP || (kind == EventKind.GROUP_JOINED && !logsStarts);
        if (start) {
            logged(event.at());
        } else if (kind == EventKind.SHUTTING_DOWN) {
            plannedStops.add(event.at());
        }
        return start;
    }

    /** Where ids come from a member list, a new one means that the member was removed and added again. Elsewhere each start may have one. */
    private boolean isReplacement(MemberReading reading, WatchPlan plan) {
        String previous = identity;
        identity = reading.identity() == null ? previous : reading.identity();
        return previous != null
                && !previous.equals(identity)
                && plan.catalogue().has("membership-list");
    }

    /** A process that crashes restarts in the same pod. Another pod follows a deletion, unless the kubelet evicted the last one. */
    void observe(Pod pod) {
        if (pod.uid() != null && !pod.uid().equals(podUid)) {
            if (podUid != null && !podEvicted) {
                excuseDeletedPod();
            }
            podUid = pod.uid();
            podEvicted = false;
        }
        podEvicted |= pod.state() == Pod.State.EVICTED;
    }

    /** The new pod may run another revision, so earlier crashes say nothing about it. */
    private void excuseDeletedPod() {
        for (Start start : restarts) {
            start.excused = true;
            start.failed = false;
        }
        acceptedAt = null;
        awaitsNewPod = true;
    }

    private void beginWith(Start replacement) {
        restarts.clear();
        refusals.clear();
        plannedStops = new PlannedStops();
        knownSince = null;
        first = replacement;
    }

    private static boolean needsRepair(Signals signals, WatchPlan plan) {
        for (RestartPolicy.Repair repair : RestartPolicy.of(plan.catalogue()).repairs()) {
            if (repair.signal() != null && signals.get(repair.signal()) > 0) {
                return true;
            }
        }
        return false;
    }

    /** A process that has not joined its group may still have to log its start. */
    void responded(Instant at, boolean outsideGroup) {
        knownSince = Objects.requireNonNullElse(knownSince, at);
        lastScrapedAt = at;
        booting = outsideGroup;
        awaitsNewPod = false;
        refusing = false;
        acceptedAt = null;
    }

    /** The scrape failed on an open connection. A timeout does not count: the network may have dropped a refusal. */
    void accepted(Instant at) {
        acceptedAt = refusing ? at : acceptedAt;
        refusing = false;
    }

    PlannedStops plannedStops() {
        return plannedStops;
    }

    void refused(Instant at) {
        if (acceptedAt != null) {
            knownSince = Objects.requireNonNullElse(knownSince, acceptedAt);
            scraped(acceptedAt, true);
        }
        acceptedAt = null;
        RefusedPeriod current = refusing ? refusals.pollLast() : null;
        refusing = true;
        refusals.addLast(new RefusedPeriod(current == null ? at : current.first(), at));
        refusals.removeIf(period -> !period.last().isAfter(at.minus(WINDOW)));
        if (refusals.size() > CAPACITY) {
            refusals.removeFirst();
        }
    }

    void scraped(Instant at, boolean failed) {
        Start start = matching(at, other -> other.scrapedAt == null);
        if (start == null) {
            start = new Start(at, null, lastScrapedAt);
            add(start);
        }
        start.scrapedAt = at;
        start.failed = failed;
    }

    void logged(Instant at) {
        if (restarts.stream().anyMatch(start -> near(start.loggedAt, at, SAME_LINES))) {
            return;
        }
        Start scraped = matching(at, start -> start.loggedAt == null);
        if (scraped != null) {
            scraped.loggedAt = at;
            return;
        }
        boolean ofFirst = isOfFirstProcess(at);
        knownSince = knownSince == null ? at : Instants.earlier(knownSince, at);
        if (!ofFirst) {
            add(new Start(null, at, lastScrapedAt));
        } else if (first == null) {
            first = new Start(booting ? knownSince : null, at, lastScrapedAt);
        } else if (first.loggedAt == null) {
            first.loggedAt = at;
        }
    }

    private boolean isOfFirstProcess(Instant at) {
        Instant since = knownSince;
        Instant logged = first == null ? null : first.loggedAt;
        if (since == null || since.isAfter(at) || near(since, at, SAME_START) || near(logged, at, SAME_LINES)) {
            return true;
        }
        boolean stillBooting = booting
                && lastScrapedAt != null
                && !lastScrapedAt.plus(SAME_START).isBefore(at);
        return stillBooting && logged == null && nothingBetween(since, at);
    }

    /** The restart among the candidates that evidence at this time belongs to, or null. */
    private @Nullable Start matching(Instant at, Predicate<Start> candidate) {
        Start match = null;
        for (Start start : restarts) {
            if (candidate.test(start) && near(start.at(), at, SAME_START)) {
                return start;
            }
            match = candidate.test(start) && nothingBetween(start.at(), at) ? start : match;
        }
        return match;
    }

    private boolean nothingBetween(Instant one, Instant other) {
        Predicate<@Nullable Instant> between =
                at -> at != null && at.isAfter(Instants.earlier(one, other)) && at.isBefore(Instants.later(one, other));
        return restarts.stream().noneMatch(start -> between.test(start.scrapedAt) || between.test(start.loggedAt))
                && refusals.stream().noneMatch(period -> between.test(period.first()) || between.test(period.last()));
    }

    private static boolean near(@Nullable Instant one, Instant other, Duration within) {
        return one != null && Duration.between(one, other).abs().compareTo(within) <= 0;
    }

    private void add(Start added) {
        restarts.addLast(added);
        Instant oldest =
                Collections.max(restarts, Comparator.comparing(Start::at)).at().minus(WINDOW);
        for (Start start : restarts) {
            lastExpired = start.at().isAfter(oldest) ? lastExpired : Instants.later(lastExpired, start.at());
        }
        restarts.removeIf(start -> !start.at().isAfter(oldest));
        if (restarts.size() > CAPACITY) {
            restarts.removeFirst();
        }
        added.excused = awaitsNewPod || awaitsApprovedStart;
        awaitsApprovedStart = false;
        awaitsNewPod = false;
        added.mayBePlanned = restarts.stream().filter(start -> !start.excused).count() <= PLANNED_ALLOWANCE;
    }

    private Stream<Start> all() {
        // A restart just after monitoring began is scraped as such, while its line looks like that of the first
        // process.
        Stream<Start> distinct = Stream.ofNullable(first)
                .filter(start -> restarts.stream().noneMatch(restart -> near(restart.at(), start.at(), SAME_START)));
        return Stream.concat(distinct, restarts.stream()).sorted(Comparator.comparing(Start::at));
    }

    /** Every observed start, oldest first. It includes planned ones and that of the first process. */
    public List<Instant> times() {
        return first == null && restarts.isEmpty()
                ? List.of()
                : all().map(Start::at).toList();
    }

    /** The last successful scrape before the first start after this time; null if there is no such start or scrape. */
    public @Nullable Instant lastScrapeBeforeStart(Instant after) {
        return all().filter(start -> start.at().isAfter(after))
                .findFirst()
                .map(start -> start.previousScrape)
                .orElse(null);
    }

    /** The restarts within the window that followed no {@linkplain PlannedStops planned stop}, since a pod was last deleted. Oldest first. */
    public List<Instant> unplanned(Instant now) {
        if (restarts.isEmpty()) {
            return List.of();
        }
        List<Instant> unplanned = new ArrayList<>();
        Instant previous = lastExpired;
        for (Start start :
                restarts.stream().sorted(Comparator.comparing(Start::at)).toList()) {
            Instant at = start.at();
            boolean awaitsLog = logFollowed && start.loggedAt == null && now.isBefore(at.plus(LOG_DELAY));
            boolean orderly = plannedStops.anyBetween(previous, at);
            // Crashes do not use up the first orderly stop, which is usually their repair.
            boolean planned = start.mayBePlanned
                    ? awaitsLog || orderly
                    : orderly && !plannedStops.anyBetween(at.minus(WINDOW), previous);
            if (at.isAfter(now.minus(WINDOW)) && (start.failed || !(planned || start.excused))) {
                unplanned.add(at);
            }
            previous = at;
        }
        return unplanned;
    }

    /** How many restarts within the window ended before a scrape succeeded. */
    public long failed(Instant now) {
        return restarts.stream()
                .filter(start -> start.failed && start.at().isAfter(now.minus(WINDOW)))
                .count();
    }

    /** Records that the restart which was scraped at this time overlapped with no peer's. */
    public void restartedAlone(Instant scrapedAt) {
        restarts.forEach(start -> start.alone |= scrapedAt.equals(start.scrapedAt));
    }

    /** The restarts after this time: all, including planned ones, or only those of {@link #restartedAlone}. */
    public long count(Instant after, boolean onlyAlone) {
        return restarts.stream()
                .filter(start -> start.at().isAfter(after) && (start.alone || !onlyAlone))
                .count();
    }

    public boolean isLogFollowed() {
        return logFollowed;
    }

    /** When the next restart leaves either window or stops waiting for the log; {@link Instant#MAX} for never. */
    public Instant nextExpiry(Instant now, Duration shorterWindow) {
        Instant next = Instant.MAX;
        for (Start start : restarts) {
            for (Duration window : List.of(LOG_DELAY, shorterWindow, WINDOW)) {
                next = Instants.earlierAfter(now, next, start.at().plus(window));
            }
        }
        return next;
    }
}
