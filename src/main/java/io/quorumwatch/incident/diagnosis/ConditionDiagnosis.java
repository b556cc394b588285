package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Causes that a condition shows by itself: those that the runbook declares with {@code when}. */
final class ConditionDiagnosis implements Diagnosis {

    private static final Duration LOG_WINDOW = Duration.ofMinutes(10);

    /** A condition that is measured over a window begins up to this long after its fault, and so after the other symptoms. */
    private static final Duration DETECTION_DELAY = Duration.ofMinutes(2);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (Verdict symptom : file.verdicts().symptoms()) {
            for (CauseSpec cause : file.runbook().causes()) {
                boolean unconfirmed = cause.dataAtRisk() && symptom.state() == VerdictState.PENDING;
                if (!unconfirmed
                        && symptom.severity() != Severity.INFO
                        && cause.when().contains(symptom.condition())) {
                    Supplier<Step> step = () -> new SplitSides(file).review(Step.about(cause.key(), symptom));
                    hypotheses.add(shownBy(
                            cause,
                            symptom,
                            step,
                            logLines(file, cause, symptom, now),
                            hasLasted(file, cause, symptom, now)));
                }
            }
        }
        return hypotheses;
    }

    /** A pending period only keeps a normal restart or election quiet. While the cluster is down, it need not be waited for. */
    private static boolean hasLasted(CaseFile file, CauseSpec cause, Verdict symptom, Instant now) {
        return cause.likelihood() == Likelihood.VERY_LIKELY
                && file.state().service(now).fails()
                && !now.isBefore(symptom.since().plus(EarlierCauses.CONFIRMATION));
    }

    private static List<Fact> logLines(CaseFile file, CauseSpec cause, Verdict symptom, Instant now) {
        MemberCase subject = cause.clusterWide() ? null : file.member(symptom.subject());
        Collection<MemberCase> members = subject == null ? file.members() : List.of(subject);
        return cause.logEvents().stream()
                .flatMap(name -> members.stream()
                        .map(member -> member.events().lastEvent(name))
                        .filter(Objects::nonNull)
                        .max(Comparator.comparing(LogEvent::at))
                        .stream())
                .filter(event -> event.at().isAfter(now.minus(LOG_WINDOW)))
                .map(event -> Fact.observed(() -> event.member() + " logged: " + event.line()))
                .toList();
    }

    private static Hypothesis shownBy(
            CauseSpec cause, Verdict verdict, Supplier<Step> step, List<Fact> logLines, boolean lasted) {
        boolean pending = verdict.state() == VerdictState.PENDING;
        // An unknown verdict no longer says when its condition began.
        Instant began =
                verdict.state() == VerdictState.UNKNOWN ? null : verdict.since().minus(DETECTION_DELAY);
        List<Fact> proof = new ArrayList<>(logLines);
        proof.add(0, Fact.observed(() -> describe(verdict)));
        return new Hypothesis(
                        cause.key(),
                        cause.clusterWide() ? null : verdict.subject(),
                        proof,
                        !pending && cause.likelihood() == Likelihood.VERY_LIKELY ? proof : List.of(),
                        List.of(),
                        step,
                        // A measurement that only suggests its cause also dips while that cause lasts.
                        new Hypothesis.Reach(began, null, null, pending && !lasted)
                                .endedIf(verdict.recovering() && cause.likelihood() == Likelihood.VERY_LIKELY))
                .provenIf(cause.isProvenBy(verdict.condition()));
    }

    /** The condition with its start time and evidence. */
    static String describe(Verdict verdict) {
        Map<String, Object> evidence = new LinkedHashMap<>(verdict.evidence());
        evidence.keySet().removeAll(Set.of("role", "says", Figures.STANDS_UNTIL, Figures.RECOVERING, Figures.OUTCOME));
        String message = verdict.text("says");
        return name(verdict) + " since " + Fact.time(verdict.since())
                + (evidence.isEmpty() ? "" : " (" + Fact.inWords(evidence) + ")")
                + (message == null ? "" : ": " + message);
    }

    static String name(Verdict verdict) {
        return verdict.condition() + (verdict.subject() == null ? "" : " on " + verdict.subject());
    }
}
