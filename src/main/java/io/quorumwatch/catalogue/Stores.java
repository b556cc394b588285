package io.quorumwatch.catalogue;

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

    private Stores() {}

    /** Returns the name of the cluster's store, or null if it names none. */
    public static @Nullable String of(WatchPlan plan) {
        String parameter = Declarations.of(plan.catalogue()).storeParameter();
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
