package io.quorumwatch.catalogue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A declarative rule: its condition is true for a member while the comparison and all guards hold.
 *
 * @param roles the roles of the members that it applies to; empty for all roles
 * @param leaderOnly whether it is evaluated on the leader and reported for the whole cluster
 * @param keepFiring whether it stays active while its member is unreachable or an input is missing
 * @param success the counter of successes of the operation whose errors it measures; null for any other rule
 * @hidden
 */
public record ThresholdRule(
        Comparison comparison,
        List<Comparison> guards,
        Set<String> roles,
        boolean leaderOnly,
        boolean keepFiring,
        RuleValue.@Nullable Current success) {

    public ThresholdRule {
        guards = List.copyOf(guards);
        roles = Set.copyOf(roles);
    }

    /**
     * A strict comparison of a value with a threshold.
     *
     * @param constant the threshold, unless {@code limit} is set
     * @param limit the key of the limit that is the threshold
     */
    public record Comparison(
            RuleValue value,
            boolean above,
            double constant,
            @Nullable String limit) {

        /** Returns {@code above} or {@code below}. */
        public String operator() {
            return above ? "above" : "below";
        }

        /** The threshold for a cluster, before any override of the rule itself. */
        public double threshold(WatchPlan plan) {
            return limit == null ? constant : plan.limit(limit);
        }
    }

    public boolean appliesTo(String role) {
        return roles.isEmpty() || roles.contains(role);
    }

    /** The counter of errors of a rule that has a {@link #success}: that of the first rate in its value. */
    public RuleValue.Current errors() {
        return comparison
                .value()
                .flatten()
                .flatMap(value -> value instanceof RuleValue.Rate rate ? Stream.of(rate.of()) : Stream.empty())
                .findFirst()
                .orElseThrow();
    }

    /** The comparison, then the guards. */
    public Stream<Comparison> comparisons() {
        return Stream.concat(Stream.of(comparison), guards.stream());
    }

    /** The distinct values of this type, including operands and guards. */
    public <T extends RuleValue> List<T> values(Class<T> type) {
        return comparisons()
                .flatMap(each -> each.value().flatten())
                .filter(type::isInstance)
                .map(type::cast)
                .distinct()
                .toList();
    }

    /** The names of the signals that it reads. */
    public List<String> signals() {
        return values(RuleValue.Current.class).stream()
                .map(RuleValue.Current::signal)
                .toList();
    }
}
