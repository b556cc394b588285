package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that the host adds at run time, on top of those of the configuration. Changes that arrive while another is being applied
 * are applied as one, and none overlaps a reload. Used on the agent's context only.
 */
final class ClusterChanges {

    private final Function<AgentConfig, Future<Void>> apply;
    private final Map<String, ClusterConfig> added = new LinkedHashMap<>();
    private AgentConfig configured;

    /** The change that has not begun yet, and that further additions and removals join. */
    private @Nullable Future<Void> queued;

    private Future<?> lastChange = Future.succeededFuture();
    private Future<?> reloads = Future.succeededFuture();

    /** {@code apply} makes the agent watch exactly the clusters of its argument. */
    ClusterChanges(AgentConfig configured, Function<AgentConfig, Future<Void>> apply) {
        this.configured = configured;
        this.apply = apply;
    }

    /** Throws {@link IllegalArgumentException} if the name is taken. */
    void checkAddition(String name) {
        if (has(name)) {
            throw new IllegalArgumentException("there is already a cluster " + name);
        }
    }

    Future<Void> add(ClusterConfig cluster) {
        added.put(cluster.name(), cluster);
        return enqueue();
    }

    /** Throws {@link IllegalArgumentException} for a cluster of the configuration, unless it is a Raft group with a handler. */
    void checkRemoval(String name) {
        if (configured.clusters().stream()
                .anyMatch(cluster -> cluster.name().equals(name) && !OwnRaftMembers.needsHandler(cluster))) {
            throw new IllegalArgumentException(
                    name + " is in the agent's configuration, so reload the configuration without it");
        }
    }

    boolean has(String name) {
        return added.containsKey(name) || names(configured).contains(name);
    }

    Future<Void> remove(String name) {
        if (!has(name)) {
            return lastChange.otherwiseEmpty().mapEmpty();
        }
        added.remove(name);
        configured = configured.withClusters(configured.clusters().stream()
                .filter(cluster -> !cluster.name().equals(name))
                .toList());
        return enqueue();
    }

    /** Runs a reload after the pending additions and removals. It does not wait for an earlier reload, which it may replace. */
    Future<Void> reload(Supplier<Future<Void>> steps) {
        Future<Void> reload = lastChange.transform(changed -> steps.get());
        reloads = reloads.isComplete() ? reload : Future.join(reloads, reload);
        return reload;
    }

    /** Replaces the configuration. Its clusters replace the added ones of the same name. */
    void configure(AgentConfig next) {
        configured = next;
        added.keySet().removeAll(names(next));
    }

    /** Returns the configuration with the added clusters. */
    AgentConfig addTo(AgentConfig config) {
        Set<String> taken = names(config);
        Stream<ClusterConfig> more = added.values().stream().filter(cluster -> !taken.contains(cluster.name()));
        return config.withClusters(
                Stream.concat(config.clusters().stream(), more).toList());
    }

    private Future<Void> enqueue() {
        if (queued != null) {
            return queued;
        }
        Promise<Void> done = Promise.promise();
        Future<?> earlier = Future.join(lastChange, reloads);
        queued = done.future();
        lastChange = done.future();
        earlier.transform(ended -> {
                    queued = null;
                    return apply.apply(addTo(configured));
                })
                .onComplete(done);
        return done.future();
    }

    static Set<String> names(AgentConfig config) {
        return config.clusters().stream().map(ClusterConfig::name).collect(Collectors.toSet());
    }
}
