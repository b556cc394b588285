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
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the warnings that follow from one member's absence out of the incident while {@code member-down} is pending, and while that member
 * catches up afterwards. A second absence or an outage ends the wait. It also reports the absences for which that condition has not
 * fired yet. Not thread-safe.
 */
final class AbsenceWait implements Wait {

    /** Receivers would wait this long for what lingers after an absence, had {@code member-down} fired. */
    private static final Duration CATCH_UP = ReceiverConfig.DEFAULT_ABSENCE_GRACE;

    /** When {@code member-down} was first and last pending. A return for less than {@link #CATCH_UP} does not begin a new one. */
    private record Absence(Instant from, Instant until) {}

    private final Map<String, Absence> absences = new HashMap<>();

    /** The warnings that waited in the last evaluation, and until when. */
    private Map<Topic, Instant> held = Map.of();

    @Override
    public boolean isDue(Instant now) {
        return !absences.isEmpty();
    }

    @Override
    public List<WaitResult> apply(List<Verdict> firing, Evaluation evaluation) {
        CaseFile file = evaluation.file();
        ClusterState state = file.state();
        Instant now = evaluation.now();
        absences.values()
                .removeIf(each ->
                        each.until().isAfter(now) || each.until().plus(CATCH_UP).isBefore(now));
        if (!LongerWaits.hidesAbsences(file.plan())) {
            held = Map.of();
            return firing.stream().map(WaitResult::of).toList();
        }
        List<String> pending = state.members().stream()
                .map(ObservedMember::name)
                .filter(member -> isPending(file, member))
                .toList();
        pending.forEach(member ->
                absences.compute(member, (same, known) -> new Absence(known == null ? now : known.from(), now)));
        List<Verdict> released = releasedByOutage(pending, firing, evaluation);
        boolean tolerated = pending.size() <= 1
                && released.isEmpty()
                && firing.stream().noneMatch(each -> Condition.MEMBER_DOWN.isOf(each) && !each.recovering())
                && (evaluation.readiness().ready() || !state.timeline().isDown());
        Map<Topic, Instant> waiting = new HashMap<>();
        firing.stream()
                .filter(each -> tolerated && !evaluation.isReported(each, Severity.WARNING))
                .forEach(each -> waitsUntil(each, state, now).ifPresent(until -> waiting.put(each.topic(), until)));
        held = waiting;
        List<Verdict> verdicts =
                Stream.concat(firing.stream(), released.stream()).toList();
        return Stream.concat(verdicts.stream().map(this::result), uncountedAbsences(file, verdicts, now))
                .toList();
    }

    private WaitResult result(Verdict verdict) {
        Instant until = held.get(verdict.topic());
        return until == null ? WaitResult.of(verdict) : WaitResult.of(verdict).withheld(Reason.ABSENCE, until);
    }

    /** The absent members whose {@code member-down} is not among the verdicts. */
    private static Stream<WaitResult> uncountedAbsences(CaseFile file, List<Verdict> verdicts, Instant now) {
        return file.state().members().stream()
                .filter(member -> isUnresponsive(member, file.state(), now) || isPending(file, member.name()))
                .flatMap(member -> Stream.ofNullable(file.verdicts().of(Condition.MEMBER_DOWN, member.name()))
                        .filter(down ->
                                verdicts.stream().noneMatch(each -> each.topic().equals(down.topic())))
                        .map(down -> WaitResult.of(down).withheld(Reason.ABSENCE, firesBy(member, file.plan(), now))));
    }

    private static Instant firesBy(ObservedMember member, WatchPlan plan, Instant now) {
        Instant since = Objects.requireNonNullElse(member.failingSince(), now);
        return Instants.later(now, since.plus(LongerWaits.untilMemberDown(plan)));
    }

    /** An absence that was part of an outage stays in its incident, which would otherwise resolve with that member still down. */
    private static List<Verdict> releasedByOutage(List<String> pending, List<Verdict> firing, Evaluation evaluation) {
        CaseFile file = evaluation.file();
        Predicate<Verdict> reported = each -> evaluation.isReported(each, Severity.WARNING);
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

    private Optional<Instant> waitsUntil(Verdict verdict, ClusterState state, Instant now) {
        WatchPlan plan = state.plan();
        if (verdict.severity().pages() || !LongerWaits.warningMayWait(plan, verdict.condition())) {
            return Optional.empty();
        }
        Instant before = held.get(verdict.topic());
        if (verdict.recovering() && before != null) {
            return Optional.of(Instants.later(now, before));
        }
        return state.members().stream()
                .filter(member -> verdict.subject() == null || member.name().equals(verdict.subject()))
                .flatMap(member -> awaitedUntil(member, state, now).stream())
                .max(Comparator.naturalOrder());
    }

    private Optional<Instant> awaitedUntil(ObservedMember member, ClusterState state, Instant now) {
        Absence absence = absences.get(member.name());
        if (absence != null) {
            return Optional.of(absence.from()
                            .plus(LongerWaits.forAbsence(state.plan()))
                            .plus(CATCH_UP))
                    .filter(now::isBefore);
        }
        // It takes several failed scrapes to make the condition pending, also after a restart of the agent.
        return !state.allScraped() || isUnresponsive(member, state, now)
                ? Optional.of(firesBy(member, state.plan(), now))
                : Optional.empty();
    }

    private static boolean isUnresponsive(ObservedMember member, ClusterState state, Instant now) {
        return member.scrapeFailure() != null
                && state.picture(now).presence(member.name()).isInView();
    }
}
