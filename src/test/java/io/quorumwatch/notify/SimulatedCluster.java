package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.Instants;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster whose faults are set by a test, with the real incident lifecycle on top of modelled verdicts. */
final class SimulatedCluster {

    /** Why the cluster is not ready. */
    enum Outage {
        NONE,
        /** {@code quorum-lost} pages after its pending period. */
        QUORUM_LOST,
        /** The input of {@code quorum-lost} has disappeared. */
        INPUT_MISSING,
        /** Only a warning fires. */
        LEADER_ABSENT,
        /** A member's own condition pages, and every request fails with it. */
        MEMBER_FAILS_ALL,
        /** Health proves the outage, and no condition fires. */
        UNEXPLAINED,
        /** The agent cannot tell, and no condition fires. */
        STALE
    }

    private static final int PENDING_SECONDS = 15;

    final String name;
    Outage outage = Outage.NONE;
    boolean warning;
    boolean breach;
    boolean window;

    /** The window of a reserved restart. */
    @Nullable
    Maintenance reserved;

    /** Whether each of these conditions of a member fires. */
    final Map<Topic, Boolean> memberFaults = new TreeMap<>();

    /** Whether each of these conditions pages while the cluster serves. */
    final Map<Condition, Boolean> pages = new TreeMap<>();

    IncidentLifecycle lifecycle;

    private final Map<Topic, Instant> trueSince = new HashMap<>();

    private final WatchPlan plan;
    private final ErrorBarrier barrier;
    private int quorumLostSeconds;

    SimulatedCluster(WatchPlan plan) {
        this(plan, ErrorBarrier.NONE);
    }

    SimulatedCluster(WatchPlan plan, ErrorBarrier barrier) {
        this.plan = plan;
        this.barrier = barrier;
        name = plan.watched();
        lifecycle = new IncidentLifecycle(plan, barrier);
    }

    void restart(Instant stoppedAt, Instant now) {
        ClusterMemory memory = lifecycle.snapshot(stoppedAt);
        lifecycle = new IncidentLifecycle(plan, barrier);
        lifecycle.restore(memory, now);
    }

    /** Evaluates one second, and returns the incident if it changed. */
    @Nullable
    Incident evaluate(Instant now) {
        quorumLostSeconds = outage == Outage.QUORUM_LOST ? quorumLostSeconds + 1 : 0;
        VerdictState quorum = switch (outage) {
            case QUORUM_LOST -> quorumLostSeconds > PENDING_SECONDS ? VerdictState.FIRING : VerdictState.PENDING;
            case INPUT_MISSING -> VerdictState.UNKNOWN;
            default -> VerdictState.OK;
        };
        report(Condition.QUORUM_LOST, quorum, Severity.PAGE, now);
        report(Condition.LEADER_ABSENT, state(outage == Outage.LEADER_ABSENT), Severity.WARNING, now);
        report(Condition.QUORUM_MARGIN, state(warning), Severity.WARNING, now);
        report(Condition.ESCALATION, state(breach), Severity.PAGE, now);
        memberFaults.forEach((topic, firing) ->
                report(Condition.ofKey(topic.condition()), topic.subject(), state(firing), Severity.WARNING, now));
        pages.forEach((condition, firing) ->
                report(condition, condition == Condition.CRASH_LOOP ? "m1" : null, state(firing), Severity.PAGE, now));
        report(Condition.MEMBER_UNREADY, "m0", state(outage == Outage.MEMBER_FAILS_ALL), Severity.PAGE, now);
        lifecycle.accept(
                switch (outage) {
                    case NONE -> Readiness.READY;
                    case STALE, INPUT_MISSING -> Readiness.notReady(name + "/service", "stale");
                    default -> Readiness.notReady(name + "/service", "no-leader");
                });
        lifecycle.useWindows(
                window
                        ? List.of(new Maintenance(Set.of(name), Set.of(), null, now.plusSeconds(3600), true, null))
                        : Stream.ofNullable(reserved).toList());
        return lifecycle.isUrgent() || lifecycle.isDue(now) ? lifecycle.evaluate(now) : null;
    }

    private static VerdictState state(boolean firing) {
        return firing ? VerdictState.FIRING : VerdictState.OK;
    }

    private void report(Condition condition, VerdictState state, Severity severity, Instant now) {
        report(condition, null, state, severity, now);
    }

    private void report(
            Condition condition, @Nullable String member, VerdictState state, Severity severity, Instant now) {
        String reason = state == VerdictState.UNKNOWN ? UnknownReason.NO_SIGNAL.word() : condition.key();
        Topic topic = new Topic(condition.key(), member);
        trueSince.compute(topic, (same, since) -> Instants.since(since, state != VerdictState.OK, now));
        lifecycle.accept(new Verdict(
                name,
                condition.concern(),
                condition.key(),
                member,
                state,
                state,
                severity,
                now,
                trueSince.getOrDefault(topic, now),
                reason,
                Map.of()));
    }
}
