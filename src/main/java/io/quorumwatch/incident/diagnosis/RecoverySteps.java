package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.incident.diagnosis.Review.Entry;
import io.quorumwatch.incident.diagnosis.Review.Role;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The steps of causes that have ended. */
record RecoverySteps(CaseFile file, StepRenderer renderer, FirstSteps firstSteps, Instant now) {

    /** Waiting is advised only while no other fault is present and the remaining conditions can be expected to clear. */
    Procedure of(List<Entry> group, List<Entry> all, List<Verdict> firing) {
        Instant ended =
                group.stream().map(this::endedAt).max(Comparator.naturalOrder()).orElse(now);
        boolean down = file.state().service(now).fails();
        String progress = down ? "" : "This fault ended at " + Fact.time(ended) + ". ";
        Step watch = Step.of(down ? "unknown.cluster-waiting" : "unknown.recovering");
        Instruction watching = whileClearing(group.get(0).cause(), watch, firing);

        for (Entry other : all) {
            if (other.role() == Role.FAULT && other.cause().isProven()) {
                return new Procedure(
                        Instruction.of(
                                progress + "Still active: " + other.cause().id().cause() + "."),
                        watching,
                        false);
            }
        }
        List<Verdict> remaining = firing.stream()
                .filter(verdict -> !verdict.recovering() || needsReview(verdict))
                .filter(verdict -> all.stream().noneMatch(entry -> shouldClear(verdict, entry)))
                .toList();
        if (!remaining.isEmpty()) {
            Step step = UnknownCause.firstStep(file, remaining, now);
            Remedy remedy = renderer.select(step);
            boolean allowed =
                    group.get(0).cause().isProven() || (remedy.restarts() == Restarts.NONE && !remedy.destructive());
            Remedy chosen = allowed ? remedy : renderer.selectCheck(step);
            Instruction whole = renderer.render(chosen, step);
            String text = progress + "Still firing: "
                    + Fact.list(remaining.stream()
                            .map(Verdict::condition)
                            .distinct()
                            .toList()) + ". "
                    + whole.text();
            return new Procedure(whole.withText(text), firstSteps.of(chosen, List.of(step), List.of()), false);
        }
        Instruction whole = Instruction.join(List.of(
                Instruction.of(progress.strip()),
                renderer.render(watch),
                followUp(group.get(0).cause())));
        return new Procedure(whole, watching, false);
    }

    /** A network fault that has just ended may be the first of several, so its check stays the step. */
    private Instruction whileClearing(Candidate ended, Step watch, List<Verdict> firing) {
        Optional<Step> check = new OutageSteps(file, now).separatingCheck();
        if (check.isEmpty() && ended.reach().inNetwork()) {
            return firstSteps.of(renderer.selectCheck(ended.step()), List.of(ended.step()), List.of());
        }
        return firstSteps.of(check.or(() -> linkCheck(firing)).orElse(watch), List.of());
    }

    /** A message that reports a lost link needs a step for it, even if the link is expected to return. */
    private static Optional<Step> linkCheck(List<Verdict> firing) {
        return firing.stream()
                .filter(verdict -> !verdict.recovering()
                        && (Condition.PARTITION.isOf(verdict) || Condition.BOND_MISSING.isOf(verdict)))
                .findFirst()
                .map(verdict -> Step.about(verdict.condition() + Runbook.FIRST, verdict));
    }

    /** A critical symptom needs a review even after it has ended, unless it is the very fault that was repaired. */
    private boolean needsReview(Verdict verdict) {
        return verdict.severity() == Severity.CRITICAL
                && file.runbook().causes().stream()
                        .noneMatch(cause -> cause.when().contains(verdict.condition()));
    }

    private boolean shouldClear(Verdict verdict, Entry entry) {
        Instant ended = endedAt(entry);
        return entry.cause().phase() == Phase.ENDED
                && entry.cause().explains(verdict.topic())
                && verdict.severity() != Severity.CRITICAL
                && !file.runbook().isSelfExplanatory(verdict.condition())
                && !verdict.since().isAfter(ended)
                && now.isBefore(ended.plus(MissingEdges.BONDS_AGAIN));
    }

    private Instant endedAt(Entry entry) {
        return Objects.requireNonNullElse(entry.tracked().endedAt(), now);
    }

    /** What remains to be done about a fault that has ended. */
    Instruction followUp(Candidate cause) {
        String member = cause.step().member();
        boolean guessed = cause.basis() == Basis.INFERENCE || cause.basis() == Basis.POSSIBILITY;
        // Without its member, the step would name the leader instead.
        if (guessed || (member != null && !file.plan().knows(member))) {
            return Instruction.NONE;
        }
        return renderer.optional(new Step(
                cause.id().cause() + Runbook.RECOVERED, member, cause.step().details()));
    }
}
