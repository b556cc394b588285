package io.quorumwatch.incident;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Serving;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Derives an incident's {@link Impact}. Health follows an outage only after a pending period, so it never proves service alone. */
final class ImpactRule {

    private ImpactRule() {}

    /** Whether the state can say anything: after a start or a pause of the agent, no member has a current scrape. */
    static boolean isObservable(ClusterState state, Instant now) {
        Instant oldest = now.minus(state.plan().cluster().readingsLast());
        return state.members().stream()
                .map(ObservedMember::latest)
                .anyMatch(latest -> latest != null && latest.answeredAt().isAfter(oldest));
    }

    static Impact of(ClusterState state, Readiness readiness, Instant now) {
        Map<String, String> members = new HashMap<>();
        for (ObservedMember member : state.members()) {
            Serving serving = state.serving(member.name(), now);
            if (!serving.serves() && serving.reason() != Serving.Reason.LEARNER && member.latest() != null) {
                members.put(member.name(), serving.label());
            }
        }
        return new Impact(readiness.ready() ? whileReady(state, now) : duringOutage(state.plan(), readiness), members);
    }

    private static Impact.Service duringOutage(WatchPlan plan, Readiness readiness) {
        List<String> outages = readiness.reasons().values().stream()
                .filter(reason -> plan.condition(reason) != null && !reason.equals(Condition.WATCHER_BLIND.key()))
                .toList();
        if (outages.isEmpty()) {
            return Impact.Service.UNKNOWN;
        }
        Runbook runbook = Runbook.of(plan.catalogue());
        return outages.stream().allMatch(runbook::isDataAtRisk)
                ? Impact.Service.DATA_AT_RISK
                : Impact.Service.NOT_SERVING;
    }

    private static Impact.Service whileReady(ClusterState state, Instant now) {
        WatchPlan plan = state.plan();
        List<String> serving = state.members().stream()
                .map(ObservedMember::name)
                .filter(name -> state.serving(name, now).serves())
                .toList();
        boolean led = plan.timing(Condition.LEADER_ABSENT) == null
                || state.leaders(now).stream().anyMatch(serving::contains);
        boolean quorate = !plan.needsQuorum()
                || state.majorityCommits(now)
                || serving.stream()
                                .filter(state.membership().voters()::contains)
                                .count()
                        >= state.membership().majority();
        return !serving.isEmpty() && led && quorate ? Impact.Service.SERVING : Impact.Service.UNKNOWN;
    }
}
