package io.quorumwatch.generate;

import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.Hold;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions and thresholds that some clusters share.
 *
 * @param names the clusters, or the name of a built-in profile
 */
record RuleSet(List<String> names, WatchPlan plan) {

    /** The longest duration that can be configured. A profile uses it to evaluate a condition without ever firing it. */
    private static final Duration NEVER = Duration.ofDays(3650);

    /** Returns the names for which each value applies. */
    static <T> Map<T, List<String>> variants(List<RuleSet> ruleSets, Function<RuleSet, List<T>> values) {
        Map<T, List<String>> variants = new LinkedHashMap<>();
        for (RuleSet rules : ruleSets) {
            values.apply(rules).stream()
                    .distinct()
                    .forEach(value -> variants.computeIfAbsent(value, unused -> new ArrayList<>())
                            .addAll(rules.names()));
        }
        return variants;
    }

    boolean isAgent() {
        return plan.watched().equals(ClusterConfig.AGENT);
    }

    /** Includes conditions that are enabled but still need an optional parameter or a second cluster. */
    List<String> conditions() {
        return plan.catalogue().conditions().stream()
                .filter(condition -> condition.aboutTheAgent() == isAgent() && isEnabled(condition))
                .map(ConditionSpec::key)
                .toList();
    }

    /** Returns the step that applies to every condition. */
    String whereToLook() {
        return isAgent()
                ? "See /health/agent for details."
                : "Run `quorumwatch explain " + Scope.CLUSTER + "` for the cause and next step.";
    }

    ConditionSpec spec(String key) {
        return plan.catalogue().require(key);
    }

    /** Returns text such as {@code warning after 8s, page after 1m}. */
    String severities(String key) {
        Timing effective = plan.timing(spec(key));
        if (effective != null && NEVER.equals(effective.warningAfter()) && effective.pageAfter() == null) {
            return "never warns";
        }
        ConditionSpec condition = spec(key);
        // Conditions across clusters have a timing only in the plan that two clusters share.
        Timing timing = Stream.concat(Stream.of(plan), WatchPlan.sharingUniverses(List.of(plan, plan)).stream())
                .flatMap(each -> Stream.ofNullable(each.timing(condition)))
                .findFirst()
                .orElse(null);
        String warning = timing == null ? delay(condition.warning()) : delay(timing.warningAfter());
        String page = timing == null ? delay(condition.page()) : delay(timing.pageAfter());
        String highest = (timing == null ? condition.loudest() : timing.loudest()).word();
        if (page == null) {
            return "warning " + warning;
        }
        // A rule has one threshold, so with equal periods it never warns first.
        if (warning == null || (warning.equals(page) && plan.catalogue().rule(key) != null)) {
            return highest + " " + page;
        }
        return warning.equals(page)
                ? "warning or " + highest + " " + page
                : "warning " + warning + ", " + highest + " " + page;
    }

    /** Returns the effective numeric thresholds of a condition, by the key that overrides each. */
    Map<String, String> limits(String key) {
        CatalogueEntry entry = plan.catalogue().entry(key);
        List<String> used = new ArrayList<>(ConditionText.placeholders(entry.summary() + entry.description()));
        Map<String, String> limits = new TreeMap<>();
        ThresholdRule rule = entry.rule();
        if (rule != null) {
            String name = Objects.requireNonNullElse(
                    rule.comparison().limit(), key + ": {" + rule.comparison().operator() + "}");
            limits.put(name, plan.threshold(key) == (double) NEVER.toSeconds() ? "none" : number(plan.threshold(key)));
            rule.comparisons().flatMap(each -> Stream.ofNullable(each.limit())).forEach(used::add);
        }
        for (String name : used) {
            if (Limit.ofKey(name) != null || plan.catalogue().declaredLimits().contains(name)) {
                limits.putIfAbsent(name, number(plan.limit(name)));
            }
        }
        return limits;
    }

    private boolean isEnabled(ConditionSpec condition) {
        ThresholdOverride override = plan.cluster().thresholds().get(condition.key());
        return override == null ? plan.catalogue().enables(condition) : override.enabled();
    }

    static String number(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value)
                        .setScale(6, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                : "none";
    }

    private static @Nullable String delay(@Nullable Hold hold) {
        return hold == null ? null : hold.words();
    }

    private static @Nullable String delay(@Nullable Duration pending) {
        return pending == null ? null : new Hold(pending, 0).words();
    }
}
