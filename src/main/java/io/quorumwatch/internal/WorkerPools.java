package io.quorumwatch.internal;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.Callable;

/**
 * The agent's worker pools. It never uses the default pool of Vert.x, which belongs to the host and may be exhausted. Responses have a
 * pool of their own, so that a stalled disk cannot delay them.
 */
public final class WorkerPools {

    private static final String AGENT = "quorumwatch-worker";

    /** Each writer of the state directory can hang on the disk, and must leave threads for discovery and scrapes. */
    private static final int AGENT_THREADS = 20;

    private static final String RESPONSES = "quorumwatch-response";
    private static final int RESPONSE_THREADS = 4;

    private WorkerPools() {}

    /** Returns the options for each of the agent's verticles. A child deployment does not inherit its parent's pool. */
    public static DeploymentOptions deployment() {
        return new DeploymentOptions().setWorkerPoolName(AGENT).setWorkerPoolSize(AGENT_THREADS);
    }

    /** Returns a context with the agent's pool for a verticle that the host has deployed. Call it on that verticle's context. */
    public static Context agentContext(Context deployed) {
        WorkerExecutor workers = deployed.owner().createSharedWorkerExecutor(AGENT, AGENT_THREADS);
        Context own = VertxInternals.withWorkers(deployed, workers);
        // Vert.x closes an executor that is no longer referenced.
        own.put(AGENT, workers);
        return own;
    }

    /** Builds a response off the event loop. Call it on the given context, which may be the host's. */
    public static <T> Future<T> buildResponse(Context context, Callable<T> response) {
        WorkerExecutor workers = context.get(RESPONSES);
        if (workers == null) {
            workers = context.owner().createSharedWorkerExecutor(RESPONSES, RESPONSE_THREADS);
            context.put(RESPONSES, workers);
        }
        return workers.executeBlocking(response, false);
    }
}
