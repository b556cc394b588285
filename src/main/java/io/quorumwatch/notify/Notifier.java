package io.quorumwatch.notify;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.WaitResults;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verticle that notifies the receivers of the incidents on the bus. A slow or failing receiver delays no other. */
public final class Notifier extends VerticleBase {

    /** Waiting for a request in flight keeps the next run from repeating it. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger logger = LoggerFactory.getLogger(Notifier.class);

    private final AgentConfig config;
    private final @Nullable StateDirectory directory;
    private final AgentHealth health;
    private final DeliveryListener listener;
    private final AgentClock clock;

    private DeliveryGate gate = DeliveryGate.OPEN;
    private IncidentActivity activity = new IncidentActivity();
    private Supplier<@Nullable String> baseUrl = () -> null;
    private @Nullable DeliveryLog log;
    private @Nullable ReceiverClient client;
    private @Nullable Dispatcher dispatcher;
    private @Nullable MessageConsumer<Incident> incidents;
    private @Nullable MessageConsumer<WaitResults> waits;
    private @Nullable PollLoop loop;

    public Notifier(
            AgentConfig config,
            @Nullable StateDirectory directory,
            AgentHealth health,
            DeliveryListener listener,
            AgentClock clock) {
        this.config = config;
        this.directory = directory;
        this.health = health;
        this.listener = listener;
        this.clock = clock;
    }

    /** Coordinates delivery with other agents. Call before deployment. */
    public void useGate(DeliveryGate fleetGate) {
        gate = fleetGate;
    }

    /** Reads acknowledgements from there, and adds the deliveries. Call before deployment. */
    public void useActivity(IncidentActivity shared) {
        activity = shared;
    }

    /** Sets the source of the agent's external URL, for links. Call before deployment. */
    public void useBaseUrl(Supplier<@Nullable String> externalUrl) {
        baseUrl = externalUrl;
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        Timers timers = Timers.of(vertx);
        log = directory == null
                ? null
                : new DeliveryLog(new DeliveryFile(directory), vertx, timers, clock, listener::storeFailing);
        warnOfMissingState(config.notification());
        client = new ReceiverClient(vertx, clock);
        Dispatcher started = new Dispatcher(
                config.fleet() == null ? config.agent().id() : config.fleet().name(),
                client,
                log == null ? DeliveryStore.NONE : log,
                gate,
                health,
                baseUrl,
                listener,
                timers,
                clock);
        dispatcher = started;
        started.useActivity(activity);
        started.useMessageListener(MessageLogger::log);
        started.configure(config.notification());
        loop = new PollLoop(timers, clock, Dispatcher.INTERVAL, started::tick);
        loop.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
        incidents = vertx.eventBus().localConsumer(Addresses.INCIDENT, message -> started.update(message.body()));
        waits = LocalChannel.WAITS.subscribe(vertx.eventBus(), started::update);
        return Future.all(incidents.completion(), waits.completion());
    }

    @Override
    public Future<?> stop() {
        if (loop == null || incidents == null || waits == null || dispatcher == null) {
            return Future.succeededFuture();
        }
        loop.stop();
        Future<?> sent = Future.join(incidents.unregister(), waits.unregister(), dispatcher.stop());
        return Deadlines.within(STOP_TIMEOUT, "send the last notifications", sent)
                .transform(stopped -> OnContext.run(context, this::release));
    }

    private Future<Void> release() {
        Objects.requireNonNull(client).close();
        return log == null ? Future.succeededFuture() : log.close();
    }

    /** Continues with the deliveries of the previous run. Call once before {@link #watch}, from any thread. */
    public Future<Void> resume(Remembered journal) {
        return OnContext.run(
                context,
                () -> log == null
                        ? Future.succeededFuture()
                        : log.open(dispatcher()::restoreLate)
                                .onSuccess(stored -> dispatcher().restore(stored.orElse(null), journal))
                                .mapEmpty());
    }

    /** Notifies these receivers from now on. May be called from any thread. */
    public Future<Void> change(NotifySettings next) {
        return OnContext.run(context, () -> {
            dispatcher().configure(next);
            return Future.succeededFuture();
        });
    }

    /** Sets the clusters whose labels and texts describe alerts. Nothing is sent before the first call. May be called from any thread. */
    public void watch(Collection<WatchPlan> watched) {
        List<WatchPlan> plans = List.copyOf(watched);
        context.runOnContext(ignored -> dispatcher().watch(plans));
    }

    private void warnOfMissingState(NotifySettings settings) {
        if (directory == null
                && settings.receivers().stream().anyMatch(each -> each.kind() == ReceiverConfig.Kind.PAGERDUTY)) {
            logger.atWarn()
                    .addKeyValue(
                            "effect",
                            "a restart during an outage can page again, and leaves open alerts for you to close")
                    .addKeyValue("remedy", "set agent.journal-directory")
                    .log("pagerduty_without_state_directory");
        }
    }

    private Dispatcher dispatcher() {
        return Objects.requireNonNull(dispatcher);
    }
}
