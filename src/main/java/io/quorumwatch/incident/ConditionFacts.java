package io.quorumwatch.incident;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.diagnosis.Measurements;
import io.quorumwatch.incident.summary.ThresholdText;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The facts that an incident's verdicts add to those of its cluster: the values of threshold rules, and what has no verdict yet. Pure. */
record ConditionFacts(WatchPlan plan) {

    /** Returns the facts with those of the active verdicts, which replace any earlier ones. The changes stay last. */
    List<IncidentFact> addTo(List<IncidentFact> facts, List<Verdict> active) {
        Stream<IncidentFact> own = active.stream()
                .collect(Collectors.groupingBy(Verdict::condition, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(verdicts -> notEvaluated(verdicts).or(() -> value(verdicts)).stream());
        return Stream.concat(
                        facts.stream()
                                .filter(fact -> fact.kind() != Kind.THRESHOLD && fact.kind() != Kind.NOT_EVALUATED),
                        own)
                .sorted(Comparator.comparing(fact -> fact.kind().isChange() || fact.kind() == Kind.FENCED))
                .toList();
    }

    private static Optional<IncidentFact> notEvaluated(List<Verdict> verdicts) {
        boolean undecided = verdicts.stream()
                .allMatch(each -> each.state() == VerdictState.UNKNOWN
                        && each.reason().equals(UnknownReason.NOT_LOOKED_YET.word()));
        return undecided
                ? Optional.of(new IncidentFact(
                        Kind.NOT_EVALUATED,
                        List.of(),
                        List.of(),
                        null,
                        verdicts.get(0).condition()))
                : Optional.empty();
    }

    /** The members are all that exceed the limit, so that it is no change of the incident when another has the worst value. */
    private Optional<IncidentFact> value(List<Verdict> verdicts) {
        String condition = verdicts.get(0).condition();
        ThresholdRule rule = plan.catalogue().rule(condition);
        Measurements measurements = Measurements.of(plan.catalogue());
        if (rule == null && !measurements.has(condition)) {
            return Optional.empty();
        }
        List<Verdict> measured = verdicts.stream()
                .filter(each -> each.firing() && !each.recovering())
                .filter(each -> measurements.has(condition)
                        ? measurements.describe(each).isPresent()
                                && !each.evidence().containsKey(Figures.AWAITS_SUCCESS)
                        : isMeasurement(each))
                .toList();
        List<String> members = measured.stream()
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .sorted()
                .toList();
        Comparator<Verdict> ascending = Comparator.comparingDouble(each -> number(each, "value"));
        return measured.stream()
                .max(rule == null || rule.comparison().above() ? ascending : ascending.reversed())
                .map(worst -> measurements
                        .describe(worst)
                        .map(sentence -> condition + ThresholdText.SENTENCE + sentence)
                        .orElseGet(() -> describe(worst)))
                .map(detail -> new IncidentFact(Kind.THRESHOLD, members, List.of(), null, detail));
    }

    /** A rule that only tests whether there is any, or none, has no figure worth stating. */
    private static boolean isMeasurement(Verdict verdict) {
        double value = number(verdict, "value");
        double limit = number(verdict, "limit");
        return Double.isFinite(value) && Double.isFinite(limit) && limit != 0 && !(value == 0 && limit == 1);
    }

    private static String describe(Verdict verdict) {
        return verdict.condition() + " measured " + format(number(verdict, "value"))
                + (verdict.subject() == null ? "" : " on " + verdict.subject()) + ", and its limit is "
                + format(number(verdict, "limit"));
    }

    private static double number(Verdict verdict, String name) {
        return verdict.evidence().get(name) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    private static String format(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
