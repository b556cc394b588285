package io.quorumwatch.fleet.transport.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import io.quorumwatch.config.FleetConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One attempt to join the fleet. If it fails or is abandoned, its Hazelcast instance is terminated, which frees its ports for the next. */
final class JoinAttempt {

    /** Hazelcast itself gives up on its peers after 45 s, and starts alone. */
    static final Duration TIMEOUT = Duration.ofSeconds(85);

    /** The next attempt starts after this long, even if the termination hangs too. */
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(15);

    private final JoinListener listener = new JoinListener();
    private final Promise<FleetNode> result = Promise.promise();
    private final CompletableFuture<Void> terminated = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();
    private final long startedNanos;
    private final Future<FleetNode> work;
    private volatile @Nullable FleetNode node;

    /** {@code connect} deploys the agent's verticles on the node, which is part of the attempt. */
    JoinAttempt(
            FleetConfig config,
            PeerDiscovery.Resolver resolver,
            KnownHosts known,
            long nanos,
            Function<FleetNode, Future<?>> connect) {
        startedNanos = nanos;
        work = FleetNode.join(config, FleetNode.Role.AGENT, resolver, known, listener)
                .compose(joined -> {
                    node = joined;
                    return decided.get()
                            ? joined.close().compose(closed -> Future.failedFuture("abandoned"))
                            : connect.apply(joined).map(joined);
                });
        var unused = work.onComplete(this::succeed, this::fail);
    }

    /** Fails only once the attempt has been terminated, or that has timed out. Completes on an arbitrary thread. */
    Future<FleetNode> result() {
        return result.future();
    }

    void abandonIfOverdue(long nanos) {
        if (nanos - startedNanos >= TIMEOUT.toNanos()) {
            fail(new TimeoutException("the join did not end within " + TIMEOUT.toSeconds() + "s; starting again"));
        }
    }

    /** Whether an attempt that has failed holds no thread and no port any more. */
    boolean hasEnded() {
        return work.isComplete() && terminated.isDone();
    }

    private void succeed(FleetNode joined) {
        if (decided.compareAndSet(false, true)) {
            result.complete(joined);
        }
    }

    private void fail(Throwable failure) {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        Thread terminator = new Thread(this::terminate, "quorumwatch-fleet-terminate");
        terminator.setDaemon(true);
        terminator.start();
        var unused = terminated
                .copy()
                .orTimeout(TERMINATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, timeout) -> result.fail(failure));
    }

    /** Blocks. Termination also ends the calls to Hazelcast in which the attempt may hang. */
    private void terminate() {
        try {
            HazelcastInstance instance = listener.instance();
            if (instance != null) {
                instance.getLifecycleService().terminate();
            }
            FleetNode joined = node;
            if (joined != null) {
                joined.close().await();
            }
            listener.closeGate().await();
        } finally {
            terminated.complete(null);
        }
    }
}
