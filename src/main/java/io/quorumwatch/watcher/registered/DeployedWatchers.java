package io.quorumwatch.watcher.registered;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects the watcher verticles of one Vert.x instance with its agent, whichever comes first, and with each later agent. Thread-safe. */
public final class DeployedWatchers implements Shareable {

    private final List<Registration> deployed = new ArrayList<>();
    private @Nullable WatcherRegistry agent;

    private DeployedWatchers() {}

    public static DeployedWatchers of(Vertx vertx) {
        return vertx.sharedData()
                .<String, DeployedWatchers>getLocalMap("quorumwatch.watchers")
                .computeIfAbsent("deployed", absent -> new DeployedWatchers());
    }

    /** Throws an {@link IllegalArgumentException} if the name is taken, or the running agent rejects the watcher. */
    public synchronized void add(Registration watcher) {
        String conflict = watcher.conflictWith(deployed);
        if (conflict != null) {
            throw watcher.reject(conflict);
        }
        if (agent != null) {
            agent.add(watcher.copy());
        }
        deployed.add(watcher);
        watcher.onUndeploy(() -> remove(watcher));
    }

    private synchronized void remove(Registration watcher) {
        deployed.remove(watcher);
    }

    /** Gives the agent the deployed watchers, and those that follow. */
    public synchronized void attach(WatcherRegistry registry) {
        agent = registry;
        for (Registration watcher : List.copyOf(deployed)) {
            registry.adopt(watcher.copy());
        }
    }

    /** Has no effect on another agent. */
    public synchronized void detach(WatcherRegistry registry) {
        if (registry.equals(agent)) {
            agent = null;
            registry.all().stream().filter(Registration::awaitsCluster).forEach(Registration::release);
        }
    }
}
