package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the causes of one incident, for {@code explain}, the API, labels and metrics. No message depends on it. Pure.
 *
 * <p>Proven and very likely causes come first, in the order of the matching rows, then the other causes of those rows, then the earlier faults of
 * the incident, then what else the evidence allows. A cause that explains no further condition is only an alternative.
 */
public final class CauseRanking {

    /**
     * One cause in the ranking.
     *
     * @param leads the firing conditions that no cause before it explains
     */
    public record Entry(Candidate cause, List<Verdict> leads, boolean alternative) {}

    private final CaseFile file;
    private final CauseGraph graph;
    private final EarlierCauses earlier;
    private @Nullable Candidate leading;

    public CauseRanking(CaseFile file) {
        this.file = file;
        graph = new CauseGraph(file);
        earlier = new EarlierCauses(file);
    }

    public EarlierCauses earlier() {
        return earlier;
    }

    /**
     * Ranks the causes of the open incident; never none.
     *
     * @param matched the findings of the matching rows, in the order of the table
     * @param outage the verdict of {@code cluster-not-ready}; null if that does not fire
     * @param notReady why each component of the cluster is not ready, by name
     */
    public List<Entry> rank(
            Proposal proposal,
            List<CauseId> matched,
            @Nullable Verdict outage,
            Map<String, String> notReady,
            Instant now) {
        List<Candidate> past = earlier.recall(proposal, now);
        Aftermath aftermath = new Aftermath(file.runbook(), earlier, proposal, now);
        List<Candidate> current = proposal.candidates().stream()
                .filter(each -> !aftermath.includes(each))
                .toList();
        List<Candidate> present = current.stream()
                .filter(each -> each.phase() == Phase.PRESENT && !each.basis().isProvisional())
                .filter(each -> !isSymptom(each, proposal))
                .toList();
        List<Candidate> ofRows = matched.stream()
                .flatMap(id -> present.stream()
                        .filter(each -> each.id().equals(id) || (id.subject() == null && each.is(id.cause()))))
                .toList();
        Stream<Candidate> first = Stream.concat(
                        ofRows.stream(), present.stream().filter(CauseRanking::isVeryLikely))
                .sorted(Comparator.comparing(each -> each.basis() != Basis.PROOF && !isVeryLikely(each)));
        Stream<Candidate> others = current.stream()
                .sorted(Comparator.comparing(Candidate::phase)
                        .thenComparing(Candidate::basis)
                        .thenComparing(Candidate::likelihood, Comparator.reverseOrder())
                        .thenComparingInt(
                                each -> file.runbook().position(each.id().cause()))
                        .thenComparing(each -> String.valueOf(each.id().subject())));
        List<Entry> entries = new ArrayList<>();
        first.forEach(each -> add(entries, each, ofRows.contains(each)));
        past.stream()
                .filter(each -> !each.basis().isProvisional())
                .forEach(each -> add(entries, each, earlier.counts(each)));
        Stream.concat(others, past.stream()).forEach(each -> add(entries, each, false));
        List<Verdict> unexplained = unexplained(entries, proposal.firing());
        if (!unexplained.isEmpty()) {
            entries.add(new Entry(UnknownCause.of(file, unexplained, now), unexplained, false));
        } else if (entries.isEmpty() && outage == null) {
            entries.add(new Entry(previous(now), List.of(), false));
        }
        entries.sort(order());
        if (outage != null) {
            explainOutage(entries, outage, notReady);
            entries.sort(order());
        }
        entries.stream().filter(entry -> !entry.alternative()).forEach(entry -> earlier.remember(entry.cause(), now));
        leading = entries.get(0).cause();
        return entries;
    }

    /** The cause of the most severe condition is first, and faults that have ended follow those that have not. */
    private Comparator<Entry> order() {
        return Comparator.comparing(Entry::alternative)
                .thenComparing(entry ->
                        entry.cause().phase() == Phase.ENDED || entry.cause().is(Condition.OUTAGES_REPEATED.key()))
                .thenComparingInt(entry -> -graph.weight(entry.leads().stream()
                        .filter(verdict -> !verdict.recovering())
                        .toList()));
    }

