package io.quorumwatch.notify;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.NotificationSender.Outcome;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The senders of the configured receivers and the heartbeat, across reloads. Confined to the notifier's context. */
final class Receivers {

    private final String agent;
    private final AgentIncident incident;
    private final Transport transport;
    private final DeliveryContext shared;
    private final Timers timers;
    private final DeliveryListener listener;
    private final AlertmanagerReach reach;

    private final Map<Receiver, NotificationSender> senders = new LinkedHashMap<>();
    private Map<Receiver, String> names = Map.of();
    private Coverage coverage = new Coverage(List.of(), AlertLabels.NONE);
    private @Nullable Heartbeat heartbeat;
    private SortedMap<String, String> reported = new TreeMap<>();

    Receivers(
            String agent,
            AgentIncident incident,
            Transport transport,
            DeliveryContext shared,
            Timers timers,
            DeliveryListener listener) {
        this.agent = agent;
        this.incident = incident;
        this.transport = transport;
        this.shared = shared;
        this.timers = timers;
        this.listener = listener;
        reach = new AlertmanagerReach(shared);
        listener.alertmanagerRoutes(reach::routes);
    }

    void forEach(BiConsumer<Receiver, NotificationSender> action) {
        senders.forEach(action);
    }

    void useCoverage(Coverage current) {
        coverage = current;
        reach.watch(current.plans());
    }

    String name(Receiver receiver) {
        return Objects.requireNonNull(names.get(receiver));
    }

    /** A receiver whose settings or position have changed keeps its alerts. */
    void configure(NotifySettings settings) {
        Set<String> before = allNames();
        names = ReceiverNames.of(settings);
        shared.useNames(names);
        List<StoredAlert> moved = new ArrayList<>();
        for (Receiver receiver : List.copyOf(senders.keySet())) {
            NotificationSender sender = Objects.requireNonNull(senders.get(receiver));
            if (names.containsKey(receiver)) {
                sender.reloaded();
            } else {
                senders.remove(receiver);
                var unused = sender.stop();
                sender.table().all().forEach(each -> {
                    moved.add(each.stored(receiver));
                    sender.table().remove(each);
                });
            }
        }
        List<Receiver> added = names.keySet().stream()
                .filter(each -> !senders.containsKey(each))
                .toList();
        added.forEach(
                each -> senders.put(each, new NotificationSender(each, transport, shared, timers, this::completed)));
        assign(moved, added, (sender, delivery) -> {});

        HeartbeatConfig config = settings.heartbeat();
        if (config == null) {
            heartbeat = null;
        } else if (heartbeat == null || !heartbeat.config().equals(config)) {
            heartbeat = new Heartbeat(config, agent, transport, shared, ok -> attempted(Heartbeat.NAME, ok));
        }
        Set<String> after = allNames();
        before.stream().filter(name -> !after.contains(name)).forEach(listener::receiverRemoved);
        after.stream().filter(name -> !before.contains(name)).forEach(listener::receiverAdded);
        reportFailures();
    }

    /** Continues with the alerts of an earlier run. Firing ones are not sent before {@code heldUntilNanos}. */
    void restore(Collection<StoredAlert> alerts, long heldUntilNanos) {
        alerts.forEach(each -> shared.store().remove(each.key()));
        assign(alerts, senders.keySet(), (sender, delivery) -> {
            delivery.holds.reevaluation.holdUntil(heldUntilNanos);
            sender.protocol().restored(delivery, shared.nanos() + DeliveryHolds.Reevaluation.LIMIT.toNanos());
        });
    }

    private void assign(
            Collection<StoredAlert> alerts,
            Collection<Receiver> receivers,
            BiConsumer<NotificationSender, Delivery> prepare) {
        Set<StoredAlert> orphans = new LinkedHashSet<>(alerts);
        ReceiverNames.assign(alerts, receivers).forEach((receiver, own) -> {
            for (StoredAlert each : own) {
                orphans.remove(each);
                Delivery delivery = Delivery.of(each);
                NotificationSender sender = Objects.requireNonNull(senders.get(receiver));
                prepare.accept(sender, delivery);
                AlertTable table = sender.table();
                // An alert of this run is newer than one that was read late.
                table.save(Objects.requireNonNullElse(table.get(each.alert().alias(), each.channel()), delivery));
            }
        });
        orphans.stream()
                .filter(each -> each.opened() || each.alert().resolved())
                .forEach(each -> AlertTable.logDropped(
                        each.alert(), each.receiver().replaceFirst("#.*", ""), "the receiver was removed"));
    }

