package io.quorumwatch.notify;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.client.Failure;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File descriptors that are set aside, so that an agent that has run out of them can still notify. They are unconnected sockets, which
 * open and close without blocking. Confined to the notifier's context.
 */
final class SpareDescriptors implements AutoCloseable {

    /** A request needs one at a time, but another part of the agent can take a released one first. */
    static final int COUNT = 16;

    /** The JDK frees the descriptor of a closed connection only at the event loop's next select. */
    static final Duration REFILL_DELAY = Duration.ofMillis(5);

    private static final Logger logger = LoggerFactory.getLogger(SpareDescriptors.class);

    /** Opens one descriptor. */
    interface Source {
        Closeable open() throws IOException;
    }

    private final Source source;
    private final Alarm refill;
    private final Deque<Closeable> spares = new ArrayDeque<>();
    private boolean closed;

    SpareDescriptors(Timers timers, AgentClock clock) {
        this(SocketChannel::open, timers, clock);
    }

    SpareDescriptors(Source source, Timers timers, AgentClock clock) {
        this.source = source;
        refill = new Alarm(timers, clock, this::fill);
        fill();
    }

    /** Runs the action. While it fails for lack of a descriptor, releases a spare one and runs it again. */
    <T> Future<T> lendTo(Supplier<Future<T>> action) {
        fill();
        return attempt(action, COUNT).andThen(ended -> refillSoon());
    }

    private <T> Future<T> attempt(Supplier<Future<T>> action, int retries) {
        return action.get().recover(failure -> {
            if (retries == 0
                    || spares.isEmpty()
                    || Failure.classify(failure).kind() != RequestFailure.Kind.AGENT_DESCRIPTORS) {
                return Future.failedFuture(failure);
            }
            releaseOne();
            return attempt(action, retries - 1);
        });
    }

    /** Takes back what was lent. Call it after closing a connection that an action has opened. */
    void refillSoon() {
        if (!closed && spares.size() < COUNT) {
            refill.setIn(REFILL_DELAY);
        }
    }

    /** Sets aside as many of the missing descriptors as are free. */
    private void fill() {
        try {
            while (!closed && spares.size() < COUNT) {
                spares.push(source.open());
            }
        } catch (IOException e) {
            logger.atDebug().setCause(e).log("spare_descriptor_unavailable");
        }
    }

    @Override
    public void close() {
        closed = true;
        refill.cancel();
        while (!spares.isEmpty()) {
            releaseOne();
        }
    }

    private void releaseOne() {
        try {
            spares.pop().close();
        } catch (IOException e) {
            logger.atDebug().setCause(e).log("spare_descriptor_not_closed");
        }
    }
}
