package io.quorumwatch.incident;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the warnings that follow from one member's absence out of the incident while {@code member-down} is pending, and while that member
 * catches up afterwards. A second absence or an outage ends the wait. Not thread-safe.
 */
final class AbsenceWait {

    /** Receivers would wait this long for what lingers after an absence, had {@code member-down} fired. */
    private static final Duration CATCH_UP = ReceiverConfig.DEFAULT_ABSENCE_GRACE;

    /** When {@code member-down} was first and last pending. A return for less than {@link #CATCH_UP} does not begin a new one. */
    private record Absence(Instant from, Instant until) {}

    private final Map<String, Absence> absences = new HashMap<>();
    private List<Topic> held = List.of();

    /** Whether time alone can change the result. */
    boolean isDue() {
        return !absences.isEmpty() || !held.isEmpty();
    }

    /**
     * Returns the verdicts that do not wait.
     *
     * @param reported whether a verdict is in the incident already, which is never taken back
     */
    List<Verdict> apply(
            CaseFile file, List<Verdict> firing, Predicate<Verdict> reported, Readiness readiness, Instant now) {
        absences.values()
                .removeIf(each ->
                        each.until().isAfter(now) || each.until().plus(CATCH_UP).isBefore(now));
        if (LongerWaits.forAbsence(file.plan()).isZero()) {
            held = List.of();
            return firing;
        }
        ClusterState state = file.state();
        List<String> pending = state.members().stream()
                .map(ObservedMember::name)
                .filter(member -> isPending(file, member))
                .toList();
        pending.forEach(member ->
                absences.compute(member, (same, known) -> new Absence(known == null ? now : known.from(), now)));
        List<Verdict> released = releasedByOutage(file, pending, firing, reported);
        boolean tolerated = pending.size() <= 1
                && released.isEmpty()
                && firing.stream().noneMatch(each -> Condition.MEMBER_DOWN.isOf(each) && !each.recovering())
                && (readiness.ready() || !state.timeline().isDown());
        held = firing.stream()
                .filter(each -> tolerated && !reported.test(each) && waits(each, state, now))
                .map(Verdict::topic)
                .toList();
        return Stream.concat(firing.stream().filter(each -> !held.contains(each.topic())), released.stream())
                .toList();
    }

    /** An absence that was part of an outage stays in its incident, which would otherwise resolve with that member still down. */
    private static List<Verdict> releasedByOutage(
            CaseFile file, List<String> pending, List<Verdict> firing, Predicate<Verdict> reported) {
        boolean outage = file.state().timeline().isDown()
                && firing.stream()
                        .anyMatch(each -> each.severity().pages() && !each.recovering() && reported.test(each));
        return pending.stream()
                .flatMap(member -> Stream.ofNullable(file.verdicts().of(Condition.MEMBER_DOWN, member)))
                .filter(down -> outage || reported.test(down))
                .map(AbsenceWait::asWarning)
                .toList();
    }

    private static Verdict asWarning(Verdict pending) {
        return new Verdict(
                pending.watched(),
                pending.concern(),
                pending.condition(),
                pending.subject(),
                VerdictState.FIRING,
                VerdictState.PENDING,
                Severity.WARNING,
                pending.at(),
                pending.since(),
                pending.reason(),
                pending.evidence());
    }

    private static boolean isPending(CaseFile file, String member) {
        Verdict down = file.verdicts().of(Condition.MEMBER_DOWN, member);
        return down != null && down.state() == VerdictState.PENDING;
    }

    private boolean waits(Verdict verdict, ClusterState state, Instant now) {
        WatchPlan plan = state.plan();
        if (verdict.severity().pages() || !LongerWaits.warningMayWait(plan, verdict.condition())) {
            return false;
        }
        if (verdict.recovering() && held.contains(verdict.topic())) {
            return true;
        }
        return state.members().stream()
                .filter(member -> verdict.subject() == null || member.name().equals(verdict.subject()))
                .anyMatch(member -> isAwaited(member, state, now));
    }

    private boolean isAwaited(ObservedMember member, ClusterState state, Instant now) {
        Absence absence = absences.get(member.name());
        if (absence != null) {
            return now.isBefore(
                    absence.from().plus(LongerWaits.forAbsence(state.plan())).plus(CATCH_UP));
        }
        // It takes several failed scrapes to make the condition pending, also after a restart of the agent.
        return !state.allScraped()
                || (member.scrapeFailure() != null
                        && state.picture(now).presence(member.name()).isInView());
    }
}