    /** Reports the failing receivers to the agent's incident, and calls the heartbeat URL unless alerts may be reaching nobody. */
    void check(AgentHealth health, Instant now) {
        senders.forEach((receiver, sender) -> report(receiver, sender, now));
        if (heartbeat != null) {
            String failure = heartbeat.failure();
            if (failure != null) {
                incident.receiverFails(Heartbeat.NAME, failure, false, now);
            }
            heartbeat.tick(() -> shared.gate().isCurrent()
                    && senders.entrySet().stream().noneMatch(each -> stopsHeartbeat(each.getKey(), each.getValue()))
                    && health.isMonitoring());
        }
        reach.update(this);
        listener.undeliveredRisks(UndeliveredRisks.of(this));
        reportFailures();
    }

    /**
     * A rejection is reported once a cluster's message is missing, or if the receiver is covered. It then stays reported between incidents,
     * so that a wrong key or a dead mailbox warns once and never seems to recover.
     */
    private void report(Receiver receiver, NotificationSender sender, Instant now) {
        LastRejection rejection = sender.lastRejection();
        if (rejection.error() != null && (sender.pendingRejection() != null || isCovered(receiver))) {
            rejection.markReported();
        }
        String failure = rejection.isReported() ? failureOrRejection(sender) : sender.failure();
        if (failure == null) {
            return;
        }

        String name = name(receiver);
        incident.setRejecting(name, rejection.isReported());
        if (isCovered(receiver)) {
            incident.coveredReceiverFails(name, failure, now);
        } else {
            // After an old rejection, a page that is merely on its way has not been missed.
            boolean missesPage = sender.failure() != null && sender.outbox().missesPage();
            incident.receiverFails(name, failure, missesPage, now);
        }
    }

    /**
     * After PagerDuty has rejected a page, the dead man's switch may be all that can wake a person. Any other rejection counts only while
     * a message is missing: it may have been a proxy's, and a stopped heartbeat would hide a dead agent until the next message.
     */
    private boolean stopsHeartbeat(Receiver receiver, NotificationSender sender) {
        return (receiver.role() == ReceiverRole.PAGER && sender.lastRejection().includesPage())
                || (sender.failure() != null && !isCovered(receiver));
    }

    private static @Nullable String failureOrRejection(NotificationSender sender) {
        String failure = sender.failure();
        return failure == null ? sender.lastRejection().error() : failure;
    }

    /**
     * Whether the named receiver is known to fail while this one works. When the agent's network returns, the first receiver to be retried
     * must not hear that the others are failing. For a page, the same goes for the receivers that would cover it.
     */
    boolean isFailureConfirmed(Receiver notified, String failing, boolean pages) {
        NotificationSender own = senders.get(notified);
        if (own == null) {
            return false;
        }
        if (heartbeat != null && failing.equals(Heartbeat.NAME)) {
            return heartbeat.attempts().failsUnlike(own.attempts());
        }
        List<Receiver> mayWork = senders.entrySet().stream()
                .filter(each -> !each.getValue().failsUnlike(own))
                .map(Map.Entry::getKey)
                .toList();
        return senders.keySet().stream()
                .filter(each -> name(each).equals(failing) && !mayWork.contains(each))
                .anyMatch(each -> !pages || !coverage.covers(each, mayWork));
    }

    private boolean isCovered(Receiver receiver) {
        List<Receiver> working = senders.entrySet().stream()
                .filter(each -> failureOrRejection(each.getValue()) == null)
                .map(Map.Entry::getKey)
                .toList();
        return coverage.covers(receiver, working);
    }

    Future<?> stop() {
        return Future.join(
                senders.values().stream().map(NotificationSender::stop).toList());
    }

    private Set<String> allNames() {
        Set<String> all = new LinkedHashSet<>(names.values());
        if (heartbeat != null) {
            all.add(Heartbeat.NAME);
        }
        return all;
    }

    private void completed(Receiver receiver, Outcome outcome) {
        String name = names.get(receiver);
        if (name != null && outcome != Outcome.PROBED) {
            listener.attempted(name, outcome == Outcome.DELIVERED);
        }
        if (name != null && outcome == Outcome.DELIVERED) {
            incident.setRejecting(name, false);
        }
        reportFailures();
    }

    private void attempted(String name, boolean accepted) {
        if (allNames().contains(name)) {
            listener.attempted(name, accepted);
        }
    }

    /** A receiver that has rejected a message counts until it accepts one, even while there is nothing to send. */
    private void reportFailures() {
        SortedMap<String, String> reasons = new TreeMap<>();
        senders.forEach(
                (receiver, sender) -> reasons.compute(name(receiver), (name, none) -> failureOrRejection(sender)));
        if (heartbeat != null && heartbeat.failure() != null) {
            reasons.put(Heartbeat.NAME, heartbeat.failure());
        }
        if (!reasons.equals(reported)) {
            reported = reasons;
            listener.failing(reasons);
        }
    }
}
