package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.OpenIncidents.Change;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.quorumwatch.state.verdict.WaitResults;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies incidents, reloads and the state of an earlier run to the alerts of all receivers. Confined to one context. */
final class Dispatcher {

    /** How often {@link #tick} must be called. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** After a start, this is enough to find the agent's own failures again. */
    static final Duration AGENT_REEVALUATION = Duration.ofMinutes(3);

    /** After so long an absence, every stored alert waits for the {@link DeliveryHolds#reevaluation}. */
    private static final Duration STATE_OUTDATED_AFTER = Duration.ofMinutes(4);

    private final DeliveryContext shared;
    private final Receivers receivers;
    private final AgentHealth health;
    private final Supplier<@Nullable String> baseUrl;
    private final AgentIncident agent;
    private final WatchPlan agentPlan = WatchPlan.ofAgent();
    private final OpenIncidents open = new OpenIncidents();
    private final CommonCauses causes = new CommonCauses(open);
    private final RecentAbsences absences = new RecentAbsences();
    private final WaitingMessages waiting;
    private final UnrecordedAlerts unrecorded;

    /** The ids of restored incidents that have not been published yet. */
    private final Set<String> restored = new HashSet<>();

    /** The clusters of restored alerts that no incident has confirmed or resolved yet, by alias. */
    private final Map<String, String> unconfirmed = new HashMap<>();

    private Map<String, WatchPlan> plans = Map.of();
    private @Nullable URI runbook;
    private AlertLabels labels = AlertLabels.NONE;
    private @Nullable Long watchingSinceNanos;

    Dispatcher(
            String agentName,
            Transport transport,
            DeliveryStore store,
            DeliveryGate gate,
            AgentHealth health,
            Supplier<@Nullable String> baseUrl,
            DeliveryListener listener,
            Timers timers,
            AgentClock clock) {
        this.health = health;
        this.baseUrl = baseUrl;
        agent = new AgentIncident(agentName);
        shared = new DeliveryContext(agentName, gate, store, health, this::context, causes, clock);
        receivers = new Receivers(agentName, agent, transport, shared, timers, listener);
        waiting = new WaitingMessages(shared, open);
        unrecorded = new UnrecordedAlerts(receivers, open, shared, health, this::context, change -> apply(change, 0));
        shared.useConfirmedFailures(this::isFailureConfirmed);
    }

    /** Call before {@link #configure}. */
    void useActivity(IncidentActivity activity) {
        shared.useActivity(activity);
    }

    /** Reports each message that is sent, fails, is held or is skipped. */
    void useMessageListener(Consumer<MessageEvent> listener) {
        shared.useMessageListener(listener);
    }

    /** Notifies these receivers from now on. A new one gets all open alerts. */
    void configure(NotifySettings settings) {
        runbook = settings.runbookUrl();
        labels = settings.labels();
        // A receiver whose settings change keeps only what is stored of its alerts, as after a restart.
        receivers.forEach((receiver, sender) -> sender.table().all().stream()
                .filter(each -> each.holds.latePage.deferred() != null)
                .forEach(each -> unconfirmed.put(each.alert.alias(), each.alert.cluster())));
        receivers.useCoverage(new Coverage(plans.values(), labels));
        receivers.configure(settings);
        open.all().forEach(change -> apply(change, 0));
    }

