package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Several voters keep exiting during one outage, as when each new leader crashes on the same entry. Starting them does not help. */
final class CrashDiagnosis implements Diagnosis {

    /** After this long without a start, whatever restarted the member has given up. */
    private static final Duration LOOP_PAUSE = Duration.ofSeconds(45);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<String> looping = looping(file, now);
        return looping.isEmpty()
                ? List.of()
                : List.of(Hypothesis.proven(
                        Cause.MEMBERS_CRASHING,
                        null,
                        facts(looping),
                        () -> new Step(Cause.MEMBERS_CRASHING, looping.get(0), Map.of("crashing", looping))));
    }

    /** Each single stop and start is part of the loop. */
    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        String member = other.subject();
        boolean isStage =
                other.cause().equals(Cause.MEMBER_STOPPED) || other.cause().equals(Cause.MEMBER_RESTARTED);
        return isStage && member != null && startsInOutage(file, member, now) > 0
                ? facts(looping(file, now))
                : List.of();
    }

    /** Whether starting the member has failed to end this outage more than once. */
    static boolean loops(CaseFile file, String member, Instant now) {
        return startsInOutage(file, member, now) > 1;
    }

    private static List<Fact> facts(List<String> looping) {
        return looping.isEmpty()
                ? List.of()
                : List.of(Fact.observed(
                        () -> Fact.list(looping) + " have each started several times during this outage"));
    }

    private static List<String> looping(CaseFile file, Instant now) {
        List<String> names = file.committee().stream()
                .map(MemberCase::name)
                .filter(name -> loops(file, name, now))
                .sorted()
                .toList();
        return names.size() > 1 && file.plan().serviceNeeds().kind() == ServiceNeeds.Kind.MAJORITY ? names : List.of();
    }

    private static long startsInOutage(CaseFile file, String member, Instant now) {
        Verdict loop = file.verdicts().of(Condition.CRASH_LOOP, member);
        if (loop == null || file.state().service(now).serves()) {
            return 0;
        }
        // A leader may serve for a moment before it crashes.
        Instant began = Objects.requireNonNullElse(file.state().service(now).since(), now);
        List<ServiceTimeline.Period> outages = file.state().timeline().outages();
        for (int index = outages.size() - 1;
                index >= 0 && outages.get(index).until().plus(CaseFile.SETTLES).isAfter(began);
                index--) {
            began = Instants.earlier(began, outages.get(index).from());
        }
        List<Instant> starts =
                loop.timesUntil(now).stream().filter(began::isBefore).toList();
        return starts.stream().anyMatch(now.minus(LOOP_PAUSE)::isBefore) ? starts.size() : 0;
    }
}
