package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.notify.OpenIncidents.Change;
import io.quorumwatch.notify.agent.AgentHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends the alerts that an earlier run may have sent to chat, mail or a webhook, although the {@link DeliveryStore} has no record of them. Confined to one context. */
final class UnrecordedAlerts {

    private final Receivers receivers;
    private final OpenIncidents open;
    private final DeliveryContext shared;
    private final AgentHealth health;
    private final BiFunction<String, String, ClusterContext> contexts;
    private final Consumer<Change> apply;

    /** The clusters that may have alerts without a record. */
    private final Set<String> clusters = new HashSet<>();

    private Remembered upgrade = Remembered.NOTHING;
    private boolean incomplete;

    /**
     * Creates it for the receivers of one dispatcher.
     *
     * @param contexts returns the context of an alias and its cluster
     * @param apply makes the alerts of all receivers follow a change
     */
    UnrecordedAlerts(
            Receivers receivers,
            OpenIncidents open,
            DeliveryContext shared,
            AgentHealth health,
            BiFunction<String, String, ClusterContext> contexts,
            Consumer<Change> apply) {
        this.receivers = receivers;
        this.open = open;
        this.shared = shared;
        this.health = health;
        this.contexts = contexts;
        this.apply = apply;
    }

    /** Continues from a release that kept its deliveries in the journal. */
    void upgradeFrom(Remembered journal) {
        upgrade = journal;
    }

    void restore(DeliveryStore.@Nullable Content stored) {
        incomplete = stored != null && stored.incomplete();
    }

    /** Whether the earlier run's record is incomplete. */
    boolean mayExist() {
        return incomplete;
    }

    /** Call once, with the clusters that are watched first. */
    void start(Set<String> watched) {
        if (incomplete) {
            clusters.addAll(watched);
        }
        migrate();
    }

    /** Settles each cluster whose state is known by now. Call it only once the restored incidents have been evaluated again. */
    void settle(Map<String, WatchPlan> plans) {
        clusters.removeIf(cluster -> reconcile(cluster, plans.get(cluster)));
    }

    /** Sends the cluster's state to receivers that may have an unrecorded alert. Connected agents have their own records. */
    private boolean reconcile(String cluster, @Nullable WatchPlan plan) {
        if (plan == null || !shared.gate().isAlone()) {
            return true;
        }
        Change change = Objects.requireNonNullElseGet(
                open.of(cluster),
                () -> new Change(cluster, noIncident(cluster, shared.clock().wall(), Resolution.RECOVERED)));
        boolean known = change.incident().resolved() ? health.hasRecovered(cluster) : health.serves(cluster);
        if (!known && !change.incident().severity().pages()) {
            return false;
        }
        List<Channel> channels =
                ConditionLookup.audiencesOf(plan).map(Channel::of).toList();
        ClusterContext context = contexts.apply(change.alias(), cluster);
        receivers.forEach(
                (receiver, sender) -> sender.reconciler().assumeUnrecorded(change.incident(), context, channels));
        apply.accept(change);
        return true;
    }

    /** Older journals list the incidents that each receiver may have, but not whether it got them, so open ones are sent once more. */
    private void migrate() {
        List<Incident> incidents = new ArrayList<>(upgrade.resolved());
        Collections.reverse(incidents);
        upgrade.clusters()
                .forEach(cluster ->
                        incidents.addAll(Stream.ofNullable(cluster.open()).toList()));
        for (Incident incident : incidents) {
            // Those releases had no shared labels.
            ClusterContext context =
                    contexts.apply(incident.watched(), incident.watched()).withShared(AlertLabels.NONE);
            receivers.forEach((receiver, sender) -> {
                if (upgrade.untold().to(receiver.key()).contains(incident.id())) {
                    sender.reconciler().assumeOpen(incident, context, List.of(Channel.ON_CALL));
                    sender.reconciler().update(incident, context, 0);
                }
            });
        }
        upgrade = Remembered.NOTHING;
    }

    /** Says that the cluster has no open incident, for alerts whose own incident is no longer known. */
    static Incident noIncident(String cluster, Instant at, @Nullable Resolution resolution) {
        List<String> none = List.of();
        String evidence = "the agent has no complete record of what it sent before it restarted";
        return new Incident(
                cluster,
                cluster + "-unrecorded-" + at.toEpochMilli(),
                IncidentState.RESOLVED,
                at,
                at,
                at,
                Severity.INFO,
                List.of(),
                List.of(new RankedCause(
                        RankedCause.UNKNOWN, Likelihood.POSSIBLE, none, List.of(evidence), none, none, "")),
                resolution,
                null,
                null,
                List.of(),
                null,
                null,
                List.of());
    }
}
