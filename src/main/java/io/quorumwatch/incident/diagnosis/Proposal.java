package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The causes that the evidence shows at one instant, without regard to what the incident had before. */
public final class Proposal {

    /** A pending condition counts as a symptom once it would fire within this time. */
    private static final Duration IMMINENT = Duration.ofMinutes(2);

    /** Two starts may be an operator's own work. */
    private static final int STARTS_OF_A_LOOP = 3;

    /** {@code crash-loop} fires long after the last start, but explains nothing else once that is this long ago. */
    private static final Duration LOOP_PAUSE = Duration.ofMinutes(1);

    private final CauseGraph graph;
    private final List<Hypothesis> hypotheses;
    private final List<Verdict> firing;
    private final Instant now;

    /** The cause for a store that is down, while that alone makes the cluster not ready. It has no condition to explain. */
    private final @Nullable String storeOutage;

    private final Map<CauseId, Candidate> candidates = new LinkedHashMap<>();

    public Proposal(CaseFile file, List<Hypothesis> hypotheses, List<Verdict> firing, Instant now) {
        this.hypotheses = hypotheses;
        this.firing = firing;
        this.now = now;
        graph = new CauseGraph(file);
        storeOutage = file.state().service(now).reason() == Service.Reason.STORE_DOWN
                ? file.runbook().causeWith(Behaviour.DCS_OUTAGE)
                : null;
        List<Verdict> imminent = file.verdicts().pending().stream()
                .filter(verdict -> file.plan().periods().firesBy(verdict, now.plus(IMMINENT)))
                .toList();
        hypotheses.forEach(hypothesis -> add(hypothesis, imminent));
        firing.stream()
                .filter(verdict -> file.runbook().isSelfExplanatory(verdict.condition()))
                .forEach(this::addAsOwnCause);
    }

    public Collection<Candidate> candidates() {
        return candidates.values();
    }

    List<Verdict> firing() {
        return firing;
    }

    /** The firing conditions that the cause can produce, whether or not the evidence shows it. */
    public List<Verdict> explainedBy(CauseId id) {
        return firing.stream()
                .filter(verdict -> graph.explains(id.cause(), id.subject(), verdict, now))
                .toList();
    }

    @Nullable
    Candidate candidate(CauseId id) {
        return candidates.get(id);
    }

    /** The hypothesis about the cause, whether or not it holds, preferring one that is not known to be false. */
    public @Nullable Hypothesis hypothesis(CauseId id) {
        return hypotheses.stream()
                .filter(each -> each.cause().equals(id.cause())
                        && (each.subject() == null || each.subject().equals(id.subject())))
                .min(Comparator.comparing(Hypothesis::isNotSo))
                .orElse(null);
    }

    /** A hypothesis must hold and explain a firing condition. For one that is more than possible, a pending condition is enough. */
    private void add(Hypothesis hypothesis, List<Verdict> imminent) {
        Likelihood likelihood = hypothesis.likelihood();
        if (likelihood == null) {
            return;
        }
        Predicate<Verdict> explains = verdict -> hypothesis.reach().covers(verdict.since())
                && graph.explains(hypothesis.cause(), hypothesis.subject(), verdict, now);
        List<Verdict> explained = firing.stream().filter(explains).toList();
        boolean possible = likelihood == Likelihood.POSSIBLE;
        if (explained.isEmpty()
                && !hypothesis.cause().equals(storeOutage)
                && (possible || imminent.stream().noneMatch(explains))) {
            return;
        }
        Candidate candidate = new Candidate(
                new CauseId(hypothesis.cause(), hypothesis.subject()),
                hypothesis.reach().ended() ? Phase.ENDED : Phase.PRESENT,
                hypothesis.isProven() ? Basis.PROOF : possible ? Basis.POSSIBILITY : Basis.INFERENCE,
                likelihood,
                Evidence.of(hypothesis),
                hypothesis.next().get(),
                explained,
                hypothesis.reach());
        candidates.merge(candidate.id(), candidate, Proposal::stronger);
    }

    /** Whether a crash loop with these restarts goes on. It does if their times are unknown. */
    public static boolean loopLasts(List<Instant> starts, Instant now) {
        return starts.isEmpty() || now.isBefore(starts.get(starts.size() - 1).plus(LOOP_PAUSE));
    }

    private void addAsOwnCause(Verdict own) {
        String condition = own.condition();
        List<Instant> starts = Condition.CRASH_LOOP.isOf(own) ? own.timesUntil(own.at()) : List.of();
        boolean proven = !graph.isSymptom(condition) && (starts.isEmpty() || starts.size() >= STARTS_OF_A_LOOP);
        boolean lasts = loopLasts(starts, now);
        candidates.computeIfAbsent(
                new CauseId(condition, own.subject()),
                id -> new Candidate(
                        id,
                        own.recovering() ? Phase.ENDED : Phase.PRESENT,
                        proven ? Basis.CONDITION : Basis.SYMPTOM,
                        Likelihood.LIKELY,
                        Evidence.observed(List.of(ConditionDiagnosis.describe(own))),
                        Step.about(condition, own),
                        firing.stream()
                                .filter(other -> other.condition().equals(condition)
                                        ? other.equals(own)
                                        : lasts && graph.explains(condition, own.subject(), other, now))
                                .toList(),
                        Hypothesis.Reach.ALL));
    }

    private static Candidate stronger(Candidate first, Candidate second) {
        if (first.phase() != second.phase()) {
            return first.phase() == Phase.ENDED ? second : first;
        }
        if (first.isProven() != second.isProven()) {
            return first.isProven() ? first : second;
        }
        int order = first.likelihood().compareTo(second.likelihood());
        if (order != 0) {
            return order > 0 ? first : second;
        }
        return first.reach().tentative() ? second.plus(first) : first.plus(second);
    }
}
