package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Agents and one receiver of each kind, in virtual time. The agents share their incidents and receipts, as in a connected fleet. */
final class Simulation {

    private static final Profiles PROFILES = Profiles.load();

    final VirtualTime time = new VirtualTime();
    final ModelReceiver alertmanager = new ModelReceiver(Kind.ALERTMANAGER, time);
    final ModelReceiver webhook = new ModelReceiver(Kind.WEBHOOK, time);
    final ModelReceiver slack = new ModelReceiver(Kind.SLACK, time);
    final ModelReceiver pagerDuty = new ModelReceiver(Kind.PAGERDUTY, time);
    final List<ModelReceiver> receivers = List.of(alertmanager, webhook, slack, pagerDuty);

    final List<SimulatedAgent> agents = new ArrayList<>();
    final Map<List<String>, Instant> receipts = new HashMap<>();
    final Set<List<Object>> receiptTimes = new HashSet<>();
    final Map<List<Object>, OutageIdentity> identities = new HashMap<>();
    final List<MessageEvent> messageEvents = new ArrayList<>();
    final Set<String> notReady = new HashSet<>();

    /** The open incidents by cluster, as the journal has them. */
    final Map<String, Incident> open = new TreeMap<>();

    int heartbeats;
    boolean heartbeatFails;

    /** How mail to these recipients fails. All other mail is accepted. */
    final Map<String, DeliveryFailure> mailFailures = new HashMap<>();

    private final Map<String, ModelReceiver> further = new HashMap<>();
    private final Map<String, WatchPlan> plans = new TreeMap<>();
    private NotifySettings settings = ReceiverConfig.settings(
            receivers.stream().map(ModelReceiver::config).toList(), null);
    private Instant stoppedAt = time.wall();

    Simulation(int size, String... clusters) {
        for (String cluster : clusters) {
            plans.put(cluster, plan(cluster, Map.of()));
        }
        for (int i = 0; i < size; i++) {
            agents.add(new SimulatedAgent("a" + i, this));
        }
        agents.forEach(this::start);
        advance(5);
    }

    static WatchPlan plan(String cluster, Map<String, String> labels) {
        ClusterConfig plain = TestClusters.of(cluster, "etcd", Map.of(), "m0", "m1", "m2");
        ClusterConfig config = plain.withOptions(plain.options().withLabels(labels));
        return PROFILES.profile(config).plan(config);
    }

    /** A Vault cluster on this store. */
    static WatchPlan dependent(String cluster, String store) {
        ClusterConfig config = TestClusters.of(cluster, "vault", Map.of("storage", store), "m0", "m1", "m2");
        return PROFILES.profile(config).plan(config);
    }

    /** A Patroni cluster. The members of all clusters are on the hosts that they are named after. */
    static WatchPlan database(String cluster, Map<String, String> labels) {
        ClusterConfig plain = TestClusters.of(cluster, "patroni", Map.of(), "m0", "m1", "m2");
        ClusterConfig config = plain.withOptions(plain.options().withLabels(labels))
                .withMembers(plain.members().stream()
                        .map(each -> each.withHost(each.name()))
                        .toList());
        return PROFILES.profile(config).plan(config);
    }

    SimulatedAgent agent() {
        return agents.get(0);
    }

    List<SimulatedAgent> live() {
        return agents.stream().filter(SimulatedAgent::isUp).toList();
    }

    ModelReceiver receiver(Kind kind) {
        return receivers.stream().filter(each -> each.kind == kind).findFirst().orElseThrow();
    }

    /** Adds a receiver beside the four that every simulation has. */
    ModelReceiver addReceiver(ReceiverConfig config) {
        ModelReceiver receiver = new ModelReceiver(config, time);
        further.put(URI.create(config.url()).getHost(), receiver);
        return receiver;
    }

    boolean hasReceiverAt(Destination destination) {
        return further.containsKey(destination.url().getHost());
    }

    ModelReceiver receiver(Destination destination) {
        return hasReceiverAt(destination)
                ? further.get(destination.url().getHost())
                : receiver(destination.receiver().kind());
    }

    NotifySettings settings() {
        return settings;
    }

    Collection<WatchPlan> plans() {
        return List.copyOf(plans.values());
    }

    void advance(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
    }

    void start(SimulatedAgent agent) {
        start(agent, false);
    }

    void start(SimulatedAgent agent, boolean withoutFile) {
        agent.start(journal(Untold.NOTHING, List.of()), withoutFile);
        open.values().forEach(each -> agent.dispatcher().update(each.in(IncidentState.CHANGED)));
    }

    Remembered journal(Untold unconfirmed, List<Incident> resolved) {
        return new Remembered(
                stoppedAt,
                open.values().stream()
                        .map(each -> new ClusterMemory(each.watched(), Set.of(), stoppedAt, each, List.of()))
                        .toList(),
                resolved,
                unconfirmed);
    }

    void kill(SimulatedAgent agent) {
        agent.kill();
        stoppedAt = time.wall();
        if (live().isEmpty()) {
            receipts.clear();
            receiptTimes.clear();
            identities.clear();
        }
    }

    void restart(SimulatedAgent agent) {
        kill(agent);
        start(agent);
    }

    void configure(NotifySettings next) {
        settings = next;
        live().forEach(each -> each.dispatcher().configure(next));
    }

    void configure(ReceiverConfig... next) {
        configure(ReceiverConfig.settings(List.of(next), null));
    }

    void watch(WatchPlan plan) {
        plans.put(plan.watched(), plan);
        live().forEach(each -> each.dispatcher().watch(plans()));
    }

    void unwatch(String cluster) {
        plans.remove(cluster);
        open.remove(cluster);
        live().forEach(each -> each.dispatcher().watch(plans()));
    }

    void publish(Incident incident) {
        open.compute(incident.watched(), (cluster, before) -> incident.resolved() ? null : incident);
        live().forEach(each -> each.activity.update(incident));
        live().forEach(each -> each.dispatcher().update(incident));
    }

    /** Opens or changes the cluster's incident, so that exactly these conditions fire. */
    void fire(String cluster, IncidentCondition... conditions) {
        diagnose(cluster, Trouble.cause("member-stopped", "start m2"), conditions);
    }

    void diagnose(String cluster, RankedCause cause, IncidentCondition... conditions) {
        Incident before = open.get(cluster);
        Instant now = time.wall();
        publish(new Incident(
                cluster,
                before == null ? cluster + "-" + now.getEpochSecond() : before.id(),
                before == null ? IncidentState.OPENED : IncidentState.CHANGED,
                now,
                before == null ? now : before.openedAt(),
                null,
                Stream.of(conditions)
                        .map(IncidentCondition::severity)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                List.of(conditions),
                List.of(cause)));
    }

    void recover(String cluster) {
        publish(open.get(cluster).resolvedAs(Resolution.RECOVERED, time.wall()));
    }

    /** Lets the agents deliver, and forgets the messages so far. */
    void settle() {
        advance(40);
        receivers.forEach(ModelReceiver::skipNews);
    }
}
