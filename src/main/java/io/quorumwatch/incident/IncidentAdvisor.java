package io.quorumwatch.incident;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.CauseRanking;
import io.quorumwatch.incident.diagnosis.CauseReport;
import io.quorumwatch.incident.diagnosis.DcsDiagnosis;
import io.quorumwatch.incident.diagnosis.Diagnoses;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.incident.diagnosis.Proposal;
import io.quorumwatch.incident.situation.Matches;
import io.quorumwatch.incident.situation.Scene;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartApprovals;
import io.quorumwatch.state.DroppedVoters;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the situations of one incident, then what restart advice allows, then their steps, and last the ranked causes. Pure. */
public final class IncidentAdvisor {

    /**
     * The result of one evaluation.
     *
     * @param changed whether another remedy or refusal applies. Changing figures within a step do not count
     */
    public record Advice(List<Situation> situations, List<RankedCause> causes, boolean changed) {}

    private final CaseFile file;
    private final ErrorBarrier barrier;
    private final CauseRanking causes;

    private Set<Object> choices = Set.of();
    private @Nullable Advice restored;
    private Instant restoredUntil = Instant.MIN;

    public IncidentAdvisor(CaseFile file, ErrorBarrier barrier) {
        this.file = file;
        this.barrier = barrier;
        causes = new CauseRanking(file);
    }

    /**
     * Continues an incident from the journal, and returns the advice that holds until there is enough new evidence. If any step may be
     * destructive, all are withheld, because their preconditions have not been observed again.
     */
    public Advice resume(Incident incident, Instant now) {
        causes.earlier().restore(incident, now);
        boolean withheld = incident.situations().stream().anyMatch(Situation::disruptive)
                || incident.causes().stream()
                        .anyMatch(cause -> cause.disruptive()
                                || (cause.firstStep() == null && file.runbook().mayBeDestructive(cause.next())));
        String step = new Procedures(file, now).text("unknown.restored");
        restoredUntil = now.plus(CaseFile.SETTLES);
        restored = withheld
                ? new Advice(
                        incident.situations().stream()
                                .map(each -> each.withHarmlessStep(step))
                                .toList(),
                        incident.causes().stream()
                                .map(cause -> cause.withHarmlessStep(step))
                                .toList(),
                        false)
                : new Advice(incident.situations(), incident.causes(), false);
        choices = Set.of(step);
        return restored;
    }

    /**
     * Evaluates the open incident.
     *
     * @param active the firing conditions, which may include {@code cluster-not-ready}
     * @param notReady why each component of the cluster is not ready, by name
     */
    public Advice advise(
            List<Verdict> active,
            List<IncidentCondition> published,
            @Nullable Impact impact,
            List<IncidentFact> facts,
            Map<String, String> notReady,
            DcsHealth dcs,
            Instant now) {
        if (restored != null && published.stream().anyMatch(IncidentCondition::unplanned)) {
            restored = withoutPlannedWork(restored);
        }
        if (restored != null && now.isBefore(restoredUntil) && !hasStoppedMemberReturned(restored)) {
            return restored;
        }
        List<Verdict> firing = active.stream()
                .filter(verdict -> !Condition.CLUSTER_NOT_READY.isOf(verdict))
                .toList();
        Map<String, String> fenced = fence(facts, now);
        List<Hypothesis> hypotheses = Diagnoses.of(file.plan().catalogue()).consider(file, dcs, now, barrier);
        DcsDiagnosis.weigh(hypotheses, facts, file);
        hypotheses.removeIf(causes.earlier()::contradicts);
        hypotheses.removeIf(
                each -> fenced.containsKey(each.subject()) && !file.runbook().keepsStopped(each.cause()));
        Proposal proposal = new Proposal(file, hypotheses, firing, now);

        Procedures procedures = new Procedures(file, now);
        Matches matches =
                new Matches(new Scene(file, proposal, firing, published, impact, facts, fenced, now), procedures);
        RestartApprovals approvals =
                new RestartApprovals(file.state(), file.verdicts()::all, matches.situations(), dcs, now);
        List<Situation> situations =
                matches.withSteps(approvals, subjectsOfTitle(matches, published, impact, facts, now));
        Verdict outage = active.stream()
                .filter(verdict -> Condition.CLUSTER_NOT_READY.isOf(verdict) && !notReady.isEmpty())
                .findFirst()
                .orElse(null);
        CauseReport report = CauseReport.ofOpen(file, procedures, approvals, Situation.leading(situations, published));
        List<RankedCause> ranked = report.of(causes.rank(proposal, matches.findings(), outage, notReady, now));

        Set<Object> chosen = new HashSet<>(procedures.templates());
        Stream.concat(
                        situations.stream().map(Situation::firstStep),
                        ranked.stream().map(RankedCause::firstStep))
                .filter(Objects::nonNull)
                .forEach(step -> chosen.add(List.of(step.actions(), step.then())));
        boolean changed = !choices.isEmpty() && !choices.equals(chosen);
        choices = chosen;
        return new Advice(situations, ranked, changed);
    }

    /** The title does not depend on the steps, so a draft of the incident shows whom it will name. */
    private List<String> subjectsOfTitle(
            Matches matches,
            List<IncidentCondition> published,
            @Nullable Impact impact,
            List<IncidentFact> facts,
            Instant now) {
        String watched = file.plan().watched();
        Incident draft = new Incident(
                watched,
                Incident.idOf(watched, now),
                IncidentState.OPENED,
                now,
                now,
                null,
                Severity.WARNING,
                published,
                List.of(),
                null,
                impact,
                null,
                facts,
                null,
                null,
                matches.situations());
        return new MessageComposer(new IncidentSummary(draft, file.plan())).subjectsOfTitle();
    }

    /** Returns the stopped members with a fence. Their stop is no fault, so no cause may explain it, and no step may start them. */
    private Map<String, String> fence(List<IncidentFact> facts, Instant now) {
        Map<String, String> fenced = new Fences(file, now).stopped(facts);
        for (String name : fenced.keySet()) {
            Objects.requireNonNull(file.member(name)).markFenced();
            // A dropped voter was not stopped on our advice, so its stop still explains the outage before.
            if (!DroppedVoters.CAUSE.equals(fenced.get(name))) {
                causes.earlier().forget(Cause.MEMBER_STOPPED, name);
            }
        }
        return fenced;
    }

    /** The causes of the incident once it is resolved. */
    public List<RankedCause> conclude(Instant now) {
        return CauseReport.ofResolved(file, now).of(causes.conclude(now));
    }

    /** A window may have ended while the agent was down, and a page must not say to wait for it. Null if nothing else is left. */
    private static @Nullable Advice withoutPlannedWork(Advice advice) {
        List<Situation> situations = advice.situations().stream()
                .filter(each -> !each.cause().equals(Cause.PLANNED_WORK))
                .toList();
        List<RankedCause> ranked = advice.causes().stream()
                .filter(each -> !each.cause().equals(Cause.PLANNED_WORK))
                .toList();
        boolean emptied = ranked.isEmpty()
                || (situations.isEmpty() && !advice.situations().isEmpty());
        return emptied ? null : new Advice(situations, ranked, false);
    }

    /** The service in a message is always the present one, so its members must not be those of the journal. */
    private boolean hasStoppedMemberReturned(Advice advice) {
        return advice.situations().stream()
                .filter(each -> each.cause().equals(Cause.MEMBER_STOPPED))
                .flatMap(each -> each.subjects().stream())
                .flatMap(name -> Stream.ofNullable(file.member(name)))
                .anyMatch(MemberCase::answers);
    }
}
