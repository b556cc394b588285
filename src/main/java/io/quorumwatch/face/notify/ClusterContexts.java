package io.quorumwatch.face.notify;

import io.quorumwatch.catalogue.WatchPlan;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The current labels, texts and links of all clusters. Thread-safe. */
final class ClusterContexts {

    private Map<String, WatchPlan> plans = Map.of();

    /** The resolution of a removed cluster's incident must be routed by the same labels as its opening. */
    private Map<String, WatchPlan> previousPlans = Map.of();

    private Supplier<@Nullable String> baseUrl = () -> null;
    private @Nullable URI runbook;
    private boolean changed;

    synchronized void useBaseUrl(Supplier<@Nullable String> externalUrl) {

        baseUrl = externalUrl;
    }

    synchronized void useRunbook(@Nullable URI url) {
        runbook = url;
        changed = true;
    }

    synchronized void watch(Collection<WatchPlan> watched) {
        Map<String, WatchPlan> next = watched.stream().collect(Collectors.toMap(WatchPlan::watched, plan -> plan));
        if (!next.keySet().containsAll(plans.keySet())) {
            previousPlans = plans;
        }
        plans = next;
        changed = true;
    }

    /** Whether anything may have changed since the last call. */
    synchronized boolean takeChanged() {
        boolean result = changed;
        changed = false;
        return result;
    }

    synchronized ClusterContext get(String cluster) {
        WatchPlan plan = (plans.containsKey(cluster) ? plans : previousPlans).get(cluster);
        return ClusterContext.of(cluster, plan, baseUrl.get(), runbook);
    }
}
