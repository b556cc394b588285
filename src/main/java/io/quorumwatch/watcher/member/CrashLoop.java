package io.quorumwatch.watcher.member;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.history.StartHistory;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * True for a member that started {@link Limit#STARTS_WARNING} times in 10 minutes or {@link Limit#STARTS_PAGE} times in 30, by its scrapes or
 * its log. A rolling restart does not count: one in which all members of a role restart, one at a time.
 *
 * <p>One follower or learner that the cluster serves without is no more urgent than a stopped one, so its loop only warns by default.
 *
 * <p>It pages at the third start in 30 minutes if the restarts interrupt service, if a voter keeps restarting too, or if
 * {@code crash-loop-starts-page} is set. It also pages while no other voter responds to the agent.
 */
final class CrashLoop implements MemberRule {

    private static final Duration WARNING_WINDOW = Duration.ofMinutes(10);

    /** A loop has ended once its member has run for this long, and for {@link #QUIET_INTERVALS} of its usual intervals. */
    private static final Duration MIN_QUIET = Duration.ofMinutes(2);

    private static final int QUIET_INTERVALS = 3;

    /** A fault that follows the leader or the load also stops members in turn, so only this many rolling restarts are excused. */
    private static final int MAX_PASSES = 5;

    /** A scrape with any of these reveals a restart. */
    private static final List<Signal> REVEAL_RESTARTS = List.of(
            Signal.START_TIME,
            Signal.UNREADY,
            Signal.PROCESS_ACTIVITY,
            Signal.GROUP_ACTIVITY,
            Signal.ROUNDS_FINALIZED,
            Signal.PARTIALS_SUBMITTED);

    private final Map<String, StartHistory> histories = new HashMap<>();
    private final Map<String, CrashImpact> impacts = new HashMap<>();
    private final Map<String, Instant> quietTimes = new HashMap<>();
    private final Set<String> revealRestarts = new HashSet<>();

    /** The members whose present loop has paged for a lasting reason, here or under an earlier agent. */
    private final Set<String> paged = new HashSet<>();

    /** The members whose loop pages until a peer responds again. That doubt passes, and so is not kept in {@link #paged}. */
    private final Set<String> unwitnessed = new HashSet<>();

    /** The members whose port has been closed at the same time as a peer's, since they last restarted. */
    private final Set<String> overlapped = new HashSet<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        WatchPlan plan = view.plan();
        StartHistory history = history(member.name());
        Count count = count(now, view, member);
        List<Instant> restarts = count.restarts();
        quietTimes.put(member.name(), count.quietAt());
        updatePage(now, view, member, count);
        boolean onlyUnwitnessed = unwitnessed.contains(member.name()) && !paged.contains(member.name());
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("starts_in_10_minutes", (double) count.recent())
                .number("starts_in_30_minutes", restarts.size())
                .with("failed_starts", history.failed(now) == 0 ? null : history.failed(now))
                .with("role", member.role())
                .with("says", member.page() == null ? null : member.page().complaint())
                .times(restarts)
                .with(Figures.STANDS_UNTIL, trueUntil(restarts, count.quietAt(), plan))
                .with(Figures.NO_PEER_RESPONDS, onlyUnwitnessed ? true : null)
                .get();
        if (count.loops()) {
            Severity severity = paged.contains(member.name()) || onlyUnwitnessed ? Severity.CRITICAL : Severity.WARNING;
            findings.reportTrue(
                    Condition.CRASH_LOOP, member.name(), restarts.get(restarts.size() - 1), severity, evidence);
        } else if (revealRestarts.contains(member.name()) || history.isLogFollowed()) {
            findings.reportFalse(Condition.CRASH_LOOP, member.name(), evidence);
        } else {
            findings.reportUnknown(Condition.CRASH_LOOP, member.name(), whyUnknown(member), evidence);
        }
    }

    /**
     * What counts of a member's restarts.
     *
     * @param recent how many of them are within the {@link #WARNING_WINDOW}
     * @param frequent whether they are enough to page
     */
    private record Count(List<Instant> restarts, int recent, Instant quietAt, boolean frequent, boolean loops) {}

    private Count count(Instant now, ClusterView view, MemberView member) {
        List<Instant> crashes = crashes(now, view, member);
        List<Instant> restarts = impact(member.name()).withoutRepair(crashes, view.state(), now);
        Instant quietAt = quietAt(crashes);
        int recent =
                beyondPasses(restarts, now.minus(WARNING_WINDOW), view, member).size();
        boolean frequent = restarts.size() >= view.plan().limit(Limit.STARTS_PAGE);
        boolean ended = member.observed().up() && !now.isBefore(quietAt);
        boolean loops = !restarts.isEmpty()
                && !ended
                && (frequent || recent >= view.plan().limit(Limit.STARTS_WARNING));
        return new Count(restarts, recent, quietAt, frequent, loops);
    }

    private void updatePage(Instant now, ClusterView view, MemberView member, Count count) {
        String name = member.name();
        if (!count.loops()) {
            paged.remove(name);
            unwitnessed.remove(name);
            return;
        }
        if (count.frequent() && isUrgent(now, view, member, count.restarts().get(0))) {
            paged.add(name);
        }
        if (count.frequent() && impact(name).lacksRespondingPeer(view.state(), now)) {
            unwitnessed.add(name);
        } else if (impact(name).hasRespondingPeer(view.state())) {
            unwitnessed.remove(name);
        }
    }

    private List<Instant> crashes(Instant now, ClusterView view, MemberView member) {
        return beyondPasses(history(member.name()).unplanned(now), now.minus(StartHistory.WINDOW), view, member);
    }

    private boolean isUrgent(Instant now, ClusterView view, MemberView member, Instant firstRestart) {
        String limit = Limit.STARTS_PAGE.key();
        return view.plan().cluster().thresholds().containsKey(limit)
                || view.plan().catalogue().thresholds().containsKey(limit)
                || !impact(member.name()).isSpareFollower(view.state(), firstRestart, now)
                || view.committee().stream()
                        .filter(peer -> !peer.name().equals(member.name()))
                        .anyMatch(peer -> crashes(now, view, peer).stream().anyMatch(firstRestart::isBefore)
                                && count(now, view, peer).loops());
    }

    /** The latest of the given restarts after a time: as many as rolling restarts do not explain. */
    private List<Instant> beyondPasses(List<Instant> restarts, Instant after, ClusterView view, MemberView member) {
        List<Instant> within = restarts.stream().filter(after::isBefore).toList();
        if (within.isEmpty()) {
            return within;
        }
        StartHistory own = history(member.name());
        long passes = peers(view, member.name(), member.role())
                .mapToLong(peer -> history(peer.name()).count(after, true))
                .min()
                .orElse(0);
        long beyond = own.count(after, false) - Math.min(MAX_PASSES, Math.min(passes, own.count(after, true)));
        return within.subList((int) Math.max(0, within.size() - beyond), within.size());
    }

    /** The latest time at which the condition is true if no further start follows; null if there are too few starts. */
    private static @Nullable Instant trueUntil(List<Instant> restarts, Instant quietAt, WatchPlan plan) {
        if (restarts.isEmpty() || restarts.size() < plan.limit(Limit.STARTS_WARNING)) {
            return null;
        }
        Duration window = restarts.size() >= plan.limit(Limit.STARTS_PAGE) ? StartHistory.WINDOW : WARNING_WINDOW;
        return Instants.earlier(restarts.get(restarts.size() - 1).plus(window), quietAt);
    }

    /** When the loop counts as ended. Its starts are kept, so a further one makes the condition true again at once. */
    private static Instant quietAt(List<Instant> restarts) {
        if (restarts.size() < 2) {
            return Instant.MAX;
        }
        List<Duration> intervals = IntStream.range(1, restarts.size())
                .mapToObj(index -> Duration.between(restarts.get(index - 1), restarts.get(index)))
                .sorted()
                .toList();
        Duration usual = intervals.get(intervals.size() / 2).multipliedBy(QUIET_INTERVALS);
        return restarts.get(restarts.size() - 1).plus(usual.compareTo(MIN_QUIET) > 0 ? usual : MIN_QUIET);
    }

    private static UnknownReason whyUnknown(MemberView member) {
        if (member.hasPage() && member.page() == null) {
            return member.whyUnseen();
        }
        return member.claim().isOutsideGroup() ? UnknownReason.BOOTING : UnknownReason.NO_SIGNAL;
    }

    private StartHistory history(String member) {
        return histories.computeIfAbsent(member, name -> new StartHistory());
    }

    private CrashImpact impact(String member) {
        return impacts.computeIfAbsent(member, CrashImpact::new);
    }

    private static Stream<MemberView> peers(ClusterView view, String name, String role) {
        return view.members().stream()
                .filter(peer -> peer.role().equals(role) && !peer.name().equals(name));
    }

    @Override
    public boolean covers(MemberView member) {
        return true;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        history(reading.member()).expect(view.state().approvals(), reading.member(), reading.answeredAt());
        history(reading.member()).accept(reading, view.plan());
        impact(reading.member()).accept(reading);
        if (reading.provesProcessGone()) {
            peers(view, reading.member(), reading.role())
                    .filter(peer -> isStoppedToo(peer.observed(), reading, view.plan()))
                    .forEach(peer -> overlapped.addAll(List.of(peer.name(), reading.member())));
        } else if (reading.restarted() && !overlapped.remove(reading.member())) {
            // A supervisor can restart all members between two scrapes.
            double started = reading.signals().get(Signal.START_TIME);
            if (peers(view, reading.member(), reading.role())
                    .noneMatch(peer -> Math.abs(peer.signals().get(Signal.START_TIME) - started) < 1)) {
                history(reading.member()).restartedAlone(reading.answeredAt());
            }
        }
        if (!revealRestarts.contains(reading.member())
                && (reading.restarted() || REVEAL_RESTARTS.stream().anyMatch(reading.signals()::has))) {
            revealRestarts.add(reading.member());
        }
    }

    /** At a long interval, a peer that refused in the previous round may have been back for most of it. */
    private static boolean isStoppedToo(ObservedMember peer, MemberReading refusal, WatchPlan plan) {
        MemberReading latest = peer.latest();
        return latest != null
                && peer.stopped()
                && (!plan.cadence().isSlow()
                        || latest.askedAt().isAfter(refusal.askedAt().minus(Cadence.JITTER)));
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        var unused = history(event.member()).accept(event);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        overlapped.retainAll(members);
        histories.keySet().retainAll(members);
        impacts.keySet().retainAll(members);
        paged.retainAll(members);
        unwitnessed.retainAll(members);
        quietTimes.keySet().retainAll(members);
        revealRestarts.retainAll(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (Condition.CRASH_LOOP.isOf(before) && before.subject() != null) {
            history(before.subject()).restore(before.timesUntil(now));
            if (before.severity().pages()) {
                (before.evidence().containsKey(Figures.NO_PEER_RESPONDS) ? unwitnessed : paged).add(before.subject());
            }
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = quietTimes.values().stream().filter(now::isBefore).reduce(Instant.MAX, Instants::earlier);
        for (StartHistory history : histories.values()) {
            next = Instants.earlier(next, history.nextExpiry(now, WARNING_WINDOW));
        }
        return next;
    }
}
