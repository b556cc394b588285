package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.desk.journal.Remembered;
import io.quorumwatch.desk.journal.Untold;
import io.quorumwatch.face.notify.NotificationSender.Outcome;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells the receivers of the configuration of each incident, each of them by itself: one that is slow or gone keeps no other waiting. */
public final class Notifier extends VerticleBase {

    /** What an Alertmanager knows every incident by. */
    public static final String ALERT_NAME = "QuorumwatchIncident";

    /** An outbox may have something to say because time has passed. */
    private static final Duration EVERY = Duration.ofSeconds(1);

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
    private final Map<Receiver, NotificationSender> senders = new LinkedHashMap<>();

    /** By cluster, because an incident's ID can change when a split fleet merges. */
    private final Map<String, Incident> open = new LinkedHashMap<>();

    private final ClusterContexts contexts = new ClusterContexts();
    private DeliveryGate gate = DeliveryGate.OPEN;
    private Untold untold = Untold.NOTHING;
    private final NotifySettings settings;
    private Map<Receiver, String> names = Map.of();
    private SortedMap<String, String> failing = new TreeMap<>();
    private @Nullable ReceiverClient client;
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

    /** Coordinates delivery with other agents. Call before deployment. */
    public void useGate(DeliveryGate fleetGate) {
        gate = fleetGate;
    }

    /** Sets the source of the agent's external URL, for links. Call before deployment. */
    public void useBaseUrl(Supplier<@Nullable String> baseUrl) {
        contexts.useBaseUrl(baseUrl);
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        incidents = vertx.eventBus().localConsumer(Addresses.INCIDENT, message -> hear(message.body()));
        loop = new PollLoop(Timers.of(vertx), clock, EVERY, () -> {
            if (contexts.takeChanged()) {
                refreshAlerts();
            }
            senders.values().forEach(NotificationSender::flush);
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
        senders.values().forEach(NotificationSender::stop);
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
            senders.forEach((receiver, sender) -> restore(sender.outbox(), untold.to(receiver.key()), resolved));
            return Future.succeededFuture();
        });
    }

    private void remember() {
        Map<String, Set<String>> receivers = new HashMap<>();
        senders.forEach((receiver, sender) ->
                receivers.put(receiver.key(), sender.outbox().untold()));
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
            senders.values().forEach(NotificationSender::flush);
            return Future.succeededFuture();
        });
    }

    /** Sets the clusters whose profiles and thresholds describe alerts. May be called from any thread. */
    public void watch(Collection<WatchPlan> watched) {
        contexts.watch(watched);
    }

    private void hear(Incident incident) {
        Incident known = open.get(incident.watched());
        if (known == null && !gate.handles(incident.watched())) {
            return;
        }
        if (!incident.resolved()) {
            open.put(incident.watched(), incident);
        } else if (known != null && known.id().equals(incident.id())) {
            open.remove(incident.watched());
        }
        for (NotificationSender sender : senders.values()) {
            sender.outbox().hear(incident);
            sender.flush();
        }
    }

    /** Applies reloaded labels and links to the alerts that are already firing. */
    private void refreshAlerts() {
        senders.forEach((receiver, sender) -> {
            if (receiver.kind() == Kind.ALERTMANAGER) {
                open.values().forEach(sender.outbox()::hear);
            }
        });
    }

    private void configure(NotifySettings next) {
        contexts.useRunbook(next.runbookUrl());
        Map<Receiver, String> wanted = ReceiverNames.of(next);
        Map<Receiver, Outbox> replaced = new LinkedHashMap<>();
        senders.forEach((receiver, sender) -> {
            sender.outbox().retryRejected();
            if (!wanted.containsKey(receiver)) {
                sender.stop();
                replaced.put(receiver, sender.outbox());
            }
        });
        senders.keySet().removeAll(replaced.keySet());
        names.values().stream().filter(name -> !wanted.containsValue(name)).forEach(listener::receiverRemoved);
        wanted.values().stream().filter(name -> !names.containsValue(name)).forEach(listener::receiverAdded);
        names = wanted;
        wanted.keySet().forEach(receiver -> senders.computeIfAbsent(receiver, added -> newSender(added, replaced)));
        reportFailures();
    }

    /** A receiver that only has new settings or a new position keeps its pending resolutions. */
    private NotificationSender newSender(Receiver receiver, Map<Receiver, Outbox> replaced) {
        if (client == null) {
            client = new ReceiverClient(vertx, clock);
        }
        Outbox outbox = receiver.newOutbox(contexts::get, gate);
        replaced.forEach((previous, pending) -> {
            if (previous.key().equals(receiver.key()) || previous.config().equals(receiver.config())) {
                restore(outbox, pending.untold(), pending.queued());
            }
        });
        open.values().forEach(outbox::hear);
        return new NotificationSender(receiver, outbox, client, gate, this::completed, Timers.of(vertx), clock);
    }

    private static void restore(Outbox outbox, Set<String> ids, List<Incident> changes) {
        outbox.resume(ids);
        changes.stream().filter(change -> ids.contains(change.id())).forEach(outbox::hear);
    }

    private void completed(Receiver receiver, Outcome outcome) {
        String name = names.get(receiver);
        if (name != null && outcome != Outcome.PROBED) {
            listener.attempted(name, outcome == Outcome.DELIVERED);
        }
        reportFailures();
    }

    private void reportFailures() {
        SortedMap<String, String> reasons = new TreeMap<>();
        senders.forEach((receiver, sender) -> {
            if (sender.failure() != null) {
                reasons.put(names.get(receiver), sender.failure());
            }
        });
        if (!reasons.equals(failing)) {
            failing = reasons;
            listener.failing(reasons);
        }
    }
}
