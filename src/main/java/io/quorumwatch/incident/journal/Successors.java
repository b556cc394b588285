package io.quorumwatch.incident.journal;

import io.quorumwatch.catalogue.WatchPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which cluster continues the state of an earlier one: that of the same name, or else a new one with the same members. */
public final class Successors {

    private Successors() {}

    /** Returns the name of each earlier cluster's successor among the plans. A cluster that is missing from the result was removed. */
    public static Map<String, String> of(Collection<ClusterMemory> earlier, Collection<WatchPlan> plans) {
        Map<String, WatchPlan> unclaimed = new TreeMap<>();
        plans.forEach(plan -> unclaimed.put(plan.watched(), plan));
        Map<String, String> successors = new HashMap<>();
        Map<String, ClusterMemory> missing = new TreeMap<>();
        for (ClusterMemory memory : earlier) {
            if (unclaimed.remove(memory.watched()) == null) {
                missing.put(memory.watched(), memory);
            } else {
                successors.put(memory.watched(), memory.watched());
            }
        }
        if (missing.isEmpty()) {
            return successors;
        }
        Map<String, List<String>> byAddress = new HashMap<>();
        unclaimed.forEach((name, plan) -> ClusterMemory.addressesOf(plan)
                .forEach(address -> byAddress
                        .computeIfAbsent(address, key -> new ArrayList<>())
                        .add(name)));
        missing.forEach((name, memory) -> {
            Map<String, Integer> shared = new TreeMap<>();
            memory.addresses().stream()
                    .flatMap(address -> byAddress.getOrDefault(address, List.of()).stream())
                    .filter(unclaimed::containsKey)
                    .forEach(candidate -> shared.merge(candidate, 1, Integer::sum));
            shared.entrySet().stream()
                    .filter(candidate ->
                            2 * candidate.getValue() > memory.addresses().size())
                    .max(Map.Entry.comparingByValue())
                    .ifPresent(best -> {
                        unclaimed.remove(best.getKey());
                        successors.put(name, best.getKey());
                    });
        });
        return successors;
    }
}
