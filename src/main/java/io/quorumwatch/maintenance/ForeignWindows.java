package io.quorumwatch.maintenance;

import io.quorumwatch.config.alerting.Maintenance;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Recognizes the windows and reservations of an agent that watches other servers under the same name, as after a configuration was copied.
 * Other addresses alone prove nothing, because members move. So the fleet must also have found such an agent. Used on the
 * manager's context.
 */
final class ForeignWindows {

    private record Use(String window, String cluster) {}

    /** A window stays our own while its members move, and stays foreign after its agent has left. */
    private final Map<Use, Boolean> foreign = new HashMap<>();

    private Map<String, Set<String>> addresses = Map.of();
    private Predicate<String> isDisputed = cluster -> false;

    /** Sets the address fingerprints of each cluster. */
    void configure(Map<String, Set<String>> clusters) {
        addresses = clusters;
    }

    /** Sets the test of whether another agent watches other servers under a cluster's name. */
    void useDisputes(Predicate<String> disputed) {
        isDisputed = disputed;
    }

    /** Returns the window with some addresses of its clusters. One for all clusters gets only those that need them. */
    Window withAddresses(Window window) {
        Set<String> some = new LinkedHashSet<>();
        addresses.forEach((cluster, all) -> {
            if (window.scope().clusters().contains(cluster)
                    || (window.scope().isOn(cluster) && isDisputed.test(cluster))) {
                all.stream().limit(Window.MAX_ADDRESSES).forEach(some::add);
            }
        });
        return new Window(window.id(), window.scope(), window.author(), null, some, null);
    }

    /** A window without addresses, as from an earlier release, is never foreign. */
    boolean isForeign(Window window, String cluster) {
        Set<String> own = addresses.getOrDefault(cluster, Set.of());
        if (window.addresses().isEmpty() || own.isEmpty()) {
            return false;
        }
        Use use = new Use(window.id(), cluster);
        if (!Collections.disjoint(window.addresses(), own)) {
            foreign.put(use, false);
        } else if (isDisputed.test(cluster)) {
            foreign.putIfAbsent(use, true);
        }
        return foreign.getOrDefault(use, false);
    }

    /** Returns the window without the clusters for which it is foreign; nothing if none remains. */
    Optional<Window> ownPart(Window window) {
        Maintenance scope = window.scope();
        Set<String> clusters = new LinkedHashSet<>(scope.clusters().isEmpty() ? addresses.keySet() : scope.clusters());
        if (!clusters.removeIf(cluster -> isForeign(window, cluster))) {
            return Optional.of(window);
        }
        Maintenance narrowed =
                new Maintenance(clusters, scope.members(), scope.from(), scope.until(), scope.outage(), scope.reason());
        return clusters.isEmpty() ? Optional.empty() : Optional.of(new Window(window.id(), narrowed, window.author()));
    }

    /** Forgets the windows that are no longer stored. */
    void retain(Predicate<String> isStored) {
        foreign.keySet().removeIf(use -> !isStored.test(use.window()));
    }
}
