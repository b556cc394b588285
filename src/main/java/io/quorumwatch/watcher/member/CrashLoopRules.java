package io.quorumwatch.watcher.member;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.StartHistory;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Whether a member keeps restarting, by its scrapes or its log. */
final class CrashLoopRules {

    private static final Duration WARNING_WINDOW = Duration.ofMinutes(10);

    /** A scrape with any of these reveals a restart. */
    private static final List<Signal> REVEAL_RESTARTS = List.of(
            Signal.START_TIME,
            Signal.PROCESS_ACTIVITY,
            Signal.GROUP_ACTIVITY,
            Signal.ROUNDS_FINALIZED,
            Signal.PARTIALS_SUBMITTED);

    private final Map<String, StartHistory> histories = new HashMap<>();
    private final Set<String> revealRestarts = new HashSet<>();

    void retain(Set<String> members) {
        histories.keySet().retainAll(members);
        revealRestarts.retainAll(members);
    }

    void restore(Verdict before, Instant now) {
        if (Condition.CRASH_LOOP.isOf(before) && before.subject() != null) {
            history(before.subject()).restore(before.timesUntil(now));
        }
    }

    void accept(MemberReading reading, WatchPlan plan) {
        history(reading.member()).accept(reading, plan);
        if (!revealRestarts.contains(reading.member())
                && REVEAL_RESTARTS.stream().anyMatch(reading.signals()::has)) {
            revealRestarts.add(reading.member());
        }
    }

    void accept(LogEvent event) {
        var unused = history(event.member()).accept(event);
    }

    private StartHistory history(String member) {
        return histories.computeIfAbsent(member, name -> new StartHistory());
    }

    void assess(Instant now, WatchPlan plan, MemberView member, Findings findings) {
        StartHistory history = history(member.name());
        List<Instant> restarts = history.unplanned(now);
        long recent =
                restarts.stream().filter(now.minus(WARNING_WINDOW)::isBefore).count();
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("starts_in_10_minutes", (double) recent)
                .number("starts_in_30_minutes", restarts.size())
                .with("failed_starts", history.failed(now) == 0 ? null : history.failed(now))
                .with("role", member.role())
                .times(restarts)
                .get();
        boolean critical = restarts.size() >= plan.limit(Limit.STARTS_PAGE);
        if (!restarts.isEmpty() && (critical || recent >= plan.limit(Limit.STARTS_WARNING))) {
            Severity severity = critical ? Severity.CRITICAL : Severity.WARNING;
            findings.reportTrue(
                    Condition.CRASH_LOOP, member.name(), restarts.get(restarts.size() - 1), severity, evidence);
        } else if (revealRestarts.contains(member.name()) || history.isLogFollowed()) {
            findings.reportFalse(Condition.CRASH_LOOP, member.name(), evidence);
        } else {
            findings.reportUnknown(Condition.CRASH_LOOP, member.name(), whyUnknown(member), evidence);
        }
    }

    private static UnknownReason whyUnknown(MemberView member) {
        if (member.hasPage() && member.page() == null) {
            return member.whyUnseen();
        }
        return member.signals().isFalse(Signal.IN_GROUP) ? UnknownReason.BOOTING : UnknownReason.NO_SIGNAL;
    }

    Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (StartHistory history : histories.values()) {
            next = Instants.earlier(next, history.nextExpiry(now, WARNING_WINDOW));
        }
        return next;
    }
}
