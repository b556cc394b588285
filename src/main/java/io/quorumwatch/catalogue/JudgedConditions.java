package io.quorumwatch.catalogue;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What is judged of clusters that are watched together. */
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

    /** The conditions that somebody judges for each cluster: those of its own plan, and of its universe where it shares one. */
    public static Map<String, Set<Condition>> of(Collection<WatchPlan> plans) {
        Map<String, Set<Condition>> judged = new HashMap<>();
        Stream.concat(plans.stream(), WatchPlan.sharingUniverses(plans).stream())
                .forEach(plan -> {
                    Set<Condition> conditions =
                            judged.computeIfAbsent(plan.watched(), name -> EnumSet.noneOf(Condition.class));
                    plan.conditions().values().forEach(conditions::addAll);
                });
        return judged;
    }
}
