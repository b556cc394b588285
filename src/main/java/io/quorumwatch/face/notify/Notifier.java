package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AgentConfig.Webhook;
import io.quorumwatch.desk.journal.Remembered;
import io.quorumwatch.desk.journal.Untold;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells the receivers of the configuration of each incident, each of them by itself: one that is slow or gone keeps no other waiting. */
public final class Notifier extends VerticleBase {

    /** What an Alertmanager knows every incident by. */
    public static final String ALERT_NAME = "QuorumwatchIncident";

    /** An outbox may have something to say because time has passed. */
    private static final Duration EVERY = Duration.ofSeconds(1);

    /** One attempt may always fail; a receiver that refuses so many in a row is failing. */
    static final int FAILING = 3;

    /** Hears how it goes; called on the notifier's context. */
    public interface Listener {

        /** A receiver is told of incidents from now on. */
        void receiverAdded(String receiver);

        /** A receiver is told of nothing any more. */
        void receiverRemoved(String receiver);

        /** A receiver has been told something, or not. */
        void attempted(String receiver, boolean accepted);

        /** These receivers are failing at present, each with the reason; none when it is empty. Said when that changes. */
        void failing(SortedMap<String, String> receivers);
    }

    private final AgentClock clock;
    private final Listener listener;
    private final Consumer<Untold> journal;
    private final Map<Courier.Receiver, Courier> couriers = new LinkedHashMap<>();
    private final Map<Courier.Receiver, Integer> failures = new HashMap<>();
    private final Map<Courier.Receiver, String> failing = new HashMap<>();
    private final Map<String, Incident> open = new LinkedHashMap<>();
    private Untold untold = Untold.NOTHING;
    private volatile Map<String, WatchPlan> plans = Map.of();
    private NotifySettings settings;
    private Map<Courier.Receiver, String> names = Map.of();
    private @Nullable HttpClient client;
    private @Nullable MessageConsumer<Incident> incidents;
    private @Nullable PollLoop loop;

    /**
     * @param settings whom it tells
     * @param journal given what must survive a restart of the agent, a second after it has changed
     */
    public Notifier(NotifySettings settings, Listener listener, Consumer<Untold> journal, AgentClock clock) {
        this.settings = settings;
        this.listener = listener;
        this.journal = journal;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        incidents = vertx.eventBus().localConsumer(Addresses.INCIDENT, message -> hear(message.body()));
        loop = new PollLoop(Timers.of(vertx), clock, EVERY, () -> {
            couriers.values().forEach(Courier::deliver);
            remember();
        });
        loop.start(Duration.ZERO);
        configure(settings);
        return incidents.completion();
    }

    @Override
    public Future<?> stop() {
        if (loop != null) {
            loop.stop();
        }
        couriers.values().forEach(Courier::stop);
        remember();
        return incidents == null ? Future.succeededFuture() : incidents.unregister();
    }

    /**
     * Goes on where an agent before this one stopped: whom it told of an incident and not of its end is told that now. To be called before
     * anything happens to incidents, from any thread.
     */
    public Future<Void> resume(Remembered left) {
        return OnContext.run(context, () -> {
            untold = left.untold();
            List<Incident> resolved = new ArrayList<>(left.resolved());
            Collections.reverse(resolved);
            couriers.forEach((receiver, courier) -> courier.resume(left.untold().to(receiver.mark()), resolved));
            return Future.succeededFuture();
        });
    }

    private void remember() {
        Map<String, Set<String>> receivers = new HashMap<>();
        couriers.forEach((receiver, courier) -> receivers
                .computeIfAbsent(receiver.mark(), isNew -> new HashSet<>())
                .addAll(courier.untold()));
        Untold present = new Untold(receivers);
        if (!present.equals(untold)) {
            untold = present;
            journal.accept(present);
        }
    }

    /** Tells these from now on. Whoever is new is told of all that is open; the others do not notice. May be called from any thread. */
    public Future<Void> change(NotifySettings next) {
        return OnContext.run(context, () -> {
            configure(next);
            return Future.succeededFuture();
        });
    }

    /** Sets the clusters whose profiles and thresholds describe alerts. May be called from any thread. */
    public void watch(Collection<WatchPlan> watched) {
        plans = watched.stream().collect(Collectors.toMap(WatchPlan::watched, plan -> plan));
    }

    private void hear(Incident incident) {
        if (incident.resolved()) {
            open.remove(incident.id());
        } else {
            open.put(incident.id(), incident);
        }
        couriers.values().forEach(courier -> courier.hear(incident));
    }

    private void configure(NotifySettings next) {
        settings = next;
        Map<Courier.Receiver, Outbox> wanted = receivers(next);
        couriers.values().removeIf(courier -> {
            boolean leaves = !wanted.containsKey(courier.receiver());
            if (leaves) {
                courier.stop();
                failures.remove(courier.receiver());
            }
            return leaves;
        });
        rename(ReceiverNames.of(next));
        wanted.forEach((receiver, outbox) -> couriers.computeIfAbsent(receiver, isNew -> courier(receiver, outbox)));
    }

    /** Who else is told may change what somebody is called. */
    private void rename(Map<Courier.Receiver, String> next) {
        SortedMap<String, String> failed = failing();
        names.values().stream().filter(name -> !next.containsValue(name)).forEach(listener::receiverRemoved);
        next.values().stream().filter(name -> !names.containsValue(name)).forEach(listener::receiverAdded);
        names = next;
        failing.keySet().retainAll(next.keySet());
        if (!failing().equals(failed)) {
            listener.failing(failing());
        }
    }

    private Courier courier(Courier.Receiver receiver, Outbox outbox) {
        if (client == null) {
            client = vertx.createHttpClient(new HttpClientOptions().setKeepAlive(false));
        }
        Courier courier = new Courier(vertx, client, receiver, outbox, new Attempts(), clock);
        open.values().forEach(courier::hear);
        return courier;
    }

    private Map<Courier.Receiver, Outbox> receivers(NotifySettings settings) {
        Map<Courier.Receiver, Outbox> receivers = new LinkedHashMap<>();
        for (String base : settings.alertmanagers()) {
            receivers.put(
                    Courier.Receiver.alertmanager(base),
                    new AlertmanagerOutbox(cluster -> new ConditionLookup(plans.get(cluster))));
        }
        for (Webhook webhook : settings.webhooks()) {
            receivers.put(Courier.Receiver.webhook(webhook), new WebhookOutbox());
        }
        return receivers;
    }

    /** The reasons by name. */
    private SortedMap<String, String> failing() {
        SortedMap<String, String> reasons = new TreeMap<>();
        names.forEach((receiver, name) -> {
            String reason = failing.get(receiver);
            if (reason != null) {
                reasons.put(name, reason);
            }
        });
        return reasons;
    }

    /** Whoever is not to be told any more has no name. */
    private final class Attempts implements Courier.Listener {

        @Override
        public void attempted(Courier.Receiver receiver, @Nullable String failure) {
            String name = names.get(receiver);
            if (name != null) {
                listener.attempted(name, failure == null);
                asked(receiver, failure);
            }
        }

        @Override
        public void asked(Courier.Receiver receiver, @Nullable String failure) {
            if (!names.containsKey(receiver)) {
                return;
            }
            if (failure == null) {
                recovered(receiver);
            } else if (failures.merge(receiver, 1, Integer::sum) >= FAILING
                    && !failure.equals(failing.put(receiver, failure))) {
                listener.failing(failing());
            }
        }
    }

    private void recovered(Courier.Receiver receiver) {
        failures.remove(receiver);
        if (failing.remove(receiver) != null) {
            listener.failing(failing());
        }
    }
}
