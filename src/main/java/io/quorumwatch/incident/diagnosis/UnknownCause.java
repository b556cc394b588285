package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** What to report for conditions that no cause explains: what was observed, and where to start investigating. */
public final class UnknownCause {

    private UnknownCause() {}

    static Candidate of(CaseFile file, List<Verdict> unexplained, Instant now) {
        List<String> observed = new ArrayList<>();
        for (Verdict verdict : unexplained) {
            String message = verdict.text("says");
            observed.add(ConditionDiagnosis.name(verdict) + " since " + Fact.time(verdict.since())
                    + (message == null ? "" : ": " + message));
            MemberCase member = file.member(verdict.subject());
            if (member != null && member.look().failure() != null) {
                observed.add(scrapeFailure(file, member));
            }
            String phase = verdict.text("waiting_for");
            if (phase != null) {
                List<String> late = lateMembers(verdict);
                observed.add(
                        "the last round is waiting for: " + phase + (late.isEmpty() ? "" : " from " + Fact.list(late)));
            }
        }
        Evidence evidence = new Evidence(observed, List.of(), List.of("no cause in the runbook matches the evidence"));
        return new Candidate(
                new Candidate.CauseId(Cause.UNKNOWN, null),
                Candidate.Phase.PRESENT,
                Candidate.Basis.NONE,
                Likelihood.POSSIBLE,
                evidence,
                firstStep(file, unexplained, now),
                unexplained,
                Hypothesis.Reach.ALL);
    }

    /** An outage that no other condition accounts for, with the reason of each component that is not ready. */
    static Candidate ofOutage(Verdict outage, Map<String, String> notReady) {
        List<String> facts = new ArrayList<>(List.of("not ready since " + Fact.time(outage.since())));
        notReady.forEach((component, reason) -> facts.add(component + " is not ready: " + reason));
        return new Candidate(
                new Candidate.CauseId(outage.condition(), null),
                Candidate.Phase.PRESENT,
                Candidate.Basis.SYMPTOM,
                Likelihood.LIKELY,
                Evidence.observed(facts),
                Step.of(outage.condition()),
                List.of(outage),
                Hypothesis.Reach.ALL);
    }

    private static String scrapeFailure(CaseFile file, MemberCase member) {
        if (member.look().isUnusable()) {
            return ProcessFacts.answersUnusably(member).text();
        }
        return "scraping " + member.name() + " fails: " + member.look().failureText()
                + (member.isRelinked() ? ", but all peers have " + file.term("links") + " to it" : "");
    }

    static List<String> lateMembers(Verdict verdict) {
        return verdict.texts("late_members");
    }

    /** A step that fits what was observed, or else the first step of the most severe condition. */
    public static Step firstStep(CaseFile file, List<Verdict> conditions, Instant now) {
        Step step = investigation(file, conditions, now);
        if (!step.remedy().equals(Cause.UNKNOWN)) {
            return step;
        }
        Verdict worst = Collections.min(conditions, new CauseGraph(file).mostSevereFirst());
        String first = worst.condition() + Runbook.FIRST;
        return file.runbook().remedies().containsKey(first) ? Step.about(first, worst) : step;
    }

    /** The specific step of the most severe condition that has one, or else a general one. */
    static Step investigation(CaseFile file, List<Verdict> conditions, Instant now) {
        List<Verdict> sorted = conditions.stream()
                .sorted(new CauseGraph(file).mostSevereFirst())
                .toList();
        for (Verdict verdict : sorted) {
            MemberCase member = file.member(verdict.subject());
            String subject = verdict.subject();
            if (member == null && subject != null && Condition.MEMBER_DOWN.isOf(verdict)) {
                return Step.of("unknown.departed").with("departed", subject);
            }
            if (file.runbook().isSelfExplanatory(verdict.condition())) {
                return Step.about(verdict.condition(), verdict);
            }
            if (member != null && member.look().isUnusable()) {
                return Step.of(
                        member.look().failure() == ScrapeFailure.TLS ? "unknown.tls" : "unknown.bad-response", member);
            }
            if (member != null && member.isRelinked()) {
                return Step.of("unknown.moved", member);
            }
            if (member != null
                    && file.state().picture(now).presence(member.name()).has(Presence.Witness.MAJORITY_COMMITS)) {
                return Step.of("unknown.hidden", member);
            }

            if (member != null && Starting.concerns(member)) {
                return Step.of("unknown.unreachable", member)
                        .with("listening", ProcessFacts.listensWithoutJoining(member));
            }
            if (!lateMembers(verdict).isEmpty()) {
                return new Step(
                        "unknown.late-member", lateMembers(verdict).get(0), Map.of("condition", verdict.condition()));
            }
        }
        for (Verdict verdict : sorted) {
            if (Condition.MEMBER_NOT_SERVING.isOf(verdict)) {
                return Step.about("unknown.not-serving", verdict);
            }
        }
        return sorted.isEmpty()
                ? Step.of("unknown.recovering")
                : Step.about(Cause.UNKNOWN, sorted.get(0))
                        .with("condition", sorted.get(0).condition());
    }
}
