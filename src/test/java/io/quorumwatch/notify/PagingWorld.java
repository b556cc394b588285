package io.quorumwatch.notify;

import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.notify.ModelLink.Latency;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clusters, agents, their networks and clocks, the receivers and the person on call, all drawn from one seed and run in virtual time.
 * It records what happens and judges nothing.
 */
final class PagingWorld {

    /** What a seed draws before anything happens. */
    record Layout(
            int clusters,
            int agents,
            boolean fleet,
            boolean releasedPeer,
            int maxLatencyMillis,
            Duration clockOffset,
            Duration dateOffset) {

        static Layout draw(Random random) {
            int size = random.nextInt(20);
            int agents = 1 + random.nextInt(3);
            boolean fleet = agents > 1 && random.nextInt(3) > 0;
            Duration wrong = Duration.ofMinutes(random.nextBoolean() ? 10 : -10);
            int clocks = random.nextInt(4);
            return new Layout(
                    1 + random.nextInt(size == 0 ? 50 : size < 4 ? 12 : 3),
                    agents,
                    fleet,
                    fleet && random.nextInt(4) == 0,
                    List.of(20, 200, 2000, 6000, 10_000).get(random.nextInt(5)),
                    clocks == 0 ? wrong : Duration.ZERO,
                    clocks == 1 ? wrong : Duration.ZERO);
        }

        boolean independent() {
            return agents > 1 && !fleet;
        }
    }

    enum FaultKind {
        OUTAGE,
        LOST_SIGHT,
        LESSER_PAGE
    }

    /** A fault of one cluster, from its start until its end, which is {@link Instant#MAX} while it lasts. */
    record Fault(String cluster, FaultKind kind, Instant from, Instant until) {}

    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

    final Random random;
    final Layout layout;
    final Simulation simulation;
    final InMemoryFleet network;
    final int replicas;
    final List<String> clusters;
    final List<ModelAgent> agents;
    final List<ModelReceiver> receivers;
    final OnCallPerson person;
    final List<Fault> faults = new ArrayList<>();

    /** When state was last lost that no other agent had. */
    Instant stateLostAt = Instant.EPOCH;

    /** The receivers that accept nothing for the whole run. */
    final Set<ModelReceiver> dead = new HashSet<>();

    /** The receivers to which some connections fail for the whole run. */
    final Set<ModelReceiver> unreliable = new HashSet<>();

    private final Set<String> down = new HashSet<>();
    private final Set<String> lesser = new HashSet<>();
    private final Set<String> second = new HashSet<>();
    private final Set<String> warning = new HashSet<>();
    private final Set<String> risk = new HashSet<>();
    private final Map<String, ModelWatch.Host> hosts = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private final Instant start;
    private List<ModelAgent> witnesses = List.of();

    PagingWorld(Random random, Layout layout) {
        this(random, layout, Recipe.BOTH_PAGERS_AND_SLACK);
    }

    PagingWorld(Random random, Layout layout, Recipe recipe) {
        this.random = random;
        this.layout = layout;
        clusters = IntStream.range(0, layout.clusters()).mapToObj(i -> "c" + i).toList();
        simulation = new Simulation(layout.agents(), clusters.toArray(String[]::new));
        receivers = recipe.receiversIn(simulation);
        simulation.configure(receivers.stream().map(ModelReceiver::config).toArray(ReceiverConfig[]::new));
        receivers.forEach(each -> each.dateOffset = layout.dateOffset());
        start = now();
        network = layout.fleet() ? new InMemoryFleet() : null;
        replicas = 1 + random.nextInt(2);
        person = new OnCallPerson(simulation);
        int released = layout.releasedPeer() ? random.nextInt(layout.agents()) : -1;
        String release = "0.15.0";
        agents = IntStream.range(0, layout.agents())
                .mapToObj(i -> newAgent(simulation.agents.get(i), i == released ? release : "0.16.0"))
                .toList();
        agents.forEach(ModelAgent::start);
        note(recipe + ", " + layout + ", " + replicas + " replicas"
                + (released < 0 ? "" : ", a" + released + " is " + release));
    }

    /** The agents of a fleet keep their clocks within two seconds of each other. Of independent ones, any may be wrong. */
    private ModelAgent newAgent(SimulatedAgent notifier, String version) {
        Duration offset = layout.independent() && random.nextBoolean() ? Duration.ZERO : layout.clockOffset();
        notifier.clockOffset = offset.plusMillis(random.nextInt(2000) - 1000L);
        notifier.link.latency = this::drawLatency;
        notifier.link.independent = layout.independent();
        return new ModelAgent(this, notifier, version);
    }

