package io.quorumwatch.time;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A Vert.x with real sockets, whose timers follow this clock. Servers and clients share its one event loop, so an exchange over the
 * loopback interface takes a fixed number of iterations of that loop, however busy the machine is.
 */
public final class VirtualVertx implements AgentClock, AutoCloseable {
    public static final Duration STEP = Duration.ofMillis(25);

    /** Enough for a few requests in a row, and for the messages that follow them. */
    private static final int ITERATIONS_PER_STEP = 12;

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final MockTicker ticker = Ticker.newMockTicker();
    private EventLoopGroup loop;
    private final Vertx vertx = Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(1))
            .withTransport(new VirtualTransport())
            .build();

    public Vertx vertx() {
        return vertx;
    }

    @Override
    public Instant wall() {
        return START.plusNanos(nanos());
    }

    @Override
    public long nanos() {
        return ticker.nanoTime();
    }

    /** Lets time pass, and calls the observer on the event loop after each {@link #STEP}. */
    public void run(Duration duration, Runnable observer) throws TimeoutException {
        Promise<Void> done = Promise.promise();
        iterate(duration.dividedBy(STEP) * ITERATIONS_PER_STEP, observer, done);
        Waiting.await(done.future());
    }

    /** Moves the clock while nothing runs, as in a pause of the process. */
    public void pause(Duration duration) throws Exception {
        loop.submit(() -> ticker.advance(duration.toNanos(), TimeUnit.NANOSECONDS))
                .get(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    /** A scheduled task, unlike an executed one, lets the loop poll its sockets first. */
    private void iterate(long remaining, Runnable observer, Promise<Void> done) {
        var unused = loop.schedule(
                        () -> {
                            if (remaining % ITERATIONS_PER_STEP == 0) {
                                observer.run();
                                if (remaining == 0) {
                                    done.complete();
                                    return;
                                }
                                ticker.advance(STEP.toNanos(), TimeUnit.NANOSECONDS);
                            }
                            iterate(remaining - 1, observer, done);
                        },
                        0,
                        TimeUnit.NANOSECONDS)
                .addListener(ran -> {
                    if (!ran.isSuccess()) {
                        done.tryFail(ran.cause());
                    }
                });
    }

    /** Closing waits for timers too. */
    @Override
    public void close() throws Exception {
        var closed = vertx.close();
        long deadline = System.nanoTime() + Waiting.LIMIT.toNanos();
        while (!closed.isComplete() && System.nanoTime() < deadline) {
            ticker.advance(STEP.toNanos(), TimeUnit.NANOSECONDS);
            try {
                loop.submit(() -> {}).await(1);
            } catch (RejectedExecutionException stopped) {
                break;
            }
        }
        Waiting.await(closed);
    }

    private final class VirtualLoop extends MultiThreadIoEventLoopGroup {
        VirtualLoop(ThreadFactory threads) {
            super(1, threads, NioTransport.INSTANCE.ioHandlerFactory());
        }

        @Override
        protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... arguments) {
            return new SingleThreadIoEventLoop(this, executor, handlers) {
                @Override
                public Ticker ticker() {
                    return ticker;
                }
            };
        }
    }

    private final class VirtualTransport extends NioTransport implements Transport {
        @Override
        public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory factory, int ioRatio) {
            // Also the acceptor uses it, so that no second thread takes part in a connection.
            loop = loop == null ? new VirtualLoop(factory) : loop;
            return loop;
        }

        @Override
        public String name() {
            return "virtual";
        }

        @Override
        public boolean available() {
            return true;
        }

        @Override
        public Throwable unavailabilityCause() {
            return null;
        }

        @Override
        public io.vertx.core.spi.transport.Transport implementation() {
            return this;
        }
    }
}
