package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ranks what may be behind an incident. Deterministic: what explains anything that fires stands before what explains only what is
 * about to; then the better supported cause stands first; among equals, the one that explains the loudest condition, then the one that
 * explains more conditions, then the order of {@link Cause}. The order of the members has no say.
 */
final class Runbook {

    private static final List<Diagnosis> DIAGNOSES = List.of(
            new MaintenanceDiagnosis(),
            new AbsenceDiagnosis(),
            new StandstillDiagnosis(),
            new RestartDiagnosis(),
            new TrustDiagnosis(),
            new NetworkDiagnosis(),
            new LinkDiagnosis(),
            new SightDiagnosis(),
            new StartDiagnosis(),
            new WorkDiagnosis());

    private Runbook() {}

    /** One cause, as it competes. */
    private record Candidate(
            Cause cause, Likelihood likelihood, boolean explainsLoudest, long explained, RankedCause shown) {

        boolean explainsWhatFires() {
            return explained > 0;
        }

        /** What is well supported may show in what is about to fire before it explains the rest. */
        boolean isGuessAboutOthers() {
            return !explainsWhatFires() && likelihood == Likelihood.POSSIBLE;
        }
    }

    private static final Comparator<Candidate> BETTER_FIRST = Comparator.comparing(Candidate::explainsWhatFires)
            .thenComparing(Candidate::likelihood)
            .reversed()
            .thenComparing(Comparator.comparing(Candidate::explainsLoudest).reversed())
            .thenComparing(Comparator.comparingLong(Candidate::explained).reversed())
            .thenComparing(Candidate::cause);

    private static final Comparator<Verdict> LOUDEST_FIRST = Comparator.comparing(Verdict::severity)
            .thenComparing(Symptoms::isPlain)
            .reversed()
            .thenComparing(Verdict::since)
            .thenComparing(Verdict::condition)
            .thenComparing(verdict -> String.valueOf(verdict.subject()));

    private static final Comparator<Hypothesis> BY_SUBJECT =
            Comparator.comparing(Hypothesis::subject, Comparator.nullsFirst(Comparator.naturalOrder()));

    /**
     * The causes of what fires, the likeliest first; never empty.
     *
     * @param considered what may be among them, see {@link #consider}
     */
    public static List<RankedCause> causes(List<Hypothesis> considered, CaseFile file, List<Verdict> firing) {
        Collection<Verdict> symptoms = file.verdicts().symptoms();
        Map<Cause, Map<Likelihood, List<Hypothesis>>> alike = new EnumMap<>(Cause.class);
        for (Hypothesis hypothesis : considered) {
            Likelihood likelihood = hypothesis.likelihood();
            if (likelihood != null && symptoms.stream().anyMatch(symptom -> explains(hypothesis, file, symptom))) {
                alike.computeIfAbsent(hypothesis.cause(), cause -> new EnumMap<>(Likelihood.class))
                        .computeIfAbsent(likelihood, key -> new ArrayList<>())
                        .add(hypothesis);
            }
        }
        List<Candidate> candidates = new ArrayList<>();
        alike.values()
                .forEach(byLikelihood -> byLikelihood.values().forEach(hypotheses -> hypotheses.sort(BY_SUBJECT)));
        alike.forEach((cause, byLikelihood) -> byLikelihood.forEach(
                (likelihood, hypotheses) -> candidates.add(candidate(cause, likelihood, hypotheses, file, firing))));
        candidates.sort(BETTER_FIRST);
        List<RankedCause> ranked = new ArrayList<>();
        candidates.forEach(candidate -> ranked.add(candidate.shown()));
        Verdict loudest = loudest(firing);
        if (ranked.isEmpty()) {
            ranked.add(UnknownCause.of(file, firing));
        } else if (loudest != null && Symptoms.isPlain(loudest)) {
            // That a node is down as well is not what has to be seen to first.
            ranked.add(0, UnknownCause.of(file, List.of(loudest)));
        } else if (loudest != null && candidates.get(0).isGuessAboutOthers()) {
            ranked.add(0, UnknownCause.of(file, firing));
        }
        return ranked;
    }

    /** Everything that may be behind an incident at this time, likely or not. */
    static List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> considered = new ArrayList<>();
        DIAGNOSES.forEach(diagnosis -> considered.addAll(diagnosis.consider(file, now)));
        return considered;
    }

    /** Whether a cause that was found before cannot be it any more, by something that is true now, or because it was only declared to be. */
    static boolean rulesOut(List<Hypothesis> considered, RankedCause cause) {
        List<Hypothesis> same = considered.stream()
                .filter(hypothesis -> hypothesis.isAbout(cause))
                .toList();
        return same.stream().anyMatch(Hypothesis::ruledOut)
                || (same.isEmpty() && cause.cause().equals(Cause.PLANNED_WORK.key()));
    }

    private static Candidate candidate(
            Cause cause, Likelihood likelihood, List<Hypothesis> hypotheses, CaseFile file, List<Verdict> firing) {
        Verdict loudest = loudest(firing);
        return new Candidate(
                cause,
                likelihood,
                loudest != null && hypotheses.stream().anyMatch(each -> explains(each, file, loudest)),
                firing.stream()
                        .filter(verdict -> hypotheses.stream().anyMatch(each -> explains(each, file, verdict)))
                        .map(Verdict::condition)
                        .distinct()
                        .count(),
                Hypothesis.shown(likelihood, hypotheses));
    }

    /** A process outside the committee has no part in its bonds and its leadership. */
    private static boolean explains(Hypothesis hypothesis, CaseFile file, Verdict symptom) {
        Condition condition = Condition.ofKey(symptom.condition());
        if (!hypothesis.cause().explains(condition)
                || !hypothesis.reaches(symptom.since())
                || isAnothers(hypothesis, file, condition, symptom)) {
            return false;
        }
        MemberCase member = hypothesis.subject() == null ? null : file.member(hypothesis.subject());
        boolean outside = member != null && !member.inCommittee();
        boolean committees = Symptoms.BONDS.contains(condition)
                || Symptoms.LEADERSHIP.contains(condition)
                || Symptoms.HISTORY.contains(condition)
                || Symptoms.PROGRESS.contains(condition);
        boolean rounds = Symptoms.ROUNDS.contains(condition)
                && member != null
                && member.role().equals("client");
        return !(outside && (committees || rounds));
    }

    /** What is wrong with one member only, its process for example, is not another's doing. */
    private static boolean isAnothers(
            Hypothesis hypothesis, CaseFile file, @Nullable Condition condition, Verdict symptom) {
        return Symptoms.OWN.contains(condition)
                && symptom.subject() != null
                && hypothesis.subject() != null
                && !symptom.subject().equals(hypothesis.subject())
                && file.member(hypothesis.subject()) != null;
    }

    /** What is to be seen to first of what fires; null when nothing does. */
    static @Nullable Verdict loudest(List<Verdict> firing) {
        return firing.stream().min(LOUDEST_FIRST).orElse(null);
    }
}
