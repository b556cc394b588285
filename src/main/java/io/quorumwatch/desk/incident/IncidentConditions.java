package io.quorumwatch.desk.incident;

import static io.quorumwatch.catalogue.Condition.UNIVERSE_INCIDENT;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.evidence.Truth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The conditions that one incident is made of: those that fire, and those that did. Pure. */
final class IncidentConditions {

    /** So many conditions of subjects are remembered of one incident. */
    static final int MOST = 1000;

    private static final Comparator<IncidentCondition> LOUDEST_FIRST = Comparator.comparing(IncidentCondition::severity)
            .reversed()
            .thenComparing(IncidentCondition::since)
            .thenComparing(IncidentCondition::condition)
            .thenComparing(condition -> String.valueOf(condition.subject()));

    private static final Comparator<Map.Entry<Topic, IncidentCondition>> OVER_LONGEST_FIRST = Comparator.comparing(
                    (Map.Entry<Topic, IncidentCondition> each) ->
                            each.getValue().firing())
            .thenComparing(each -> each.getValue().since());

    private final Map<Topic, IncidentCondition> byTopic = new TreeMap<>();

    /** The incident is one that was open before. */
    void resume(Collection<IncidentCondition> before) {
        before.forEach(each -> byTopic.put(each.topic(), each));
    }

    /** The verdict; where it cannot be seen whether it is still so, what it was when it fired. */
    Verdict asItFired(Verdict verdict) {
        IncidentCondition known = verdict.state() == VerdictState.UNKNOWN ? byTopic.get(verdict.topic()) : null;
        return known == null
                ? verdict
                : new Verdict(
                        verdict.watched(),
                        verdict.concern(),
                        verdict.condition(),
                        verdict.subject(),
                        VerdictState.FIRING,
                        verdict.previous(),
                        verdict.severity(),
                        verdict.at(),
                        known.since(),
                        verdict.condition(),
                        verdict.evidence());
    }

    /**
     * These fire now, and nothing else does. Each keeps its first time and its loudest severity.
     *
     * @param planned which of them are part of declared work; where that is unknown, it is as it was
     */
    void note(WatchPlan plan, List<Verdict> firing, Function<Verdict, Truth> planned) {
        Map<Topic, IncidentCondition> present = new HashMap<>();
        for (Verdict verdict : firing) {
            IncidentCondition known = byTopic.get(verdict.topic());
            boolean louder = known == null || verdict.severity().compareTo(known.severity()) > 0;
            boolean earlier = known == null || verdict.since().isBefore(known.since());
            Truth part = planned.apply(verdict);
            boolean stillPart = part == Truth.UNKNOWN && known != null && known.heldBackBy() == HeldBackBy.PLANNED_WORK;
            present.put(
                    verdict.topic(),
                    new IncidentCondition(
                            verdict.condition(),
                            verdict.subject(),
                            known == null || louder ? verdict.severity() : known.severity(),
                            known == null || earlier ? verdict.since() : known.since(),
                            true,
                            part == Truth.TRUE || stillPart ? HeldBackBy.PLANNED_WORK : null));
        }
        if (present.values().stream().anyMatch(IncidentConditions::speaksForAll)) {
            present.replaceAll((topic, each) -> isSpokenFor(plan, each) ? heldBackByUniverse(each) : each);
        }
        calm();
        byTopic.putAll(present);
        forgetOldest();
    }

    private static boolean speaksForAll(IncidentCondition condition) {
        return condition.condition().equals(UNIVERSE_INCIDENT.key()) && condition.unplanned();
    }

    /** None fires any more. */
    void calm() {
        byTopic.replaceAll((key, each) -> each.calmed());
    }

    /** The incident is over. */
    void forget() {
        byTopic.clear();
    }

    /** The loudest first, then the oldest. */
    List<IncidentCondition> sorted() {
        List<IncidentCondition> sorted = new ArrayList<>(byTopic.values());
        sorted.sort(LOUDEST_FIRST);
        return sorted;
    }

    /** How loud those are that fire; otherwise what is given. */
    Severity severity(Severity whenNoneFires) {
        return loudest(byTopic.values().stream().filter(IncidentCondition::firing), whenNoneFires);
    }

    /** How loud it has been at its loudest; what is given when nothing ever was. */
    Severity worst(Severity whenNoneEverFired) {
        return loudest(byTopic.values().stream(), whenNoneEverFired);
    }

    private static Severity loudest(Stream<IncidentCondition> conditions, Severity otherwise) {
        return conditions
                .map(IncidentCondition::severity)
                .max(Comparator.naturalOrder())
                .orElse(otherwise);
    }

    /** Whether one page for the universe says it all: not of what is worse than that, and not when others have to be told. */
    private static boolean isSpokenFor(WatchPlan plan, IncidentCondition each) {
        ConditionSpec condition = plan.condition(each.condition());
        return each.severity() == Severity.PAGE
                && each.unplanned()
                && condition != null
                && condition != UNIVERSE_INCIDENT
                && condition.audience() == Audience.ON_CALL;
    }

    private static IncidentCondition heldBackByUniverse(IncidentCondition each) {
        return new IncidentCondition(
                each.condition(), each.subject(), each.severity(), each.since(), true, HeldBackBy.UNIVERSE_INCIDENT);
    }

    /** Members come and go during a long incident; what is over longest is forgotten first. */
    private void forgetOldest() {
        while (byTopic.size() > MOST) {
            byTopic.remove(byTopic.entrySet().stream()
                    .min(OVER_LONGEST_FIRST)
                    .map(Map.Entry::getKey)
                    .orElseThrow());
        }
    }
}
