package io.quorumwatch.lab;

import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.Fault.Trait;
import io.quorumwatch.lab.Plan.RestartTime;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.score.Truth;
import io.quorumwatch.lab.score.Truth.Restart;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one plan on a fresh cluster: baseline, fault, repair and recovery. */
final class Trial {

    /** Long enough for the agent's second probe. */
    private static final Duration BASELINE = Duration.ofSeconds(11);

    /** The agent does less for a cluster that has been steady for {@link Timing#SOON}, from its next heartbeat on. */
    private static final Duration QUIET_AFTER = Timing.SOON.plus(ConcernJudge.HEARTBEAT);

    private static final Duration QUIET_TIMEOUT = Duration.ofMinutes(3);

    /** A little longer than the delays that the scorer allows a member and a cluster. */
    private static final Duration MEMBER_RECOVERY = Duration.ofSeconds(20);

    private static final Duration CLUSTER_RECOVERY = Duration.ofSeconds(35);

    /** The matrix has many trials, so each ends soon after its repair. */
    private static final Duration MATRIX_RECOVERY = Duration.ofSeconds(5);

    /** A pair's second fault and second repair each follow the first by up to twice this time, so that a message can come between them. */
    private static final Duration SECOND_FAULT_AFTER = Duration.ofSeconds(30);

    private static final Duration SECOND_REPAIR_AFTER = Duration.ofSeconds(45);

    /** Longer than the 15 minutes for which leader changes count. */
    private static final Duration RESOLUTION_TIMEOUT = Duration.ofMinutes(17);

    private static final Duration LAST_MESSAGE = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The command {@code safe-to-restart --wait} asks at this interval. */
    private static final Duration ADVICE_INTERVAL = Duration.ofSeconds(2);

    private static final Duration ROLLING_PATIENCE = Duration.ofMinutes(2);
    private static final Duration ROLLING_DOWNTIME = Duration.ofSeconds(5);

    private final Plan plan;
    private final Cluster cluster;
    private final Client client;
    private final LiveAgent.Watch agent;
    private final Random random;
    private final List<Host> targeted = new ArrayList<>();
    private final List<Restart> restarts = new ArrayList<>();

    private Trial(Plan plan, Cluster cluster, Client client, LiveAgent.Watch agent) {
        this.plan = plan;
        this.cluster = cluster;
        this.client = client;
        this.agent = agent;
        random = new Random(plan.seed());
    }

    /** Leaves the recording, the ground truth, the agent's responses and the members' logs in the directory. */
    static void run(
            Plan plan, SystemUnderTest system, LiveAgent agent, Vertx vertx, Path directory, boolean waitForQuiet)
            throws IOException, InvalidConfigException {
        // Logs beside the recording would be replayed, although the agent does not read them.
        Path logs = Files.createDirectories(directory.resolve("logs"));
        Truth truth;
        Observed observed;
        try (Testbed testbed = new Testbed(plan.number(), plan.size(), logs, plan.has(Trait.MATRIX));
                Cluster cluster = system.create(testbed, plan.faults())) {
            List<Host> hosts = testbed.hosts();
            form(cluster);
            List<String> settings = new ArrayList<>(cluster.settings());
            if (plan.has(Trait.MATRIX)) {
                settings.add("write-check: " + cluster.writeCheck());
            }
            String entry = entry(plan.name(), system, cluster, settings);
            ClusterConfig config = parse(entry, directory);
            try (LiveAgent.Watch watch = agent.watch(plan.name(), names(hosts), entry);
                    TrialRecorder unused = new TrialRecorder(vertx, config, directory, system::isRecorded);
                    Client client = new Client(cluster);
                    Sampler sampler = new Sampler(cluster)) {
                truth = new Trial(plan, cluster, client, watch).play(sampler, waitForQuiet);
                observed = watch.observed();
            }
        }
        TrialFiles.write(directory, truth, observed);
    }

    /** Starts all members, and waits until each serves. */
    static void form(Cluster cluster) {
        List<Host> hosts = cluster.testbed().hosts();
        hosts.forEach(cluster::start);
        cluster.initialize();
        Time.require("the cluster has formed", TIMEOUT, () -> hosts.stream().allMatch(host -> cluster.write(host, 1)));
    }

