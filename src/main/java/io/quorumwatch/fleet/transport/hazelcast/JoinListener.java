package io.quorumwatch.fleet.transport.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the instance of a join in progress, and recovers why the join failed. Hazelcast throws only "Node failed to start!" and logs the reason, such as a member's refusal of its version.
 * It is a lifecycle listener because configured listeners are the only code that gets the instance before it joins.
 */
final class JoinListener implements LifecycleListener, HazelcastInstanceAware {

    private static final int MAX_ERRORS = 2;
    private static final int MAX_LENGTH = 300;

    /** A set, because each repeated join request is refused again. */
    private final Set<String> errors = new CopyOnWriteArraySet<>();

    private volatile @Nullable HazelcastInstance instance;
    private volatile @Nullable GatedPort gate;

    @Override
    public void setHazelcastInstance(HazelcastInstance starting) {
        instance = starting;
        starting.getLoggingService().addLogListener(Level.SEVERE, this::record);
    }

    /** Null until Hazelcast begins to start. */
    @Nullable
    HazelcastInstance instance() {
        return instance;
    }

    void opened(GatedPort port) {
        gate = port;
    }

    /** Frees the membership port of an agent. It may be called more than once. */
    Future<Void> closeGate() {
        GatedPort port = gate;
        return port == null ? Future.succeededFuture() : port.close();
    }

    @Override
    public void stateChanged(LifecycleEvent event) {}

    /** Returns the failure, with the first errors that Hazelcast logged as its message if there are any. */
    Throwable explain(Throwable failure) {
        return errors.isEmpty()
                ? failure
                : new IllegalStateException("cannot join the fleet: " + String.join(" ", errors), failure);
    }

    private synchronized void record(LogEvent event) {
        // The message starts with this member's address, cluster name and version, each in brackets.
        String message = String.valueOf(event.getLogRecord().getMessage()).replaceFirst("^\\S+ \\[\\S+] \\[\\S+] ", "");
        if (errors.size() < MAX_ERRORS) {
            errors.add(message.substring(0, Math.min(message.length(), MAX_LENGTH)));
        }
    }
}
