package io.quorumwatch.internal.time;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.VertxBootstrap;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A Vert.x with real sockets, whose timers follow this clock. Servers and clients share its one event loop, so an exchange over the
 * loopback interface takes a fixed number of iterations of that loop, however busy the machine is. Work on a worker thread takes no time.
 *
 * <p>The clock moves only in {@link #run}, {@link #await} and {@link #eventually}. In between, servers still respond.
 */
public final class VirtualVertx implements AgentClock, AutoCloseable {
    public static final Duration STEP = Duration.ofMillis(25);

    /** Enough for a few requests in a row, and for the messages that follow them. A step ends sooner if the loop is idle. */
    private static final int ITERATIONS_PER_STEP = 12;

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** The bound of a wait, on this clock. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Long enough for every output of an agent to show what one of them shows, and shorter than an agent's shutdown. */
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(400);

    private final MockTicker ticker = Ticker.newMockTicker();
    private final AtomicInteger workerTasks = new AtomicInteger();
    private final List<BooleanSupplier> otherWork = new CopyOnWriteArrayList<>();
    private final List<Vertx> instances = new ArrayList<>();
    private volatile Duration wallOffset = Duration.ZERO;
    private volatile boolean workerStarted;
    private boolean socketWasReady;
    private VirtualLoop loop;
    private final Vertx vertx = newVertx();

    public Vertx vertx() {
        return vertx;
    }

    /** Another instance on the same clock and event loop, for a second agent. It is closed with the first. */
    public Vertx newVertx() {
        Vertx created = VertxBootstrap.create()
                .options(new VertxOptions().setEventLoopPoolSize(1))
                .transport(new VirtualTransport())
                .executorServiceFactory((threads, concurrency, size) -> new CountingPool(size, threads))
                .init()
                .vertx();
        instances.add(created);
        return created;
    }

    /** Holds the clock while a thread that Vert.x does not own is busy. The condition is evaluated on the event loop. */
    public void holdWhile(BooleanSupplier busy) {
        otherWork.add(busy);
    }

    @Override
    public Instant wall() {
        return START.plusNanos(nanos()).plus(wallOffset);
    }

    @Override
    public long nanos() {
        return ticker.nanoTime();
    }

    /** Moves the wall clock alone, as a correction by hand does. */
    public void moveWall(Duration by) {
        wallOffset = wallOffset.plus(by);
    }

    public void run(Duration duration) {
        run(duration, () -> {});
    }

    /** Lets time pass, and calls the observer on the event loop after each {@link #STEP}. */
    public void run(Duration duration, Runnable observer) {
        runUntil(duration, () -> {
            observer.run();
            return false;
        });
    }

    /** Lets time pass until the future is complete, and returns its result or throws its failure. */
    @CanIgnoreReturnValue
    public <T> T await(Future<T> future) {
        runUntil(LIMIT, future::isComplete);
        if (!future.isComplete()) {
            throw new AssertionError("not complete after " + LIMIT + " of virtual time");
        }
        return future.await();
    }

    /** Lets time pass until the assertions pass, and then a little longer, so that the test may read any other output once. */
    public void eventually(String what, Eventually.Assertions assertions) {
        long deadline = nanos() + LIMIT.toNanos();
        boolean passed = false;
        while (!passed) {
            try {
                assertions.run();
                passed = true;
            } catch (Exception | AssertionError notYet) {
                if (nanos() >= deadline) {
                    throw new AssertionError(
                            "not within " + LIMIT + " of virtual time: " + what + "; " + notYet.getMessage(), notYet);
                }
            }
            run(BETWEEN_ATTEMPTS);
        }
    }

    /** Gets a response while time passes, for a route that waits for a timer or a scrape. Other routes need no time. */
    public String get(URI url) {
        HttpClientAgent client = vertx.createHttpClient();
        return await(OnLoop.ask(
                                vertx,
                                () -> client.request(new RequestOptions().setAbsoluteURI(url.toString()))
                                        .compose(request -> request.send().compose(HttpClientResponse::body)))
                        .eventually(client::close))
                .toString();
    }

    /** Only a clock that has stopped fails the run, however slowly it advances. */
    private void runUntil(Duration longest, BooleanSupplier finished) {
        Promise<Void> done = Promise.promise();
        iterate(longest.dividedBy(STEP) * ITERATIONS_PER_STEP, finished, done);
        while (true) {
            long before = nanos();
            try {
                Waiting.await(done.future());
                return;
            } catch (TimeoutException slow) {
                if (nanos() == before) {
                    throw new AssertionError("the event loop or a worker is blocked", slow);
                }
            }
        }
    }

    private boolean isWorking(boolean endOfStep) {
        return workerTasks.get() > 0 || (endOfStep && otherWork.stream().anyMatch(BooleanSupplier::getAsBoolean));
    }

    /** Moves the clock while nothing runs, as in a pause of the process. */
    public void pause(Duration duration) throws Exception {
        loop.submit(() -> ticker.advance(duration.toNanos(), TimeUnit.NANOSECONDS))
                .get(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    /** A scheduled task, unlike an executed one, lets the loop poll its sockets first. */
    private void iterate(long remaining, BooleanSupplier finished, Promise<Void> done) {
        var unused = loop.schedule(
                        () -> {
                            if (isWorking(remaining % ITERATIONS_PER_STEP == 0)) {
                                // Leaves the CPU to the worker.
                                LockSupport.parkNanos(500_000);
                                iterate(remaining, finished, done);
                                return;
                            }
                            long left = remaining - skippable(remaining % ITERATIONS_PER_STEP);
                            if (left % ITERATIONS_PER_STEP == 0) {
                                if (finished.getAsBoolean() || left == 0) {
                                    done.complete();
                                    return;
                                }
                                ticker.advance(STEP.toNanos(), TimeUnit.NANOSECONDS);
                            }
                            iterate(left - 1, finished, done);
                        },
                        0,
                        TimeUnit.NANOSECONDS)
                .addListener(ran -> {
                    if (!ran.isSuccess()) {
                        done.tryFail(ran.cause());
                    }
                });
    }

    /** The timers run in a step's first iteration, so only a later one can show that they have left nothing to do. */
    private long skippable(long leftInStep) {
        boolean idle = leftInStep < ITERATIONS_PER_STEP - 1
                && !socketWasReady
                && !workerStarted
                && ((SingleThreadIoEventLoop) loop.next()).pendingTasks() == 0
                && !isWorking(true);
        workerStarted = false;
        return idle ? leftInStep : 0;
    }

    /** Closing waits for timers too. */
    @Override
    public void close() throws InterruptedException {
        try {
            var unused = await(Future.join(instances.stream().map(Vertx::close).toList()));
        } finally {
            loop.terminate();
        }
    }

    private final class CountingPool extends ThreadPoolExecutor {
        CountingPool(int size, ThreadFactory threads) {
            super(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        }

        @Override
        public void execute(Runnable task) {
            workerTasks.incrementAndGet();
            workerStarted = true;
            try {
                super.execute(task);
            } catch (RejectedExecutionException closed) {
                workerTasks.decrementAndGet();
                throw closed;
            }
        }

        @Override
        protected void afterExecute(Runnable task, Throwable failure) {
            workerTasks.decrementAndGet();
        }

        @Override
        public List<Runnable> shutdownNow() {
            List<Runnable> dropped = super.shutdownNow();
            workerTasks.addAndGet(-dropped.size());
            return dropped;
        }
    }

    private final class VirtualLoop extends MultiThreadIoEventLoopGroup {
        VirtualLoop(ThreadFactory threads) {
            super(1, threads, NioTransport.INSTANCE.ioHandlerFactory());
        }

        /** The loop outlives each Vert.x instance, because it drives the clock. */
        @Override
        public io.netty.util.concurrent.Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
            return ImmediateEventExecutor.INSTANCE.newSucceededFuture(null);
        }

        /** Netty ends a loop only after its clock has moved. */
        void terminate() throws InterruptedException {
            var terminated = super.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            long deadline = System.nanoTime() + Waiting.LIMIT.toNanos();
            while (!terminated.await(1) && System.nanoTime() < deadline) {
                ticker.advance(STEP.toNanos(), TimeUnit.NANOSECONDS);
            }
        }

        @Override
        protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... arguments) {
            return new SingleThreadIoEventLoop(this, executor, handlers) {
                @Override
                public Ticker ticker() {
                    return ticker;
                }

                @Override
                protected int runIo() {
                    int ready = super.runIo();
                    socketWasReady = ready > 0;
                    return ready;
                }
            };
        }
    }

    private final class VirtualTransport extends NioTransport {
        @Override
        public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory factory, int ioRatio) {
            // Also the acceptor uses it, so that no second thread takes part in a connection.
            loop = loop == null ? new VirtualLoop(factory) : loop;
            return loop;
        }
    }
}
