package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.state.member.Serving;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a restart or a reboot would also cause: a member that is merely absent, and the warnings that follow from that. Whatever is
 * not listed here is no routine. Pure.
 */
final class RoutineWork {

    /** Causes that say no more than that a member is away. Any other proven cause, such as a failed image pull, needs a person. */
    private static final Set<String> ABSENCES =
            Set.of(Cause.MEMBER_STOPPED, Cause.MEMBER_FROZEN, Cause.MEMBER_RESTARTED, Cause.PLANNED_WORK);

    private static final Set<String> CONSEQUENCES = Stream.of(
                    Condition.MEMBER_DOWN,
                    Condition.MEMBER_NOT_SERVING,
                    Condition.MEMBER_LAGGING,
                    Condition.SPLIT_BRAIN_RISK,
                    Condition.QUORUM_MARGIN)
            .map(Condition::key)
            .collect(Collectors.toUnmodifiableSet());

    private final Incident content;
    private final RecentAbsences.Notable notable;
    private final ConditionLookup lookup;
    private final Runbook runbook;

    /** {@link #ABSENCES} and those of the profile. */
    private final Set<String> absences;

    /** A rollout takes one member at a time, apart from those with an auxiliary role. */
    private final boolean severalDown;

    /** The members that have been down or starting in this incident. */
    private final Set<String> affected = new HashSet<>();

    /** Those of them that are not back in service. */
    private final Set<String> absent = new HashSet<>();

