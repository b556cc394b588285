package io.quorumwatch.catalogue;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What is judged of clusters that are watched together.
 *
 * @hidden
 */
public final class JudgedConditions {

    private JudgedConditions() {}

    /** Like {@link #of}, including the conditions that profiles define. */
    public static Map<String, Set<ConditionSpec>> enabled(Collection<WatchPlan> plans) {
        Map<String, Set<ConditionSpec>> enabled = new HashMap<>();
        Stream.concat(plans.stream(), WatchPlan.sharingUniverses(plans).stream())
                .forEach(plan -> enabled.computeIfAbsent(plan.watched(), name -> new TreeSet<>(ConditionSpec.ORDER))
                        .addAll(plan.enabled()));
        return enabled;
    }
}
