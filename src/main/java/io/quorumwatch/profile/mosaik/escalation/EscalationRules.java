package io.quorumwatch.profile.mosaik.escalation;

import static io.quorumwatch.catalogue.Condition.ESCALATION;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Whether a member's log has said something within the last half hour that must be handed on. */
public final class EscalationRules implements ConcernRule {

    private int committeeSize;
    private final ServerCounts serverCounts = new ServerCounts();
    private final Set<String> followed = new HashSet<>();
    private final Map<String, Suspicion> suspicions = new HashMap<>();

    public EscalationRules(WatchPlan plan) {
        committeeSize = plan.terms().committeeSize();
    }

    @Override
    public void restore(Verdict before, Instant now) {
        Suspicion left = Suspicion.leftIn(before, now);
        if (left != null && before.subject() != null && !left.isOnlyOfServers(committeeSize)) {
            suspicions.put(before.subject(), left);
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        committeeSize = changed.terms().committeeSize();
        followed.retainAll(members);
        suspicions.keySet().retainAll(members);
        // The configuration was wrong, and not the records.
        suspicions.values().removeIf(suspicion -> suspicion.isOnlyOfServers(committeeSize));
    }

    @Override
    public Concern concern() {
        return Concern.ESCALATION;
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        if (event.kind() == EventKind.LOG_LOST) {
            followed.remove(event.member());
            return;
        }
        followed.add(event.member());
        switch (event.kind()) {
            case UNKNOWN_COMMIT, DUPLICATE_CLIENT, WRONG_UNIVERSE -> escalate(event);
            case ROUND_FINALIZED -> serverCounts.add(event, view.plan());
            default -> {}
        }
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        serverCounts.read(view, reading.answeredAt());
    }

    private void escalate(LogEvent event) {
        Suspicion known = suspicions.get(event.member());
        if (known == null || !event.readAt().isBefore(known.until())) {
            suspicions.put(event.member(), new Suspicion(event));
        } else {
            known.add(event);
        }
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        serverCounts.takeMismatches(view.plan(), now).forEach(this::escalate);
        for (MemberView member : view.members()) {
            Suspicion suspicion = suspicions.get(member.name());
            if (suspicion != null && now.isBefore(suspicion.until())) {
                findings.reportTrue(
                        ESCALATION, member.name(), suspicion.firstAt(), () -> suspicion.evidence(committeeSize));
            } else if (followed.contains(member.name())) {
                findings.reportFalse(ESCALATION, member.name(), Map::of);
            } else {
                findings.reportUnknown(ESCALATION, member.name(), UnknownReason.NO_SIGNAL, Map::of);
            }
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instants.earlierAfter(now, Instant.MAX, serverCounts.nextDeadline());
        for (Suspicion suspicion : suspicions.values()) {
            next = Instants.earlierAfter(now, next, suspicion.until());
        }
        return next;
    }
}