    /** Most requests take nearly the longest time. With 10 s, one in ten times out, although it arrives. */
    private Latency drawLatency() {
        int max = layout.maxLatencyMillis();
        int roundTrip = Math.min(max, 1 + random.nextInt(max) / 2 + max * (random.nextInt(4) == 0 ? 0 : 57) / 100);
        return new Latency(random.nextInt(roundTrip), roundTrip);
    }

    void breakReceiver(ModelReceiver receiver) {
        note(receiver + " is dead");
        dead.add(receiver);
        receiver.mode = receiver.equals(simulation.slack) ? ModelReceiver.Mode.REVOKED : ModelReceiver.Mode.DOWN;
    }

    /** Call after the receivers are complete. */
    void useHeartbeat() {
        note("the agents have a heartbeat");
        simulation.configure(simulation
                .settings()
                .withHeartbeat(Records.heartbeatConfig(
                        "http://switch.test/", null, simulation.webhook.config().access(), HEARTBEAT_INTERVAL)));
    }

    void addDeadAlertmanager() {
        note("a second Alertmanager is dead");
        ReceiverConfig replica =
                ReceiverConfig.of(ReceiverConfig.Kind.ALERTMANAGER, "http://" + ModelLink.DEAD_HOST, null);
        simulation.configure(Stream.concat(simulation.settings().receivers().stream(), Stream.of(replica))
                .toArray(ReceiverConfig[]::new));
    }

    /** Resets the first {@code failing} of every {@code period} connections of each agent to these receivers. */
    void resetConnections(List<ModelReceiver> receivers, int failing, int period) {
        note(failing + " of " + period + " connections fail to " + receivers);
        unreliable.addAll(receivers);
        for (SimulatedAgent agent : simulation.agents) {
            Map<ModelReceiver, Integer> connections = new HashMap<>();
            agent.link.resetsConnection = receiver -> receivers.contains(receiver)
                    && (connections.merge(receiver, 1, Integer::sum) - 1) % period < failing;
        }
    }

    /** The receivers that accept messages, at least on some connections. */
    List<ModelReceiver> working() {
        return receivers.stream().filter(each -> !dead.contains(each)).toList();
    }

    boolean isDown(String cluster) {
        return down.contains(cluster);
    }

    boolean showsLesserPage(String cluster, ModelAgent agent) {
        return lesser.contains(cluster) && witnesses.contains(agent);
    }

    boolean showsSecondReason(String cluster, ModelAgent agent) {
        return second.contains(cluster) && witnesses.contains(agent);
    }

    boolean showsWarning(String cluster) {
        return warning.contains(cluster);
    }

    ModelWatch.Host hostOf(String cluster) {
        return hosts.getOrDefault(cluster, ModelWatch.Host.UP);
    }

    boolean showsRisk(String cluster) {
        return risk.contains(cluster);
    }

    /** Whether a request to Alertmanager can fail, or take long enough for another agent's to come between it and the next. */
    boolean hasPoorLinksToAlertmanager() {
        return layout.maxLatencyMillis() > 200
                || unreliable.stream().anyMatch(each -> each.kind == ReceiverConfig.Kind.ALERTMANAGER);
    }

    boolean hasLesserPage() {
        return !lesser.isEmpty();
    }

    /** Whether a fleet's lesser page depends on one agent, so that it opens or reopens when the cluster changes its owner. */
    boolean hasLesserPageWithOneWitness() {
        return layout.fleet() && hasLesserPage() && witnesses.size() == 1;
    }

    void beginOutage(List<String> failing) {
        note("outage of " + failing);
        down.addAll(failing);
        failing.forEach(each -> faults.add(new Fault(each, FaultKind.OUTAGE, now(), Instant.MAX)));
    }

    /** Begins a fault that pages while the cluster serves, and that only these agents can see. */
    void beginLesserPage(List<String> failing, List<ModelAgent> seenBy) {
        note("lesser page of " + failing + ", seen by " + seenBy);
        lesser.addAll(failing);
        witnesses = seenBy;
        failing.forEach(each -> faults.add(new Fault(each, FaultKind.LESSER_PAGE, now(), Instant.MAX)));
    }

    /** Another member of these clusters fails during their lesser page, which the same agents can see. */
    void beginSecondReason(List<String> failing) {
        note("second reason to page for " + failing);
        second.addAll(failing);
    }

