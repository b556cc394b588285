package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.WatchPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules of one concern for one cluster: the watcher's own, and the Java and YAML rules that the cluster's profile adds.
 *
 * @param parts in evaluation order; an exception in one of them does not affect the others
 */
public record ProfileRules(List<ConcernRule> parts) {

    /** Extends a factory of built-in rules with each profile's rules of the same concern. */
    public static Function<WatchPlan, ProfileRules> with(Function<WatchPlan, ? extends ConcernRule> factory) {
        return plan -> {
            ConcernRule builtIn = factory.apply(plan);
            List<ConcernRule> parts = new ArrayList<>(List.of(builtIn));
            for (String name : plan.catalogue().javaRules()) {
                JavaRules.create(name, plan, builtIn.concern()).ifPresent(parts::add);
            }
            ThresholdRules thresholds = new ThresholdRules(plan, builtIn.concern());
            if (!thresholds.isEmpty()) {
                parts.add(thresholds);
            }
            return new ProfileRules(List.copyOf(parts));
        };
    }

    public Concern concern() {
        return parts.get(0).concern();
    }

    boolean hasYamlRules() {
        return parts.stream().anyMatch(ThresholdRules.class::isInstance);
    }

    /** Returns these rules and one more of the same concern. */
    ProfileRules plus(ConcernRule more) {
        return new ProfileRules(Stream.concat(parts.stream(), Stream.of(more)).toList());
    }
}
