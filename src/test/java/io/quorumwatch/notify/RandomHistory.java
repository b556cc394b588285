package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.notify.SimulatedCluster.Outage;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One seeded history of faults, windows, reloads, receiver errors, crashes and handovers, which checks the promises every second. */
final class RandomHistory {

    /** A promise that is broken on purpose, to show that the checks notice. */
    enum Sabotage {
        NONE,
        /** Only conditions page, not the cluster's health. */
        NO_OUTAGE_PAGE,
        /** The receivers see a resolution when a window begins. */
        WINDOW_RESOLVES,
        /** A restart forgets what was delivered. */
        DISK_WIPED,
        /** Flapping is not damped. */
        NO_DAMPING
    }

    private static final int SECONDS = 1200;
    private static final List<Integer> STATUSES = List.of(400, 401, 404, 429, 500, 502, 503);
    private static final Duration PAGE_BOUND = Duration.ofSeconds(62);
    private static final Duration FLAP_PERIOD = Duration.ofMinutes(2);

    /** Covers the longest backoff or key probe, the wait of the last standby and the re-evaluation after a restart. */
    private static final Duration CONVERGENCE = Duration.ofSeconds(100);

    /** What the checks remember about one cluster. */
    private static final class Notes {
        Instant outageSince = Instant.MAX;
        Instant unsilencedSince = Instant.MIN;
        Instant changedAt = Instant.MIN;
        Instant warningEndedAt = Instant.MIN;
        boolean warningFlaps;
        boolean warned;
    }

    /** How often each check applied, so that a test can show that none is vacuous. */
    final Map<String, Integer> checked = new TreeMap<>();

    private final Random random;
    private final Sabotage sabotage;
    private final Simulation world;
    private final Map<SimulatedCluster, Notes> clusters = new LinkedHashMap<>();
    private final Map<Kind, Instant> disturbedAt = new EnumMap<>(Kind.class);
    private final Map<List<Object>, Message> previous = new HashMap<>();
    private final List<Runnable> arrived = new ArrayList<>();

    /** Further PagerDuty services behind the same URL, by the first character of their routing key, with the cluster that each gets. */
    private final Map<Character, String> services = new HashMap<>();

    private final Map<List<Object>, Instant> refusedAt = new HashMap<>();
    private Instant agentsChangedAt;
    private Instant runningSince;
    private Instant stoppedAt;
    private Instant ambiguousAt = Instant.MIN;
    private int keys;

    RandomHistory(long seed, Sabotage sabotage) throws InvalidConfigException {
        this.sabotage = sabotage;
        random = new Random(seed * 7919);
        world = new Simulation(seed % 2 == 0 ? 1 : 3, "kv", "lab");
        for (WatchPlan plan : world.plans()) {
            clusters.put(new SimulatedCluster(sabotaged(plan)), new Notes());
        }
        // A failed assertion inside a delivery would only fail that delivery, so the checks run after each second.
        world.receivers.forEach(
                receiver -> receiver.observer = message -> arrived.add(() -> accepted(receiver, message)));
        agentsChangedAt = now();
        runningSince = now();
        stoppedAt = now();
    }

