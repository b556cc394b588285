package io.quorumwatch;

import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.watcher.registered.DeployedWatchers;
import io.quorumwatch.watcher.registered.Registration;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/**
 * A verticle that watches one condition of a cluster. Implement {@link #holds}, and deploy it on the agent's Vert.x instance, before or
 * after the agent. It also works with an agent that replaces that one.
 *
 * <p>The agent calls each instance on that instance's context, and the condition fires if any of them says so. It becomes unknown when
 * the verticle is undeployed.
 *
 * <p>The deployment fails with an {@link IllegalArgumentException} if the options are invalid, the condition's name is taken, or the
 * running agent has no such cluster. An agent that starts later without the cluster logs {@code watcher_idle} instead, and calls the
 * watcher once it has that cluster.
 */
public abstract class ClusterWatcher extends VerticleBase implements Watcher {

    private final String cluster;
    private final WatcherOptions options;

    /** Names the cluster, and declares the condition. */
    protected ClusterWatcher(String cluster, WatcherOptions options) {
        this.cluster = cluster;
        this.options = options;
    }

    /** Override this instead of {@link #start}, for example to open a client. The agent calls {@link #holds} only after it has succeeded. */
    protected Future<?> setUp() throws Exception {
        return Future.succeededFuture();
    }

    @Override
    public final Future<?> start() throws Exception {
        return setUp().map(ready -> {
            DeployedWatchers.of(vertx).add(Registration.ofVerticle(cluster, options, this, context));
            return null;
        });
    }
}