    /** The cluster's entry in the agent's configuration. */
    static String entry(String name, SystemUnderTest system, Cluster cluster, List<String> settings) {
        return "- {name: %s, profile: %s, members: [%s]%s}\n"
                .formatted(
                        name,
                        system.name(),
                        cluster.testbed().hosts().stream()
                                .map(cluster::configuration)
                                .collect(Collectors.joining(", ")),
                        settings.stream().map(setting -> ", " + setting).collect(Collectors.joining()));
    }

    static ClusterConfig parse(String entry, Path directory) throws InvalidConfigException {
        return ConfigLoader.parse("clusters:\n" + entry, directory.resolve("lab.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }

    private Truth play(Sampler sampler, boolean waitForQuiet) {
        Time.sleep(BASELINE);
        if (waitForQuiet) {
            Time.require("the cluster is quiet", QUIET_TIMEOUT, () -> agent.isHealthyFor(QUIET_AFTER));
        }
        Time.require("the cluster is healthy", TIMEOUT, () -> agent.isServing() && client.servedFor(BASELINE));
        Host leader = cluster.leader().orElseThrow(() -> new IllegalStateException("the cluster has no leader"));
        List<Host> followers = new ArrayList<>(cluster.testbed().others(List.of(leader)));
        Collections.shuffle(followers, random);

        long injectedAt = Time.now();
        List<Injection> injected = new ArrayList<>();
        List<Undo> repairs = new ArrayList<>();
        long diagnosisUntil;
        Duration duration = plan.faults().stream()
                .map(Fault::duration)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        try (Undo unused = Undo.all(repairs)) {
            for (Fault fault : plan.faults()) {
                if (!injected.isEmpty()) {
                    Time.sleep(drawn(SECOND_FAULT_AFTER));
                }
                List<Host> targets = injected.isEmpty()
                        ? targets(fault, plan.size(), leader, followers)
                        : List.of(secondTarget(fault, leader, followers));
                Injection injection = new Injection(fault, cluster, targets);
                injected.add(injection);
                repairs.add(injection);
                targeted.addAll(targets);
            }
            // Asking for advice makes the agent probe, so the lab does not ask while the diagnosis is scored.
            if (plan.has(Trait.ROLLING)) {
                cluster.restartInTurn(
                        Stream.concat(followers.stream(), Stream.of(leader)).toList(),
                        member -> restartGracefully(member, repairs));
            } else {
                Time.sleep(duration);
            }
            diagnosisUntil = Time.now();
            if (plan.restart() == RestartTime.DURING) {
                restartOnceApproved(Duration.ofSeconds(plan.has(Trait.INTERMITTENT) ? 24 : 6));
            }
            if (plan.isPair()) {
                injected.get(random.nextInt(2)).close();
                Time.sleep(drawn(SECOND_REPAIR_AFTER));
            }
        }
        long repairedAt = Time.now();
        if (plan.restart() == RestartTime.AFTER) {
            restartOnceApproved(Duration.ofSeconds(30));
        }
        awaitRecovery();
        if (plan.isPair()) {
            boolean unused = Time.await(RESOLUTION_TIMEOUT, agent::isResolved);
            Time.sleep(LAST_MESSAGE);
        }
        if (plan.has(Trait.ROLLING)) {
            restarts.replaceAll(this::withOutcome);
        }
        long diagnosisFrom = plan.has(Trait.BRIEF) || plan.has(Trait.ROLLING)
                ? injectedAt
                : diagnosisUntil - duration.toMillis() / 3;
        return new Truth(
                plan.name(),
                injected.stream().map(Injection::truth).toList(),
                injectedAt,
                diagnosisFrom,
                diagnosisUntil,
                repairedAt,
                Time.now(),
                restarts,
                client.writes(),
                client.uses(),
                plan.has(Trait.MATRIX),
                sampler.samples());
    }

    /** Between this and twice as long. */
    private Duration drawn(Duration shortest) {
        return shortest.plusMillis(random.nextLong(shortest.toMillis()));
    }

    /** A member that the first fault spared, in the role that the second one needs, if there is one. The leader may have changed since. */
    private Host secondTarget(Fault fault, Host formerLeader, List<Host> followers) {
        Host leader = cluster.leader().orElse(formerLeader);
        List<Host> spared = Stream.concat(followers.stream(), Stream.of(formerLeader))
                .filter(host -> !targeted.contains(host))
                .toList();
        return spared.stream()
                .filter(host -> host.equals(leader) == (fault.target() == Fault.Target.LEADER))
                .findFirst()
                .orElse(spared.get(0));
    }

    static List<Host> targets(Fault fault, int size, Host leader, List<Host> followers) {
        List<Host> leaderFirst = new ArrayList<>(followers);
        leaderFirst.add(0, leader);
        int majority = size / 2 + 1;
        return List.copyOf(
                switch (fault.target()) {
                    case FOLLOWER -> followers.subList(0, 1);
                    case LEADER -> leaderFirst.subList(0, 1);
                    case LEADER_AND_FOLLOWER -> leaderFirst.subList(0, 2);
                    case MAJORITY -> leaderFirst.subList(0, majority);
                    case FOLLOWER_MAJORITY -> followers.subList(0, majority);
                    case ALL -> leaderFirst;
                });
    }

    /** Restarts a member at the first approval, as a rolling-restart script would. One that the fault spared is the most needed. */
    private void restartOnceApproved(Duration patience) {
        List<Host> spared = cluster.testbed().others(targeted);
        List<Host> candidates = spared.isEmpty() ? cluster.testbed().hosts() : spared;
        Host member = candidates.get(random.nextInt(candidates.size()));
        long deadline = Time.now() + patience.toMillis();
        while (member.isRunning() && Time.now() < deadline) {
            if (agent.restartAdvice(member.name()).safe()) {
                restart(member);
                return;
            }
            Time.sleep(ADVICE_INTERVAL);
        }
    }

    /** One step of a rolling restart. Only the agent's advice keeps it from following the previous step at once. */
    private void restartGracefully(Host member, List<Undo> repairs) {
        if (!awaitApproval(member, repairs) || (cluster.handOver(member) && !awaitApproval(member, repairs))) {
            return;
        }
        long stoppedAt = Time.now();
        cluster.stop(member);
        Time.sleep(ROLLING_DOWNTIME);
        restarts.add(new Restart(member.name(), stoppedAt, Time.now(), true));
        cluster.start(member);
    }

    private boolean awaitApproval(Host member, List<Undo> repairs) {
        long deadline = Time.now() + ROLLING_PATIENCE.toMillis();
        while (Time.now() < deadline) {
            Observed.Advice advice = agent.restartAdvice(member.name());
            if (advice.safe()) {
                return true;
            }
            cluster.followRefusal(advice.reason()).ifPresent(repairs::add);
            Time.sleep(ADVICE_INTERVAL);
        }
        return false;
    }

    /** A rolling restart does not wait for a member, so whether it came back is known only at the end. */
    private Restart withOutcome(Restart restart) {
        boolean served = cluster.testbed().hosts().stream()
                .anyMatch(host ->
                        host.name().equals(restart.member()) && client.succeededSince(host, restart.startedAt()));
        return new Restart(restart.member(), restart.stoppedAt(), restart.startedAt(), served);
    }

    private void restart(Host member) {
        long stoppedAt = Time.now();
        boolean served = client.succeededSince(member, stoppedAt - ADVICE_INTERVAL.toMillis());
        member.kill();
        Time.sleep(Duration.ofSeconds(plan.has(Trait.INTERMITTENT) ? 24 : 10));
        long startedAt = Time.now();
        cluster.start(member);
        boolean rejoined =
                !served || Time.await(Duration.ofSeconds(30), () -> client.succeededSince(member, startedAt));
        restarts.add(new Restart(member.name(), stoppedAt, startedAt, rejoined));
    }

    /** A cluster that does not recover in time is scored as it is. */
    private void awaitRecovery() {
        if (plan.has(Trait.MATRIX)) {
            boolean unused = Time.await(CLUSTER_RECOVERY, () -> agent.isServing() && client.servedFor(MATRIX_RECOVERY));
            return;
        }
        boolean unused =
                Time.await(TIMEOUT, () -> client.servedFor(agent.isServing() ? MEMBER_RECOVERY : CLUSTER_RECOVERY));
    }

    private static List<String> names(List<Host> hosts) {
        return hosts.stream().map(Host::name).toList();
    }
}