    private WatchPlan sabotaged(WatchPlan plan) throws InvalidConfigException {
        String thresholds = switch (sabotage) {
            case NO_OUTAGE_PAGE -> "cluster-not-ready: off";
            case NO_DAMPING -> "flap-seconds: 0";
            default -> "";
        };
        ClusterConfig config = ConfigLoader.parse(
                        "clusters: [{name: " + plan.watched()
                                + ", profile: etcd, members: ['m0:2379', 'm1:2379', 'm2:2379'], thresholds: {"
                                + thresholds + "}}]",
                        Path.of("history.yaml"),
                        TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        return Profiles.load().profile(config).plan(config);
    }

    void run() {
        try (DroppedResolutions dropped = new DroppedResolutions()) {
            play();
            assertThat(world.webhook.open())
                    .filteredOn(each -> !each.cluster().equals(ClusterConfig.AGENT))
                    .extracting(Message::key)
                    .as("promise 3: a webhook gets every resolution, or the log names it")
                    .isSubsetOf(dropped.incidents);
        }
    }

    private void play() {
        for (int second = 0; second < SECONDS; second++) {
            // Busy and calm phases alternate, so that receivers have time to converge.
            if (second % 400 < 260 && random.nextInt(8) == 0) {
                disturb();
            } else if (second % 400 == 260) {
                repair();
            }
            step();
        }
        repair();
        refuseAcrossIncidents();
        repair();
        steps(70);
        recover();
        steps(300);
        assertThat(world.open).as("promise 3: everything resolves in the end").isEmpty();
    }

    /** Random disturbances rarely last this long: one cluster is refused while its incident ends, the next opens, and the other fails. */
    private void refuseAcrossIncidents() {
        List<SimulatedCluster> order = new ArrayList<>(clusters.keySet());
        Collections.shuffle(order, random);
        SimulatedCluster refused = order.get(0);
        order.forEach(each -> each.window = false);
        refused.outage = Outage.QUORUM_LOST;
        steps(70);
        world.receivers.forEach(each -> each.refused.put(refused.name, pick(STATUSES)));
        recover();
        steps(160);
        for (SimulatedCluster each : order) {
            each.outage = Outage.QUORUM_LOST;
            steps(20);
        }
        steps(160);
        // Without a reload, which would retry everything at once.
        world.webhook.refused.clear();
        steps(40);
    }

    private void recover() {
        clusters.keySet().forEach(each -> {
            each.outage = Outage.NONE;
            each.warning = false;
            each.breach = false;
        });
    }

    private void steps(int seconds) {
        IntStream.range(0, seconds).forEach(second -> step());
    }

    private void disturb() {
        SimulatedCluster cluster = pick(List.copyOf(clusters.keySet()));
        ModelReceiver receiver = pick(world.receivers);
        // One cluster is mostly up, so that its warning has time to flap.
        int action = random.nextInt(15);
        switch (cluster.name.equals("lab") && action < 8 && random.nextInt(8) > 0 ? 4 : action) {
            case 0, 1 -> cluster.outage = pick(List.of(Outage.values()));
            case 2, 3 -> cluster.outage = cluster.outage == Outage.NONE ? Outage.QUORUM_LOST : Outage.NONE;
            case 4, 5 -> cluster.warning = !cluster.warning;
            case 6 -> cluster.breach = !cluster.breach && random.nextBoolean();
            case 7 -> cluster.window = !cluster.window && random.nextBoolean();
            case 8 -> receiver.mode = pick(List.of(Mode.WORKS, Mode.DOWN, Mode.UNAVAILABLE, Mode.TIMES_OUT));
            case 9 -> receiver.refused.put(cluster.name, pick(STATUSES));
            case 10 -> reload(cluster);
            case 11 -> rearrange(cluster);
            default -> toggle(pick(world.agents));
        }
    }

    private void reload(SimulatedCluster cluster) {
        if (random.nextInt(4) == 0 && world.live().size() == world.agents.size()) {
            keys++;
            world.pagerDuty.routingKey = String.valueOf((char) ('a' + keys)).repeat(32);
            ambiguousAt = now();
        }
        world.watch(Simulation.plan(cluster.name, Map.of("team", "t" + random.nextInt(2))));
        world.configure(world.settings());
        world.receivers.forEach(each -> disturbedAt.put(each.kind, now()));
    }

    /** Adds a PagerDuty service for one cluster, and shuffles the receivers. */
    private void rearrange(SimulatedCluster cluster) {
        List<ReceiverConfig> configs = new ArrayList<>(world.settings().receivers());
        if (services.size() < 3) {
            char service = (char) ('0' + services.size());
            services.put(service, cluster.name);
            ReceiverConfig plain = world.pagerDuty.config();
            configs.add(Records.receiverConfig(
                    Kind.PAGERDUTY,
                    plain.url(),
                    null,
                    plain.access(),
                    new Secret.Inline(String.valueOf(service).repeat(32)),
                    plain.minSeverity(),
                    new ReceiverMatch(Set.of(cluster.name), Map.of(), Set.of())));
        }
        Collections.shuffle(configs, random);
        world.configure(ReceiverConfig.settings(configs, null));
        world.receivers.forEach(each -> disturbedAt.put(each.kind, now()));
        // A request may be in flight, and a replaced routing key is resolved by every agent.
        ambiguousAt = now();
    }

    private void toggle(SimulatedAgent agent) {
        agentsChangedAt = now();
        if (agent.isUp()) {
            // Receipts take a moment to replicate, and a request may be in flight.
            if (world.agents.size() > 1
                    || world.receivers.stream()
                            .anyMatch(each -> !each.messages.isEmpty()
                                    && within(each.last().at(), Duration.ofSeconds(1)))) {
                ambiguousAt = now();
            }
            world.kill(agent);
            stoppedAt = now();
            return;
        }
        if (world.live().isEmpty()) {
            clusters.keySet().forEach(each -> each.restart(stoppedAt, now()));
            runningSince = now();
            ambiguousAt = world.agents.size() > 1 ? now() : ambiguousAt;
        }
        if (sabotage == Sabotage.DISK_WIPED) {
            agent.wipe();
        }
        world.start(agent);
    }

    private void repair() {
        world.agents.stream().filter(each -> !each.isUp()).toList().forEach(this::toggle);
        world.receivers.forEach(each -> {
            each.mode = Mode.WORKS;
            each.refused.clear();
        });
        world.configure(world.settings());
    }

    private void step() {
        world.advance(1);
        arrived.forEach(Runnable::run);
        arrived.clear();
        for (ModelReceiver receiver : world.receivers) {
            if (receiver.mode != Mode.WORKS) {
                disturbedAt.put(receiver.kind, now());
            }
            receiver.refused.keySet().forEach(cluster -> refusedAt.put(List.of(receiver.kind, cluster), now()));
            // Every agent of a fleet retries while a receiver fails, so two may succeed together.
            boolean contended = world.agents.size() > 1 && (receiver.mode != Mode.WORKS || !receiver.refused.isEmpty());
            ambiguousAt = contended || receiver.mode == Mode.TIMES_OUT ? now() : ambiguousAt;
        }
        clusters.forEach((cluster, notes) -> {
            boolean ready = cluster.outage == Outage.NONE;
            notes.outageSince = ready ? Instant.MAX : Instants.earlier(notes.outageSince, now());
            notes.unsilencedSince = cluster.window ? now() : notes.unsilencedSince;
            if (ready) {
                world.notReady.remove(cluster.name);
            } else {
                world.notReady.add(cluster.name);
            }
            if (!world.live().isEmpty()) {
                evaluate(cluster, notes, ready);
                world.receivers.forEach(receiver -> checkConvergence(receiver, cluster.name, notes));
            }
        });
    }

    private void evaluate(SimulatedCluster cluster, Notes notes, boolean ready) {
        Incident change = cluster.evaluate(now());
        if (change != null) {
            notes.changedAt = now();
            assertThat(change.resolved() && !ready)
                    .as("promise 2: %s resolved during an outage", change.id())
                    .isFalse();
            world.publish(change);
            if (sabotage == Sabotage.WINDOW_RESOLVES && cluster.window && !ready) {
                world.live().forEach(each -> each.dispatcher().update(change.closed(now())));
            }
        }
        Instant since = Collections.max(List.of(notes.outageSince, notes.unsilencedSince, runningSince));
        if (!ready && !within(since, PAGE_BOUND)) {
            count("an outage pages");
            assertThat(severity(cluster.name, false, IncidentCondition::unplanned))
                    .as("promise 1: %s has been down since %s", cluster.name, since)
                    .isEqualTo(Severity.PAGE);
        }
        checkFlapping(cluster, notes);
    }

    /** Follows the warning, which returns often enough. Outages, windows and restarts have their own rules, so they end the observation. */
    private void checkFlapping(SimulatedCluster cluster, Notes notes) {
        if (cluster.outage != Outage.NONE || cluster.window || within(runningSince, Duration.ofSeconds(20))) {
            notes.warningEndedAt = Instant.MIN;
            notes.warningFlaps = false;
            notes.warned = false;
            return;
        }
        boolean recent = within(notes.warningEndedAt, FLAP_PERIOD.minusSeconds(5));
        if (cluster.warning != notes.warned) {
            notes.warningFlaps = cluster.warning ? recent : notes.warningFlaps;
            notes.warningEndedAt = cluster.warning ? Instant.MIN : now();
            notes.warned = cluster.warning;
        } else if (!cluster.warning && notes.warningFlaps && recent) {
            count("a flapping fault stays open");
            assertThat(Stream.ofNullable(world.open.get(cluster.name)).flatMap(each -> each.conditions().stream()))
                    .as("promise 4: the flapping warning of %s", cluster.name)
                    .anyMatch(each -> each.condition().equals("quorum-margin") && each.firing() && each.flapping());
        }
    }

    private void accepted(ModelReceiver receiver, Message message) {
        Notes notes = clusters.entrySet().stream()
                .filter(each -> each.getKey().name.equals(message.cluster()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
        String routed =
                receiver.kind == Kind.PAGERDUTY ? services.get(message.key().charAt(0)) : null;
        if (notes != null && routed != null) {
            count("a service gets only its cluster");
            assertThat(message.cluster())
                    .as("promise 3: routing of %s", message.key())
                    .isEqualTo(routed);
        }
        Message before = previous.put(List.of(receiver.kind, message.key()), message);
        if (notes == null || before == null || receiver.kind == Kind.ALERTMANAGER) {
            return;
        }
        if (message.severity() == null
                && before.severity() == Severity.PAGE
                && receiver.kind == Kind.PAGERDUTY
                && !isReplacedByLaterAlert(message)
                && !message.key().contains("/security/")) {
            count("a page ends only after its outage");
            assertThat(before.at().isAfter(notes.outageSince))
                    .as("promise 2: %s was resolved during its outage", message.key())
                    .isFalse();
        }
        if (ambiguousAt.isBefore(before.at().minusSeconds(1)) && !within(ambiguousAt, CONVERGENCE)) {
            count("nothing is repeated");
            // A diagnosis that has settled is the one message that needs no change since the previous one.
            assertThat(!notes.changedAt.isBefore(before.at().minusSeconds(1))
                            || !text(before).equals(text(message)))
                    .as("promise 3: %s got %s at %s and again at %s", receiver.kind, message, before.at(), message.at())
                    .isTrue();
        }
    }

    private static String text(Message message) {
        return message.json().encode().replace("Firing", "Updated").replace("\"opened\"", "\"changed\"");
    }

    /** What fires outside a window must be open. What a window covers may be, if it was sent before. Nothing else is. */
    private void checkConvergence(ModelReceiver receiver, String cluster, Notes notes) {
        Instant disturbed = Collections.max(List.of(
                notes.changedAt,
                agentsChangedAt,
                disturbedAt.getOrDefault(receiver.kind, Instant.MIN),
                refusedAt.getOrDefault(List.of(receiver.kind, cluster), Instant.MIN)));
        Incident incident = world.open.get(cluster);
        if (now().getEpochSecond() % 5 != 0
                || within(disturbed, CONVERGENCE)
                || world.live().size() < world.agents.size()
                || (incident != null && incident.conditions().stream().noneMatch(IncidentCondition::firing))) {
            return;
        }
        count(receiver.refused.isEmpty() ? "receivers converge" : "a failing message lets the others go first");
        // An alert with a key that was replaced before a restart cannot be resolved, so only current keys count.
        checkOpenAlerts(receiver, receiver.routingKey.charAt(0), cluster);
        services.forEach((service, routed) -> {
            if (receiver.kind == Kind.PAGERDUTY && routed.equals(cluster)) {
                checkOpenAlerts(receiver, service, cluster);
            }
        });
    }

    private void checkOpenAlerts(ModelReceiver receiver, char service, String cluster) {
        Incident incident = world.open.get(cluster);
        List<Message> open = receiver.open().stream()
                .filter(each -> each.cluster().equals(cluster))
                .filter(each -> receiver.kind != Kind.PAGERDUTY || each.key().charAt(0) == service)
                .toList();
        Supplier<String> what =
                () -> "promise 3: " + receiver.kind + " has " + open + " at " + now() + " for " + incident;
        if (receiver.kind == Kind.WEBHOOK) {
            // A consumer that follows the deduplication key has the state of the cluster's last message.
            Message last = receiver.messages.stream()
                    .filter(each -> each.cluster().equals(cluster))
                    .reduce((first, second) -> second)
                    .orElse(null);
            if (last != null && last.severity() != null) {
                assertThat(incident != null
                                && last.key().equals(incident.id())
                                && last.severity() == incident.severity())
                        .as(what)
                        .isTrue();
            } else {
                assertThat(incident != null && incident.conditions().stream().anyMatch(IncidentCondition::unplanned))
                        .as(what)
                        .isFalse();
            }
            return;
        }
        for (boolean security : List.of(false, true)) {
            Severity least = receiver.kind == Kind.PAGERDUTY ? Severity.PAGE : Severity.WARNING;
            UnaryOperator<Severity> visible = severity -> severity.compareTo(least) < 0 ? Severity.INFO : severity;
            assertThat(open.stream()
                            .filter(each -> each.key().contains("security") == security)
                            .map(Message::severity)
                            .max(Comparator.naturalOrder())
                            .orElse(Severity.INFO))
                    .as(what)
                    .isBetween(
                            // A page that is ending after its outage opens no second alert.
                            visible.apply(severity(
                                    cluster, security, each -> each.unplanned() && !endsAfterOutage(incident, each))),
                            visible.apply(severity(cluster, security, IncidentCondition::firing)));
        }
    }

    private static boolean endsAfterOutage(Incident incident, IncidentCondition condition) {
        return condition.recovering()
                && condition.severity().pages()
                && Outages.conditionOf(incident) != null
                && !Outages.pages(incident);
    }

    /** Returns the highest severity of one audience's conditions, or {@code INFO} if there are none. */
    private Severity severity(String cluster, boolean security, Predicate<IncidentCondition> filter) {
        return Stream.ofNullable(world.open.get(cluster))
                .flatMap(each -> each.conditions().stream())
                .filter(filter.and(each -> each.condition().equals("escalation") == security))
                .map(IncidentCondition::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
    }

    private void count(String check) {
        checked.merge(check, 1, Integer::sum);
    }

    private boolean within(Instant since, Duration period) {
        return now().minus(period).isBefore(since);
    }

    private Instant now() {
        return world.time.wall();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** An outage that gets worse or returns is under a later key. That it is open there is checked when the receiver has converged. */
    private boolean isReplacedByLaterAlert(Message resolution) {
        Incident open = world.open.get(resolution.cluster());
        if (open == null
                || open.outage() == null
                || (!open.outage().open() && open.outage().escalatedAt() == null)) {
            return false;
        }
        OutageIdentity identity =
                world.identities.get(List.of(open.watched(), open.outage().alertStart()));
        return resolution.key().contains("/outage")
                && !resolution
                        .key()
                        .endsWith("/"
                                + identity.timeOf(open.outage().alertStart()).getEpochSecond());
    }
}
