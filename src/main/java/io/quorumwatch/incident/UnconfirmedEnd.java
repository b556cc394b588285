package io.quorumwatch.incident;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.ThresholdRule.Comparison;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.ObservedMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an incident has ended without a success, so that its resolution must not say "has recovered". A condition can also end
 * because attempts have stopped, its input has gone away, or time has passed. This changes only the text, because an idle cluster never has
 * a success.
 */
final class UnconfirmedEnd {

    /** A latency of 0 means that nothing was measured. */
    private static final Set<String> LATENCIES = Set.of(
            Condition.FSYNC_SLOW.key(), Condition.BACKEND_COMMIT_SLOW.key(), Condition.PEER_ROUND_TRIP_SLOW.key());

    private final CaseFile file;
    private final WatchPlan plan;
    private final List<IncidentFact> facts;

    UnconfirmedEnd(CaseFile file, List<IncidentFact> facts) {
        this.file = file;
        this.facts = facts;
        plan = file.plan();
    }

    /** What was not seen, for the most severe condition that lacks a success. The conditions are in that order. */
    Optional<IncidentFact> find(List<IncidentCondition> conditions, List<RankedCause> causes) {
        return conditions.stream()
                .filter(each -> isEssential(each, conditions.get(0).severity()) && !isRepaired(each, causes))
                .flatMap(each -> Stream.ofNullable(missing(each)))
                .findFirst()
                .map(text -> new IncidentFact(IncidentFact.Kind.UNCONFIRMED, List.of(), List.of(), null, text));
    }

    /** A warning beside an outage does not put the return of service in doubt, unless it is about that service. */
    private boolean isEssential(IncidentCondition condition, Severity highest) {
        return condition.severity() == highest || plan.availability(condition.condition()) != Availability.AFFECTED;
    }

    /** Whether it was a symptom of another fault, whose end was seen. */
    private static boolean isRepaired(IncidentCondition condition, List<RankedCause> causes) {
        return causes.stream()
                .anyMatch(cause -> cause.proven()
                        && cause.recovered()
                        && !cause.cause().equals(condition.condition())
                        && cause.explains().contains(condition.condition()));
    }

    private @Nullable String missing(IncidentCondition condition) {
        String key = condition.condition();
        String subject = condition.subject();
        ObservedMember member = subject == null ? null : file.state().member(subject);
        Verdict latest = file.verdicts().of(key, subject);
        if (latest == null && subject != null && !plan.knows(subject)) {
            return subject + " is no longer watched";
        }
        ConditionSpec spec = plan.condition(key);
        if (latest == null && spec != null && !spec.isRegistered() && plan.timing(spec) == null) {
            return key + " is no longer evaluated";
        }
        ThresholdRule rule = plan.catalogue().rule(key);
        double value = latest == null ? Double.NaN : latest.number("value");
        boolean unconfirmed = rule != null
                && !(countsAttempts(rule.comparison().value()) && commits(member))
                && lacksSuccess(
                        key, rule, value, plan.threshold(key), member == null ? Signals.NONE : member.signals());
        return unconfirmed ? "no success was seen" + (member == null ? "" : " on " + subject) : null;
    }

    /** Whether this member, or with null any, is still committing. A rate or count has then not fallen for lack of attempts. */
    private boolean commits(@Nullable ObservedMember member) {
        return (member == null ? file.state().members() : List.of(member))
                .stream().anyMatch(each -> each.advanced() && !hasHandedOver(each));
    }

    /** A former leader keeps committing, but may no longer attempt what failed, such as the writes to Vault's audit device. */
    private boolean hasHandedOver(ObservedMember member) {
        return !file.leaders().contains(member.name())
                && facts.stream()
                        .anyMatch(fact -> fact.kind() == IncidentFact.Kind.LEADER_CHANGED
                                && fact.members().contains(member.name()));
    }

    /**
     * Whether a rule that is false with this value shows no success.
     *
     * @param value NaN if the rule has none, as for a ratio without attempts
     */
    static boolean lacksSuccess(String key, ThresholdRule rule, double value, double threshold, Signals signals) {
        if (rule.success() != null) {
            return false;
        }
        Comparison comparison = rule.comparison();
        boolean stillTrue = comparison.above() ? value > threshold : value < threshold;
        if (stillTrue) {
            return rule.guards().stream().anyMatch(guard -> guard.above() && countsAttempts(guard.value()));
        }
        if (!comparison.above()) {
            return false;
        }
        if (comparison.value() instanceof RuleValue.Ratio ratio) {
            return countsAttempts(ratio.divisor()) && Double.isNaN(value);
        }
        if (comparison.value() instanceof RuleValue.Current current) {
            return LATENCIES.contains(key) ? !(value > 0) : signals.isTrue(SignalNames.lastFailed(current.signal()));
        }
        return countsAttempts(comparison.value());
    }

    /** A term that stops rising is itself a success, because members without a leader keep holding elections. */
    private static boolean countsAttempts(RuleValue value) {
        return value instanceof RuleValue.Count
                || (value instanceof RuleValue.Rate rate && !rate.of().signal().equals(Signal.TERM.word()));
    }
}