    /** Begins a risk to the data of these clusters, which are down. */
    void beginRisk(List<String> failing) {
        note("risk to the data of " + failing);
        risk.addAll(failing);
    }

    /** Begins a fault that only warns, and that no grace delays. */
    void beginWarning(List<String> failing) {
        note("warning of " + failing);
        warning.addAll(failing);
    }

    /** Records that some agents will not see the clusters for a while, which pages like an outage. */
    void loseSight(int fromSeconds, int untilSeconds) {
        clusters.forEach(each -> faults.add(new Fault(
                each, FaultKind.LOST_SIGHT, now().plusSeconds(fromSeconds), now().plusSeconds(untilSeconds))));
    }

    /** These agents cannot reach the clusters until the repair, but can still notify. */
    void blind(List<ModelAgent> blinded) {
        note(blinded + " cannot see the clusters");
        blinded.forEach(agent -> agent.blind = true);
        clusters.forEach(each -> faults.add(new Fault(each, FaultKind.LOST_SIGHT, now(), Instant.MAX)));
    }

    /** Reloads the agents, so that these clusters name the store. */
    void useStore(String store, List<String> dependents) {
        note(dependents + " depend on " + store);
        simulation.watch(Simulation.plan(store, Map.of()));
        dependents.forEach(each -> simulation.watch(Simulation.dependent(each, store)));
    }

    /** Reloads the agents, so that every cluster is a database with a member on each of three hosts. */
    void useHosts() {
        note("the clusters share their hosts");
        clusters.forEach(each -> simulation.watch(Simulation.database(each, Map.of())));
    }

    void loseHost() {
        note("the host m2 is lost");
        clusters.forEach(each -> hosts.put(each, ModelWatch.Host.SILENT));
    }

    /** These clusters replace the primary that they had on the lost host. */
    void failOver(List<String> replacing) {
        note("failover of " + replacing);
        replacing.forEach(each -> hosts.put(each, ModelWatch.Host.REPLACED));
        replacing.forEach(each -> faults.add(new Fault(each, FaultKind.LESSER_PAGE, now(), Instant.MAX)));
    }

    /** The cluster no longer watches its member on the lost host. */
    void releaseMember(String cluster) {
        note(cluster + " releases m2");
        hosts.remove(cluster);
    }

    /** Ends the outage of one cluster. */
    void repair(String cluster) {
        note("repair of " + cluster);
        down.remove(cluster);
        faults.replaceAll(each -> each.cluster().equals(cluster)
                        && each.kind() == FaultKind.OUTAGE
                        && each.until().equals(Instant.MAX)
                ? new Fault(cluster, each.kind(), each.from(), now())
                : each);
    }

    void repair() {
        note("repair");
        agents.forEach(agent -> agent.blind = false);
        down.clear();
        lesser.clear();
        second.clear();
        warning.clear();
        risk.clear();
        hosts.clear();
        faults.replaceAll(each -> new Fault(
                each.cluster(), each.kind(), each.from(), each.until().equals(Instant.MAX) ? now() : each.until()));
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            simulation.advance(1);
            person.tick(now());
        }
    }

    void after(int seconds, String event, Runnable task) {
        var unused = simulation.time.after(seconds * 1000L, () -> {
            note(event);
            task.run();
        });
    }

    Instant now() {
        return simulation.time.wall();
    }

    void note(String event) {
        history.add(line(now(), event));
    }

    private String line(Instant at, String event) {
        return String.format(
                Locale.ROOT, "%7.1f %s", Duration.between(start, at).toMillis() / 1e3, event);
    }

    /** What happened, and what the receivers got about this cluster. */
    String history(String cluster) {
        List<String> lines = new ArrayList<>(history);
        for (ModelReceiver receiver : receivers) {
            Map<String, Boolean> firing = new HashMap<>();
            for (ModelReceiver.Message each : receiver.messages) {
                boolean repeats =
                        Objects.equals(firing.put(each.key(), each.severity() != null), each.severity() != null);
                if (each.cluster().equals(cluster) && !(repeats && receiver.kind == ReceiverConfig.Kind.ALERTMANAGER)) {
                    lines.add(line(each.at(), "  " + receiver + " " + each.key() + ": " + each));
                }
            }
        }
        lines.add(line(now(), "end"));
        return lines.stream().sorted().collect(Collectors.joining("\n"));
    }
}
