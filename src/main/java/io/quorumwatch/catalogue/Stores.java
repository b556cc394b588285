package io.quorumwatch.catalogue;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster depends on which. A store is a watched cluster that another cannot serve without, such as Patroni's etcd.
 *
 * @hidden
 */
public final class Stores {

    /** The time that a dependent has to return after its store. */
    public static final Duration RETURN_WITHIN = Duration.ofMinutes(2);

    private Stores() {}

    /** Returns the name of the cluster's store, or null if it names none. */
    public static @Nullable String of(WatchPlan plan) {
        String parameter = Declarations.of(plan.catalogue()).storeParameter();
        return parameter == null ? null : nameIn(plan, parameter);
    }

    /**
     * Returns the cluster in the parameter {@code dcs}, or else the store; null if it names neither. Unless that parameter has the type
     * {@code store}, the profile has not declared that the cluster cannot serve without it.
     */
    public static @Nullable String dcsOf(WatchPlan plan) {
        String dcs = nameIn(plan, "dcs");
        return dcs == null ? of(plan) : dcs;
    }

    private static @Nullable String nameIn(WatchPlan plan, String parameter) {
        return plan.cluster().parameters().values().get(parameter) instanceof String name ? name : null;
    }

    /** Returns the sorted names of the clusters that depend on each store. */
    public static Map<String, List<String>> dependents(Collection<WatchPlan> plans) {
        return plans.stream()
                .filter(plan -> of(plan) != null)
                .sorted(Comparator.comparing(WatchPlan::watched))
                .collect(Collectors.groupingBy(
                        plan -> Objects.requireNonNull(of(plan)),
                        Collectors.mapping(WatchPlan::watched, Collectors.toList())));
    }
}