    /** A row may lead with a symptom, such as failing requests or the risk that a former leader poses, which is no cause of its own. */
    private static boolean isSymptom(Candidate cause, Proposal proposal) {
        if (cause.is(ClientCheckDiagnosis.FAILING)) {
            return !cause.isProven();
        }
        return cause.restatesCondition()
                && !cause.is(Condition.CRASH_LOOP.key())
                && proposal.candidates().stream()
                        .filter(other -> !other.id().equals(cause.id()))
                        .filter(other -> other.basis() == Basis.PROOF
                                || (!cause.isProven()
                                        && other.basis() == Basis.INFERENCE
                                        && other.id().isOnSameMember(cause.id())))
                        .anyMatch(other -> other.explained().containsAll(cause.explained()));
    }

    private static boolean isVeryLikely(Candidate cause) {
        return cause.likelihood() == Likelihood.VERY_LIKELY && !cause.restatesCondition();
    }

    /** The same fault on several members ranks together. */
    private static void add(List<Entry> entries, Candidate cause, boolean isFault) {
        if (entries.stream().anyMatch(entry -> entry.cause().id().equals(cause.id()))) {
            return;
        }
        List<Verdict> leads = unexplained(entries, cause.explained());
        boolean alike = entries.stream()
                .anyMatch(entry -> !entry.alternative()
                        && entry.cause().is(cause.id().cause())
                        && entry.cause().basis() == cause.basis());
        if (isFault || alike || !leads.isEmpty()) {
            entries.add(new Entry(cause, leads, false));
        } else if (cause.phase() == Phase.PRESENT && !cause.explained().isEmpty() && !cause.restatesCondition()) {
            entries.add(new Entry(cause, leads, true));
        }
    }

    private static List<Verdict> unexplained(List<Entry> entries, List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict ->
                        entries.stream().noneMatch(entry -> entry.leads().contains(verdict)))
                .toList();
    }

    /** {@code cluster-not-ready} only says that an outage lasts, so it is its own cause only if no other can account for that. */
    private void explainOutage(List<Entry> entries, Verdict outage, Map<String, String> notReady) {
        Optional<Entry> behind = entries.stream()
                .filter(entry -> !entry.alternative()
                        && entry.cause().explained().stream()
                                .anyMatch(verdict ->
                                        graph.stopsService(verdict) || notReady.containsValue(verdict.condition())))
                .findFirst()
                .or(() -> entries.stream()
                        .filter(entry -> graph.canStopService(entry.cause().id().cause()))
                        .findFirst());
        Entry entry = behind.orElseGet(() -> new Entry(UnknownCause.ofOutage(outage, notReady), List.of(), false));
        int position = behind.map(entries::indexOf).orElse(entries.size());
        entries.remove(entry);
        entries.add(
                position,
                new Entry(
                        entry.cause().plus(Evidence.NONE, List.of(outage)),
                        Stream.concat(entry.leads().stream(), Stream.of(outage)).toList(),
                        false));
    }

    /** The causes of the incident once it is resolved, that of its most severe condition first; never none. */
    public List<Entry> conclude(Instant now) {
        List<Candidate> causes = earlier.all();
        return (causes.isEmpty() ? List.of(previous(now)) : causes)
                .stream()
                        .map(each ->
                                new Entry(each.in(Phase.ENDED, each.evidence(), each.explained()), List.of(), false))
                        .toList();
    }

    /** The cause that ranked first last time, for the moments at which the evidence shows none. */
    private Candidate previous(Instant now) {
        Candidate cause = leading;
        if (cause == null) {
            return UnknownCause.of(file, List.of(), now);
        }
        return cause.in(cause.phase() == Phase.ENDED ? Phase.ENDED : Phase.UNCONFIRMED, cause.evidence(), List.of());
    }
}