    /**
     * Continues an earlier run. Call after {@link #configure} and before {@link #watch}.
     *
     * @param stored null if there is no file of deliveries: it is lost, or an early release has kept them in the journal
     */
    void restore(DeliveryStore.@Nullable Content stored, Remembered journal) {
        if (stored == null && !journal.untold().equals(Untold.NOTHING)) {
            unrecorded.upgradeFrom(journal);
            return;
        }
        List<Incident> incidents = journal.clusters().stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.open()))
                .toList();
        if (stored != null) {
            incidents.forEach(incident -> restored.add(incident.id()));
        }
        Stream.concat(journal.resolved().stream(), incidents.stream())
                .sorted(Comparator.comparing(Incident::at))
                .forEach(causes::restore);
        unrecorded.restore(stored);
        if (unrecorded.mayExist()) {
            // The alert about the unwritable disk is the likeliest to have no record.
            unconfirmed.put(agent.alias(), ClusterConfig.AGENT);
        }
        boolean expired = journal.until().isBefore(now().minus(STATE_OUTDATED_AFTER));
        restoreAlerts(
                stored == null ? List.of() : stored.alerts(),
                unrecorded.mayExist() || expired ? afterReevaluation() : 0);
    }

    /** Takes over the alerts of an agent that still had the state directory when this one started. They resolve once their cluster serves. */
    void restoreLate(Collection<StoredAlert> alerts) {
        restoreAlerts(alerts, afterReevaluation());
        open.all().forEach(change -> apply(change, 0));
    }

    private void restoreAlerts(Collection<StoredAlert> alerts, long heldUntilNanos) {
        receivers.restore(alerts, heldUntilNanos);
        for (StoredAlert each : alerts) {
            Alert alert = each.alert();
            if (!alert.resolved() && !each.retired()) {
                shared.identities().restore(alert);
            }
            if (!alert.resolved()) {
                open.restore(alert.content().id(), alert.alias());
                unconfirmed.put(alert.alias(), alert.cluster());
            }
            if (!alert.resolved() && alert.cluster().equals(ClusterConfig.AGENT)) {
                agent.restore(alert.content());
            }
        }
    }

    /** Sets the clusters whose labels and texts describe alerts. Nothing is sent before the first call. */
    void watch(Collection<WatchPlan> watched) {
        Map<String, WatchPlan> before = plans;
        plans = watched.stream().collect(Collectors.toMap(WatchPlan::watched, plan -> plan));
        causes.watch(plans);
        receivers.useCoverage(new Coverage(plans.values(), labels));
        agent.useCommands(watched.stream().allMatch(WatchPlan::hasApi));
        if (watchingSinceNanos == null) {
            watchingSinceNanos = shared.nanos();
            unrecorded.start(plans.keySet());
        }
        shared.identities()
                .retain(alias -> plans.containsKey(alias)
                        || alias.equals(agent.alias())
                        || open.isOpen(alias)
                        || unconfirmed.containsKey(alias));
        for (Change change : open.all()) {
            WatchPlan plan = plans.get(change.incident().watched());
            if (plan != null && !plan.equals(before.get(plan.watched()))) {
                apply(change, 0);
            }
        }
    }

    void update(Incident incident) {
        Change change = open.update(incident, shared.gate().isAlone());
        // Stored state alone never opens an alert: the fault may have ended while the agent was down.
        long heldUntilNanos = restored.remove(incident.id()) ? afterReevaluation() : 0;
        if (change != null) {
            absences.update(change.incident(), plans.get(change.incident().watched()), now());
            causes.update(change.incident());
            apply(change, heldUntilNanos);
        }
    }

    /** Returns the store or the host whose message stands for a cluster's at some receiver, by cluster. */
    Map<String, String> folds() {
        Map<String, String> folds = new HashMap<>();
        receivers.forEach((receiver, sender) -> open.all()
                .forEach(change -> Optional.ofNullable(
                                sender.reconciler().folds().causeOf(change.alias()))
                        .ifPresent(cause -> folds.put(change.incident().watched(), cause))));
        return folds;
    }

    void update(WaitResults waits) {
        waiting.update(waits);
    }

    void tick() {
        if (watchingSinceNanos == null) {
            return;
        }
        Instant now = now();
        absences.expire(now);
        receivers.check(health, now);
        agent.journal(health.journalError(), now);
        agent.damagedState(health.damagedState(), now);
        agent.memberLimit(health.membersBeyondLimit(), now);
        agent.failedReload(health.failedReload(), now);
        agent.unreviewedDeletion(health.unreviewedDeletion(), now);
        agent.internalErrors(health.barrier().errors(), now);
        agent.stalledRemovals(health.stalledRemovals(), now);
        agent.staleClusters(health.staleClusters(), now);
        agent.fleet(shared.gate().missingAgents(), shared.gate().isFirst(), now);
        Incident own = agent.evaluate(now);
        if (own != null) {
            open.restore(own.id(), agent.alias());
            update(own);
        }
        Duration watching = Duration.ofNanos(shared.nanos() - watchingSinceNanos);
        if (shared.gate().isCurrent() && watching.compareTo(DeliveryHolds.Reevaluation.LIMIT) >= 0) {
            unconfirmed.entrySet().removeIf(each -> confirm(each.getKey(), each.getValue(), watching));
            unrecorded.settle(plans);
            causes.dropUnconfirmed();
        }
        health.barrier()
                .run(
                        "the search for lost hosts",
                        () -> causes.reviewHosts().stream()
                                .flatMap(cluster -> Stream.ofNullable(open.of(cluster)))
                                .forEach(change -> apply(change, 0)));
        receivers.forEach((receiver, sender) -> sender.reconciler().folds().review());
        receivers.forEach((receiver, sender) -> {
            sender.protocol().tick();
            sender.wake();
        });
        health.barrier().run("the list of waiting messages", () -> waiting.tick(receivers));
    }

    private boolean isFailureConfirmed(Receiver notified, IncidentCondition failure) {
        String subject = failure.subject();
        return agent.isPresent(failure)
                && (!AgentIncident.isReceiverFailure(failure)
                        || subject == null
                        || receivers.isFailureConfirmed(
                                notified, subject, failure.severity().pages()));
    }

    /** Stops sending. Completes when no request is in flight. */
    Future<?> stop() {
        return receivers.stop();
    }

    private void apply(Change change, long heldUntilNanos) {
        Incident incident = change.incident();
        boolean own = incident.watched().equals(ClusterConfig.AGENT);
        boolean handled = own || shared.gate().handles(incident.watched());
        ClusterContext context = context(change.alias(), incident.watched());
        receivers.forEach((receiver, sender) -> {
            if (handled
                    || !sender.table().of(change.alias()).isEmpty()
                    || sender.reconciler().folds().follows(change.alias())) {
                Incident seen = own ? agent.seenBy(receivers.name(receiver), incident) : incident;
                context.conditions()
                        .barrier()
                        .run("alert routing", () -> sender.reconciler().update(seen, context, heldUntilNanos));
            } else {
                sender.reconciler().folds().forget(change.alias());
            }
            if (watchingSinceNanos != null) {
                sender.wake();
            }
        });
    }

    /** Resolves restored alerts whose incident is gone, once the cluster serves. Returns whether that is settled. */
    private boolean confirm(String alias, String cluster, Duration watching) {
        if (open.isOpen(alias)) {
            return true;
        }
        boolean own = cluster.equals(ClusterConfig.AGENT);
        boolean removed = !own && !plans.containsKey(cluster);
        if (removed && health.awaitsClusters()) {
            return false;
        }
        if (own ? watching.compareTo(AGENT_REEVALUATION) < 0 : !removed && !health.hasRecovered(cluster)) {
            return false;
        }
        Resolution ofCluster = removed ? Resolution.REMOVED : Resolution.RECOVERED;
        Incident none = UnrecordedAlerts.noIncident(cluster, now(), own ? agent.endRestored() : ofCluster);
        if (own && unrecorded.mayExist() && alias.equals(agent.alias())) {
            receivers.forEach((receiver, sender) ->
                    sender.reconciler().assumeUnrecorded(none, context(alias, cluster), List.of(Channel.ON_CALL)));
        }
        apply(new Change(alias, none), 0);
        return true;
    }

    private ClusterContext context(String alias, String cluster) {
        ClusterContext context = cluster.equals(ClusterConfig.AGENT)
                ? ClusterContext.of(alias, cluster, agentPlan, baseUrl.get(), runbook)
                        .withLabels(agent.labels())
                : ClusterContext.of(alias, cluster, plans.get(cluster), baseUrl.get(), runbook);
        return context.withShared(labels)
                .withAbsences(absences.notable(cluster))
                .withOthers(causes.around(cluster))
                .guardedBy(health.barrier().forCluster(cluster));
    }

    private long afterReevaluation() {
        return shared.nanos() + DeliveryHolds.Reevaluation.LIMIT.toNanos();
    }

    private Instant now() {
        return shared.clock().wall();
    }
}
