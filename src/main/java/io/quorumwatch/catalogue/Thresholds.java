package io.quorumwatch.catalogue;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The timings and limits of one cluster: the defaults, overridden by the profile and then by the configuration. Immutable.
 *
 * @param timings the timing of each enabled condition, by key
 */
record Thresholds(
        Catalogue catalogue,
        Map<String, Timing> timings,
        Map<Limit, Double> limits,
        Map<String, Double> declaredLimits) {

    private static final Set<ConditionSpec> FOLLOWER_FAULTS =
            Set.of(Condition.PARTITION, Condition.BOND_MISSING, Condition.MEMBER_LAGGING, Condition.CATCH_UP_STUCK);

    static Thresholds of(ClusterConfig cluster, ClusterTerms terms, Catalogue catalogue) {
        Map<String, ThresholdOverride> profile = catalogue.thresholds();
        Map<String, ThresholdOverride> configured = cluster.thresholds();
        Map<String, Timing> timings = new HashMap<>();
        for (ConditionSpec condition : catalogue.conditions()) {
            ThresholdOverride override = configured.get(condition.key());
            if (override != null ? override.enabled() : catalogue.enables(condition)) {
                timings.put(condition.key(), timing(condition, terms, catalogue, override));
            }
        }
        Map<Limit, Double> limits = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            limits.put(
                    limit,
                    number(configured.get(limit.key()), number(profile.get(limit.key()), limit.byDefault(terms))));
        }
        Map<String, Double> declared = new HashMap<>();
        for (String key : catalogue.declaredLimits()) {
            declared.put(key, number(configured.get(key), number(profile.get(key), 0)));
        }
        return new Thresholds(catalogue, timings, limits, Map.copyOf(declared));
    }

    /** The enabled conditions. */
    List<ConditionSpec> conditions() {
        return catalogue.conditions().stream()
                .filter(condition -> timings.containsKey(condition.key()))
                .toList();
    }

    /** The condition's timing, or null if it is disabled. */
    @Nullable
    Timing timing(ConditionSpec condition) {
        return timings.get(condition.key());
    }

    /** The condition's pending period whatever the interval; zero if it is disabled. */
    Duration unextended(Condition condition, ClusterConfig cluster, ClusterTerms terms) {
        return timing(condition) == null
                ? Duration.ZERO
                : written(condition, terms, catalogue, cluster.thresholds().get(condition.key()))
                        .first();
    }

    private static Timing timing(
            ConditionSpec condition, ClusterTerms terms, Catalogue catalogue, @Nullable ThresholdOverride configured) {
        Timing timing = written(condition, terms, catalogue, configured);
        // Configured periods apply as written, and commit-frozen already compares two scrapes.
        boolean exact = configured != null || condition == Condition.COMMIT_FROZEN;
        return exact ? timing : timing.confirmedBy(terms.pollEvery());
    }

    private static Timing written(
            ConditionSpec condition, ClusterTerms terms, Catalogue catalogue, @Nullable ThresholdOverride configured) {
        Holds holds = Holds.of(condition, terms);
        // A leader that another store elects serves without its followers, so a detached or slow one is no worse than a
        // stopped one.
        if (catalogue.topology() == Topology.EXTERNAL && FOLLOWER_FAULTS.contains(condition)) {
            holds = new Holds(holds.warning(), null, null);
        }
        ThresholdOverride profile = catalogue.thresholds().get(condition.key());
        holds = profile == null ? holds : holds.with(profile);
        holds = configured == null ? holds : holds.with(configured);
        return holds.timing(condition);
    }

    double limit(Limit limit) {
        return Objects.requireNonNull(limits.get(limit));
    }

    double limit(String key) {
        Limit builtIn = Limit.ofKey(key);
        return builtIn != null ? limit(builtIn) : Objects.requireNonNull(declaredLimits.get(key), key);
    }

    static double number(@Nullable ThresholdOverride override, double otherwise) {
        return override == null || override.limit() == null ? otherwise : override.limit();
    }
}
