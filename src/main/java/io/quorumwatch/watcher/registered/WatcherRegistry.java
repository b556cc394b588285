package io.quorumwatch.watcher.registered;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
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

    private final Map<String, SortedMap<String, Registration>> clusters = new ConcurrentHashMap<>();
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
                throw invalid(registration, problem);
            } else if (problem != null) {
                logger.atWarn()
                        .addKeyValue("cluster_id", registration.cluster())
                        .addKeyValue("condition", registration.key())
                        .addKeyValue("error", problem)
                        .log("watcher_idle");
            }
        }
        profiles = new HashMap<>(configured);
    }

    /**
     * Adds a watcher, or replaces one whose verticle was undeployed.
     *
     * @throws IllegalArgumentException if the cluster is not configured, or the condition's name is taken
     */
    public synchronized void add(Registration registration) {
        Registration previous = get(registration.cluster(), registration.key());
        String problem = profiles == null ? null : problem(registration, profiles);
        if (previous != null && !previous.isUndeployed()) {
            problem = "it is already registered for " + registration.cluster();
        }
        if (problem != null) {
            registration.release();
            throw invalid(registration, problem);
        }
        registration.onUndeploy(this::changed);
        clusters.computeIfAbsent(registration.cluster(), name -> new ConcurrentSkipListMap<>())
                .put(registration.key(), registration);
        changed();
    }

    /** Removes a watcher, if it is registered. */
    public synchronized void remove(String cluster, String condition) {
        Registration removed = of(cluster).remove(condition);
        if (removed != null) {
            clusters.computeIfPresent(cluster, (name, rest) -> rest.isEmpty() ? null : rest);
            removed.release();
            changed();
        }
    }

    /** Removes the watchers of a cluster. */
    public synchronized void removeAll(String cluster) {
        List.copyOf(of(cluster).keySet()).forEach(condition -> remove(cluster, condition));
    }

    /** The conditions that are registered for the cluster, ordered by name. */
    public List<CatalogueEntry> conditions(String cluster) {
        return of(cluster).values().stream()
                .map(registration -> registration.declaration().entry())
                .toList();
    }

    @Nullable
    Registration get(String cluster, String condition) {
        return of(cluster).get(condition);
    }

    List<Registration> all() {
        return clusters.values().stream()
                .flatMap(registrations -> registrations.values().stream())
                .toList();
    }

    private SortedMap<String, Registration> of(String cluster) {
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

    private static IllegalArgumentException invalid(Registration registration, String problem) {
        return new IllegalArgumentException("watcher '" + registration.key() + "': " + problem);
    }
}
