package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the part of a procedure that a message shows. */
final class FirstSteps {

    /** Not that of the procedures, which collects what they recommend. */
    private final StepRenderer renderer;

    FirstSteps(CaseFile file, Instant now) {
        renderer = new StepRenderer(file, now);
    }

    /**
     * Returns null if the remedy does not declare what it restarts, because only the whole step has every warning then.
     *
     * @param steps those of all members to which the remedy applies
     * @param noted the conditions whose notes apply. A note with a brief, such as one that fences, comes first
     */
    @Nullable
    FirstStep of(Remedy remedy, List<Step> steps, List<Verdict> noted) {
        Remedy first = remedy.firstStep();
        boolean restarts = first.restarts() != Restarts.NONE;
        // A step that applies to all of them keeps its text when their ranks change.
        boolean forAll = !restarts && !remedy.destructive();
        Step step = forAll
                ? Collections.min(steps, Comparator.comparing(each -> String.valueOf(each.member())))
                : steps.get(0);
        if (first.restarts() == Restarts.UNDECLARED) {
            return null;
        }
        Set<String> texts = new LinkedHashSet<>();
        noted.forEach(
                verdict -> texts.add(renderer.briefOfNote(Step.about(verdict.condition() + Runbook.NOTE, verdict))));
        texts.remove("");
        if (restarts && !texts.isEmpty()) {
            // A refusal of the restart would replace the notes too.
            return FirstStep.of(String.join(" ", texts));
        }
        if (restarts) {
            texts.add(renderer.optional(new Step(Runbook.RESTART_WARNING, step.member(), Map.of())));
        }
        String text = renderer.render(first, step);
        texts.add(text);
        List<String> others = steps.stream()
                .filter(other -> !renderer.render(first, other).equals(text))
                .flatMap(other -> Stream.ofNullable(other.member()))
                .filter(member -> !member.equals(step.member()))
                .distinct()
                .sorted()
                .toList();
        if (forAll && !others.isEmpty()) {
            texts.add("The same applies to " + Prose.list(others) + ".");
        }
        return new FirstStep(String.join(" ", texts).strip(), restarts, QuorumFacts.restoresService(step));
    }
}
