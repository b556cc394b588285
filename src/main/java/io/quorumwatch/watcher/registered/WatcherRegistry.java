package io.quorumwatch.watcher.registered;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registered watchers of an agent, by cluster and condition. Thread-safe; reading takes no lock. */
public final class WatcherRegistry {

    private static final Logger logger = LoggerFactory.getLogger(WatcherRegistry.class);

    private final Map<String, SortedMap<String, List<Registration>>> clusters = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The catalogue of each configured cluster's profile; null until the configuration is known. */
    private @Nullable Map<String, Catalogue> profiles;

    /** Calls the listener after every change, on the thread that made it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Sets the configured clusters. The first call validates the earlier registrations, and throws as {@link #add} does. After a reload, a
     * watcher that no longer fits is logged, and stays idle until it fits again.
     */
    public synchronized void configure(Map<String, Catalogue> configured) {
        boolean first = profiles == null;
        for (Registration registration : all()) {
            String problem = problem(registration, configured);
            if (problem != null && first) {
                throw new IllegalArgumentException("watcher '" + registration.key() + "': " + problem);
            } else if (problem != null) {
                logIdle(registration, problem);
            }
        }
        profiles = new HashMap<>(configured);
    }

    /**
     * Adds a watcher or another instance of it, or replaces one whose verticle was undeployed.
     *
     * @throws IllegalArgumentException if the cluster is not configured, or the condition's name is taken
     */
    public synchronized void add(Registration registration) {
        String problem = conflict(registration);
        if (problem == null && profiles != null) {
            problem = problem(registration, profiles);
        }
        if (problem != null) {
            throw registration.reject(problem);
        }
        put(registration);
    }

    /** Adds a watcher that was deployed before the agent. Its mistakes are logged, because they must not stop the agent. */
    synchronized void adopt(Registration registration) {
        String conflict = conflict(registration);
        if (conflict != null) {
            registration.release();
            logIdle(registration, conflict);
            return;
        }
        String problem = profiles == null ? null : problem(registration, profiles);
        if (problem != null) {
            logIdle(registration, problem);
        }
        put(registration);
    }

    private @Nullable String conflict(Registration registration) {
        return registration.conflictWith(instances(registration.cluster(), registration.key()));
    }

    private void put(Registration registration) {
        List<Registration> instances = new ArrayList<>(instances(registration.cluster(), registration.key()));
        instances.removeIf(Registration::isUndeployed);
        instances.add(registration);
        registration.onUndeploy(this::changed);
        clusters.computeIfAbsent(registration.cluster(), name -> new ConcurrentSkipListMap<>())
                .put(registration.key(), List.copyOf(instances));
        changed();
    }

    /** Removes every instance of a watcher, if it is registered. */
    public synchronized void remove(String cluster, String condition) {
        List<Registration> removed = of(cluster).remove(condition);
        if (removed != null) {
            clusters.computeIfPresent(cluster, (name, rest) -> rest.isEmpty() ? null : rest);
            removed.forEach(Registration::release);
            changed();
        }
    }

    /** Removes the watchers of a cluster, except those that wait for it to be added again. */
    public synchronized void removeAll(String cluster) {
        for (String condition : List.copyOf(of(cluster).keySet())) {
            if (instances(cluster, condition).stream().noneMatch(Registration::awaitsCluster)) {
                remove(cluster, condition);
            }
        }
    }

    /** The conditions that are registered for the cluster, ordered by name. */
    public List<CatalogueEntry> conditions(String cluster) {
        return of(cluster).values().stream()
                .map(instances -> instances.get(0).declaration().entry())
                .toList();
    }

    List<Registration> instances(String cluster, String condition) {
        return of(cluster).getOrDefault(condition, List.of());
    }

    List<Registration> all() {
        return clusters.values().stream()
                .flatMap(conditions -> conditions.values().stream())
                .flatMap(List::stream)
                .toList();
    }

    private SortedMap<String, List<Registration>> of(String cluster) {
        return clusters.getOrDefault(cluster, new TreeMap<>());
    }

    private void changed() {
        listeners.forEach(Runnable::run);
    }

    private static @Nullable String problem(Registration registration, Map<String, Catalogue> configured) {
        Catalogue profile = configured.get(registration.cluster());
        if (profile == null) {
            return "there is no cluster '" + registration.cluster() + "'; expected one of "
                    + new TreeSet<>(configured.keySet());
        }
        return registration.declaration().clashesWith(profile)
                ? "the profile of " + registration.cluster() + " already uses this name; choose another"
                : null;
    }

    private static void logIdle(Registration registration, String problem) {
        logger.atWarn()
                .addKeyValue("cluster_id", registration.cluster())
                .addKeyValue("condition", registration.key())
                .addKeyValue("error", problem)
                .log("watcher_idle");
    }
}
