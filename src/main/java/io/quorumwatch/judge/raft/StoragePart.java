package io.quorumwatch.judge.raft;

import static io.quorumwatch.catalogue.Condition.BACKEND_COMMIT_SLOW;
import static io.quorumwatch.catalogue.Condition.DATABASE_FULL;
import static io.quorumwatch.catalogue.Condition.DATABASE_QUOTA_LOW;
import static io.quorumwatch.catalogue.Condition.FSYNC_SLOW;
import static io.quorumwatch.catalogue.Condition.PEER_ROUND_TRIP_SLOW;
import static io.quorumwatch.catalogue.Condition.PROPOSALS_FAILING;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.EventWindow;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a Raft log stands on, where members export it: disk, network, quota, proposals that fail (facts/field.md 5.1). */
final class StoragePart implements RaftRules.Part {

    private static final Duration RATE_WINDOW = Duration.ofMinutes(1);
    private static final String WRITES_WHEN_FULL = "writes_when_full";

    private WatchPlan plan;
    private final Map<String, EventWindow> failedProposals = new HashMap<>();

    private final FullDatabases fullDatabases = new FullDatabases();

    StoragePart(WatchPlan plan) {
        this.plan = plan;
    }

    @Override
    public void resume(Verdict before, Instant now) {
        double writes = before.number(WRITES_WHEN_FULL);
        if (DATABASE_FULL.isOf(before) && before.subject() != null && !Double.isNaN(writes)) {
            fullDatabases.resume(before.subject(), writes);
        }
    }

    @Override
    public void change(WatchPlan changed, Set<String> members) {
        plan = changed;
        failedProposals.keySet().retainAll(members);
        fullDatabases.retain(members);
    }

    @Override
    public void read(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.seen()) {
            fullDatabases.read(member, reading, plan.limit(Limit.RAFT_READINGS));
        }
        MemberReading before = member.pageBefore();
        if (!reading.seen() || before == null || reading.restarted()) {
            return;
        }
        double failed = reading.signals().get(Signal.PROPOSALS_FAILED)
                - before.signals().get(Signal.PROPOSALS_FAILED);
        if (failed > 0) {
            failedProposals
                    .computeIfAbsent(member.name(), name -> new EventWindow(RATE_WINDOW))
                    .add(reading.answeredAt(), failed);
        }
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.committee()) {
            above(now, member, FSYNC_SLOW, Limit.FSYNC_SECONDS, signal(member, Signal.FSYNC_P99), findings);
            above(
                    now,
                    member,
                    BACKEND_COMMIT_SLOW,
                    Limit.BACKEND_COMMIT_SECONDS,
                    signal(member, Signal.BACKEND_COMMIT_P99),
                    findings);
            above(
                    now,
                    member,
                    PEER_ROUND_TRIP_SLOW,
                    Limit.PEER_ROUND_TRIP_SECONDS,
                    signal(member, Signal.PEER_ROUND_TRIP_P99),
                    findings);
            above(now, member, DATABASE_QUOTA_LOW, Limit.DATABASE_SHARE, databaseShare(member), findings);
            full(now, member, findings);
            above(now, member, PROPOSALS_FAILING, Limit.PROPOSALS_FAILED_RATE, failedPerSecond(now, member), findings);
        }
    }

    private void full(Instant now, MemberView member, Findings findings) {
        double share = databaseShare(member);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("value", share)
                .number("limit", FullDatabases.FULL)
                .number("writes_taken", fullDatabases.writesSinceFull(member.name()))
                .number(WRITES_WHEN_FULL, fullDatabases.writesWhenFull(member.name()))
                .get();
        UnknownReason why = unknown(now, member, share);
        if (why != null) {
            findings.reportUnknown(DATABASE_FULL, member.name(), why, evidence);
        } else if (fullDatabases.refuses(member.name(), plan.limit(Limit.RAFT_READINGS))) {
            findings.reportTrue(DATABASE_FULL, member.name(), now, evidence);
        } else {
            findings.reportFalse(DATABASE_FULL, member.name(), evidence);
        }
    }

    private static double databaseShare(MemberView member) {
        return signal(member, Signal.DATABASE_BYTES) / signal(member, Signal.DATABASE_QUOTA_BYTES);
    }

    private double failedPerSecond(Instant now, MemberView member) {
        if (!member.signals().has(Signal.PROPOSALS_FAILED)) {
            return Double.NaN;
        }
        EventWindow window = failedProposals.get(member.name());
        return window == null ? 0 : window.count(now) / RATE_WINDOW.toSeconds();
    }

    private static double signal(MemberView member, Signal signal) {
        return member.signals().get(signal);
    }

    private void above(
            Instant now, MemberView member, Condition condition, Limit limit, double value, Findings findings) {
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("value", value)
                .number("limit", plan.limit(limit))
                .get();
        UnknownReason why = unknown(now, member, value);
        if (why != null) {
            findings.reportUnknown(condition, member.name(), why, evidence);
        } else if (value > plan.limit(limit)) {
            findings.reportTrue(condition, member.name(), now, evidence);
        } else {
            findings.reportFalse(condition, member.name(), evidence);
        }
    }

    /** Why nothing can be said of what the member's page shows; null when it can. */
    private static @Nullable UnknownReason unknown(Instant now, MemberView member, double value) {
        if (!member.seen(now)) {
            return member.whyUnseen();
        }
        if (!Double.isNaN(value)) {
            return null;
        }
        return isFirstOfItsProcess(member) ? UnknownReason.NEEDS_TIME : UnknownReason.NO_SIGNAL;
    }

    /** Percentiles are those of the time between two pages, so the first page of a process never has them. */
    private static boolean isFirstOfItsProcess(MemberView member) {
        MemberReading page = member.page();
        return member.pageBefore() == null || (page != null && page.restarted());
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (EventWindow window : failedProposals.values()) {
            Instant leaving = window.nextLeaving(now);
            next = Instants.earlier(next, leaving);
        }
        return next;
    }
}
