package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.restart.RestartGate;
import io.quorumwatch.health.restart.RestartObstacle;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Renders the part of a procedure that a message shows. It never orders a restart that restart advice refuses. */
final class FirstSteps {

    /** A longer text without a brief is left to the link, because a part of it could lack its warnings. */
    private static final int MAX_CHARACTERS = 400;

    /** Not that of the procedures, which collects their templates. */
    private final StepRenderer renderer;

    private final RestartGate gate;

    FirstSteps(CaseFile file, RestartGate gate, Instant now) {
        renderer = new StepRenderer(file, now);
        this.gate = gate;
    }

    Instruction of(Step step, List<Verdict> noted) {
        return of(renderer.select(step), List.of(step), noted);
    }

    /**
     * Returns the first step of the remedy.
     *
     * @param steps those of all members to which the remedy applies
     * @param noted the conditions whose notes apply. A note with a brief, such as one that fences, comes first
     */
    Instruction of(Remedy remedy, List<Step> steps, List<Verdict> noted) {
        Instruction notes = Instruction.join(noted.stream()
                .map(verdict -> renderer.briefOfNote(Step.about(verdict.condition() + Runbook.NOTE, verdict)))
                .toList());
        Instruction own = withoutNotes(remedy, steps);
        if (notes.text().isEmpty()) {
            return gated(own, steps.get(0));
        }
        // Starting a member would contradict the note that fences it.
        boolean fences = notes.actions().stream().anyMatch(action -> action.kind() == Action.Kind.STOP)
                && !QuorumFacts.restoresService(steps.get(0));
        return own.restartChoices().isEmpty() && !fences ? Instruction.join(List.of(notes, own)) : notes;
    }

    private Instruction withoutNotes(Remedy remedy, List<Step> steps) {
        Remedy first = remedy.firstStep();
        if (first.destructive()) {
            return Instruction.of(
                    "Read the full procedure before you act: it starts with a backup, and can lose data.");
        }
        if (remedy.brief().isEmpty() && first.template().length() > MAX_CHARACTERS) {
            return Instruction.of("Follow the full procedure, which is too long for this message.");
        }
        if (remedy.destructive() || (first.restarts() != Restarts.NONE && first.restarts() != Restarts.UNDECLARED)) {
            return renderer.render(first, steps.get(0));
        }
        // A step that applies to all of them keeps its text when their ranks change.
        return renderer.renderForAll(
                first,
                steps.stream()
                        .sorted(Comparator.comparing(step -> String.valueOf(step.member())))
                        .toList());
    }

    /** A text that only may restart a member is kept, and gets the refusal added. */
    private Instruction gated(Instruction first, Step step) {
        Optional<RestartObstacle> obstacle = gate.firstObstacle(first.restartChoices());
        if (obstacle.isPresent() && !first.restarts().isEmpty()) {
            return new Instruction(obstacle.get().step(), obstacle.get().actions(), List.of(), false);
        }
        return Instruction.join(List.of(
                renderer.restartWarning(first, step),
                first,
                Instruction.of(obstacle.map(RestartObstacle::warning).orElse(""))));
    }
}
