package io.quorumwatch.cli.agent;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.quorumwatch.Agent;
import io.quorumwatch.Agents;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.EagerMetricsFactory;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.web.RouteSet;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.net.BindException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The life of one agent in a process of its own: from its start until somebody stops it. */
public final class AgentRun {

    /**
     * A start that goes on for so long is spoken of, and again after the same time. It is no failure: a thousand members on half a
     * processor need longer, for nothing is compiled yet, and who began anew would need as long again.
     */
    private static final Duration SLOW_START = Duration.ofSeconds(30);

    /** Includes up to 15 s for handing clusters over to other agents of a fleet. */
    private static final Duration STOP = Duration.ofSeconds(25);

    private static final Logger logger = LoggerFactory.getLogger(AgentRun.class);

    /** A look must be judged within milliseconds, so a loop that is busy for this long is worth a line in the log. */
    private static final long BLOCKED_MILLIS = 500;

    /**
     * One event loop for each processor, half of what Vert.x has by default: each reading goes to a dozen subscribers, and every
     * further loop among them has to be woken up for it. Measured with {@code LookBenchmark}. Two at least, so that a busy one
     * does not stop all, and no more for a small configuration, because each idle loop wakes twice a second.
     */
    private static final int LOOPS = "small".equals(System.getProperty("quorumwatch.size"))
            ? 2
            : Math.max(2, Runtime.getRuntime().availableProcessors());

    private final Vertx vertx;
    private final PrometheusMeterRegistry registry;
    private volatile Supplier<Future<Void>> stopAgent = Future::succeededFuture;
    private volatile boolean stopping;
    private final CountDownLatch stopped = new CountDownLatch(1);

    public AgentRun() {
        registry = VertxMetrics.newRegistry();
        registerProcessMetrics(registry.getPrometheusRegistry());
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(LOOPS)
                .setMaxEventLoopExecuteTime(BLOCKED_MILLIS)
                .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false))
                .setAddressResolverOptions(
                        SystemResolver.options().setQueryTimeout(1000).setCacheMaxTimeToLive(30));
        vertx = VertxInternals.create(
                EagerMetricsFactory.enableMetrics(options), new EagerMetricsFactory(registry), GrowingPool::new);
        SystemResolver.addFallback(vertx);
    }

    /** Only the executable does this; a host application instruments its own JVM. */
    private static void registerProcessMetrics(PrometheusRegistry registry) {
        ProcessMetrics.builder().register(registry);
        JvmMemoryMetrics.builder().register(registry);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmThreadsMetrics.builder().register(registry);
    }

    public Vertx vertx() {
        return vertx;
    }

    /** Starts the agent and waits until it serves. */
    public Agent start(AgentConfig config, Profiles profiles, List<RouteSet> routes)
            throws InvalidConfigException, InterruptedException {
        Agent starting = new Agent(
                new AgentRuntime(config, registry, profiles, new SystemClock(), Agents.loadWebConfig(config), routes)
                        .interceptBus());
        deploy(starting, starting::shutDown, config);
        return starting;
    }

    /** Like {@link #start}, for the demo, whose reset needs more than the API of {@link Agent}. */
    public AgentRuntime startRuntime(AgentConfig config, Profiles profiles, List<RouteSet> routes)
            throws InvalidConfigException, InterruptedException {
        AgentRuntime runtime =
                new AgentRuntime(config, registry, profiles, new SystemClock(), Agents.loadWebConfig(config), routes);
        deploy(runtime.interceptBus()::start, runtime::stop, config);
        return runtime;
    }

    /**
     * Starts the agent, which was made with the same registry, and waits until it has begun to look at everything, however long that
     * takes. When the process is asked to end meanwhile, waits until all has stopped.
     */
    private void deploy(Deployable starting, Supplier<Future<Void>> stop, AgentConfig config)
            throws InterruptedException {
        Instant begun = Instant.now();
        Future<String> begins = vertx.deployVerticle(starting, AgentRuntime.standalone());
        stopAgent = stop;
        try {
            String unused =
                    await(begins, SLOW_START, () -> saySlow(begun, config), failure -> complaint(config, failure));
        } catch (CommandFailure failure) {
            if (stopping) {
                awaitStop();
                return;
            }
            stopAgent = Future::succeededFuture;
            throw failure;
        }
    }

    private static void saySlow(Instant begun, AgentConfig config) {
        long seconds = Duration.between(begun, Instant.now()).toSeconds();
        logger.atWarn()
                .addKeyValue("seconds", seconds)
                .addKeyValue("members", config.memberCount())
                .log("agent_start_slow");
    }

    private static CommandFailure complaint(AgentConfig config, Throwable failure) {
        String why = failure instanceof BindException
                ? failure.getMessage()
                : failure instanceof UnknownHostException ? "unknown host" : null;
        return CommandFailure.failed(
                why == null
                        ? "the agent failed to start: " + failure
                        : "cannot listen on " + config.http().host() + ":"
                                + config.http().port() + ": " + why + "; choose another address with --listen");
    }

    /**
     * Stops everything when the process is asked to end, and lets it end only then.
     *
     * @param first what is done before the agent stops
     * @param last what is done when nothing happens any more
     */
    public void stopOnSignal(Runnable first, Runnable last) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            first.run();
                            stop(last);
                        },
                        "shutdown"));
    }

    /** Waits until the process is asked to end. */
    public void awaitStop() throws InterruptedException {
        stopped.await();
    }

    /** Waits until the agent has stopped, and runs the task on this thread at each interval until shutdown begins. */
    public void awaitStop(Duration interval, Runnable task) throws InterruptedException {
        while (!stopped.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
            if (!stopping) {
                task.run();
            }
        }
    }

    /** Stops everything, within its time. */
    public void stop(Runnable last) {
        stopping = true;
        Future<Void> quiet = stopAgent.get();
        try {
            quiet.transform(done -> undeployAll())
                    .transform(done -> vertx.close())
                    .await(STOP.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            logger.atError().addKeyValue("seconds", STOP.toSeconds()).log("agent_stop_timed_out");
        } catch (RuntimeException failure) {
            logger.error("agent_stop_failed", failure);
        } finally {
            last.run();
            stopped.countDown();
        }
    }

    private Future<Void> undeployAll() {
        List<Future<Void>> leaving =
                vertx.deploymentIDs().stream().map(vertx::undeploy).toList();
        return Future.join(leaving).mapEmpty();
    }

    /**
     * Waits for as long as it takes.
     *
     * @param slow done each time that so much has gone by
     */
    static <T> T await(
            Future<T> future, Duration patience, Runnable slow, Function<Throwable, CommandFailure> complaint) {
        while (!future.isComplete()) {
            try {
                return future.await(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException late) {
                slow.run();
            } catch (Throwable failure) {
                throw complaint.apply(failure);
            }
        }
        return await(future, patience, complaint);
    }

    public static <T> T await(Future<T> future, Duration limit, Function<Throwable, CommandFailure> complaint) {
        try {
            return future.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw complaint.apply(late);
        } catch (Throwable failure) {
            throw complaint.apply(failure);
        }
    }
}