    /**
     * Classifies an alert.
     *
     * @param content the part of the incident that the alert reports
     */
    RoutineWork(Incident content, Incident incident, ClusterContext context) {
        this.content = content;
        notable = context.absences();
        lookup = context.conditions();
        runbook = runbookOf(lookup);
        absences = absences(runbook);
        long down = incident.conditions().stream()
                .filter(each ->
                        each.condition().equals(Condition.MEMBER_DOWN.key()) && each.firing() && !each.recovering())
                .filter(each -> each.subject() == null || !notable.awaited().contains(each.subject()))
                .filter(each -> !isAuxiliary(each.subject()))
                .count();
        long awaited = notable.awaited().stream()
                .filter(member -> !isAuxiliary(member))
                .count();
        severalDown = down + awaited > 1;
        affected.addAll(notable.awaited());
        affected.addAll(notable.wereAwaited());
        Impact impact = content.impact();
        Map<String, String> failing = impact == null ? Map.of() : impact.members();
        failing.forEach((member, reason) -> {
            if (reason.equals(Serving.Reason.STARTING.word())) {
                affected.add(member);
            }
        });
        incident.conditions().stream()
                .filter(each -> each.subject() != null)
                .filter(each -> each.condition().equals(Condition.MEMBER_DOWN.key())
                        || (hidesAbsences() && countsPatching(each)))
                .forEach(each -> affected.add(each.subject()));
        content.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.RESTARTED)
                .flatMap(fact -> fact.members().stream())
                .filter(member -> incident.conditions().stream()
                        .anyMatch(each -> runbook.has(each.condition(), Behaviour.FOLLOWS_START)
                                && member.equals(each.subject())))
                .forEach(affected::add);
        for (IncidentCondition each : incident.conditions()) {
            String member = each.subject();
            if (member != null && affected.contains(member) && each.heldBackBy() == null) {
                boolean active = each.firing() && !each.recovering() && !countsPatching(each);
                if (active || failing.containsKey(member)) {
                    absent.add(member);
                }
            }
        }
    }

    /** Returns the statements that only people get: who is absent or absent again, what outlasts them, and which of the given ones are routine. */
    Set<String> statements(Set<String> made) {
        Set<String> keys = new HashSet<>();
        if (content.impact() == null || Outages.pages(content)) {
            return keys;
        }
        Set<String> routine = new HashSet<>();
        Set<String> other = new HashSet<>();
        absences.forEach(cause -> routine.add(Statement.CAUSE.key(cause)));
        Set<String> severities = made.stream()
                .filter(key -> Statement.kindOf(key) == Statement.SEVERITY)
                .collect(Collectors.toSet());
        for (IncidentCondition each : content.conditions()) {
            Set<String> about = isRoutine(each) ? routine : other;
            if (absent.isEmpty()
                    && each.unplanned()
                    && !each.recovering()
                    && isRoutine(each)
                    && !countsPatching(each)) {
                keys.add(Statement.LINGERING.key(each.condition()));
            }
            about.addAll(severities);
            about.add(Statement.UNEXPLAINED.key(each.condition()));
            String member = each.subject();
            if (member != null) {
                about.add(Statement.MEMBER.key(member));
                if (each.unplanned() && absent.contains(member)) {
                    keys.add(Statement.MEMBER.key(member));
                }
                if (each.unplanned() && notable.repeaters().contains(member)) {
                    keys.add(Statement.ABSENT_AGAIN.key(member));
                }
            }
        }
        if (content.conditions().stream().allMatch(this::isRoutine)) {
            made.stream()
                    .filter(key -> Statement.kindOf(key) == Statement.ACTION)
                    .forEach(routine::add);
        }
        // A member is known to fail a moment before its condition fires, and a moment after that has ended.
        made.stream().filter(key -> Statement.kindOf(key) == Statement.MEMBER).forEach(routine::add);
        routine.removeAll(other);
        routine.forEach(key -> keys.add(Statement.ROUTINE.key(key)));
        return keys;
    }

    /** Whether a member that is away or starting can cause the condition. */
    static boolean mayFollowFromAbsence(IncidentCondition condition, ConditionLookup lookup) {
        return CONSEQUENCES.contains(condition.condition())
                || runbookOf(lookup).has(condition.condition(), Behaviour.FOLLOWS_START)
                || lookup.mayFollowFromStop(condition);
    }

    /** Returns the causes that say no more than that a member is away. */
    static Set<String> absences(Runbook runbook) {
        Set<String> causes = new HashSet<>(ABSENCES);
        causes.addAll(runbook.keys(Behaviour.ABSENCE));
        return causes;
    }

    private static Runbook runbookOf(ConditionLookup lookup) {
        WatchPlan plan = lookup.plan();
        return Runbook.of(plan == null ? Catalogue.DEFAULT : plan.catalogue());
    }

    private boolean isRoutine(IncidentCondition condition) {
        String member = condition.subject();
        boolean listed = countsPatching(condition) || mayFollowFromAbsence(condition, lookup);
        if (!listed
                || severalDown
                || condition.severity().pages()
                || situationsOf(condition).anyMatch(each -> needsPerson(each, condition))) {
            return false;
        }
        // A symptom of the whole cluster returns with each member of a rollout, so its flapping means nothing.
        return member == null
                ? !affected.isEmpty()
                : affected.contains(member)
                        && (!condition.flapping() || notable.patched().contains(member))
                        && !notable.overdue().contains(member)
                        && facts(IncidentFact.Kind.FATAL_ERROR, member) == 0;
    }

    private boolean isAuxiliary(@Nullable String member) {
        WatchPlan plan = lookup.plan();
        if (plan == null) {
            return false;
        }
        Set<String> roles = Declarations.of(plan.catalogue()).auxiliaryRoles();
        return plan.members().stream().anyMatch(each -> each.name().equals(member) && roles.contains(each.role()));
    }

    private long facts(IncidentFact.Kind kind, String member) {
        return content.facts().stream()
                .filter(fact -> fact.kind() == kind && fact.members().contains(member))
                .count();
    }

    /** Two starts already count as a crash loop. A third one is no patching, even if it was too quick to be an absence. */
    private boolean countsPatching(IncidentCondition condition) {
        String member = condition.subject();
        return condition.condition().equals(Condition.CRASH_LOOP.key())
                && member != null
                && (notable.patched().contains(member) || hidesAbsences())
                && facts(IncidentFact.Kind.RESTARTED, member) <= 2;
    }

    /** With a long interval or a period for {@code member-down}, shorter absences appear in no incident. */
    private boolean hidesAbsences() {
        WatchPlan plan = lookup.plan();
        return plan != null && LongerWaits.hidesAbsences(plan);
    }

    private boolean needsPerson(Situation situation, IncidentCondition condition) {
        return situation.proven()
                && !absences.contains(situation.cause())
                && !situation.cause().equals(condition.condition());
    }

    private Stream<Situation> situationsOf(IncidentCondition condition) {
        return Situation.of(content).stream().filter(each -> each.explains(condition));
    }
}
