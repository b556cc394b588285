package io.quorumwatch.testing.etcd;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe.Answer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Injects seeded random faults into real etcd and compares an agent with a client that writes over new connections.
 * During each fault and after each repair it asks to restart a member, and does so if the agent approves.
 */
public final class RandomFaultRun {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(400);

    /** These conditions block restarts for minutes after a few faults. Even seeds disable them, so that more approvals are tested. */
    private static final String WITHOUT_HISTORY =
            "    thresholds: {crash-loop: off, leader-churn: off, bond-flapping: off}\n";

    /** The outcome of a run. Unsafe restarts are approved ones after which writes did not resume while the member was down. */
    public record Result(Agreement agreement, int approved, int refused, List<String> unsafeRestarts) {}

    private final WatchedEtcd watched;
    private final EtcdCluster etcd;
    private final Random random;
    private final boolean historyBlocksRestarts;
    private final Duration allowedDelay;
    private final Agreement agreement;
    private final List<String> unsafeRestarts = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private String phase = "start";
    private String logged = "";
    private boolean serving;
    private boolean ready;
    private int approved;
    private int refused;

    private RandomFaultRun(WatchedEtcd watched, long seed, Duration allowedDelay) {
        this.watched = watched;
        this.etcd = watched.etcd();
        this.historyBlocksRestarts = seed % 2 != 0;
        this.random = new Random(seed);
        this.allowedDelay = allowedDelay;
        this.agreement = new Agreement(allowedDelay);
    }

    /** Runs the faults in shuffled rounds of all kinds. Each lasts for {@code hold}, and longer until the agent has caught up. */
    public static Result run(long seed, int faults, Duration hold, Duration allowedDelay) {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AgentProcess agent = startAgent(etcd.configuration("kv") + (seed % 2 == 0 ? WITHOUT_HISTORY : ""))) {
            WatchedEtcd watched = new WatchedEtcd(etcd, agent);
            watched.awaitServing();
            RandomFaultRun run = new RandomFaultRun(watched, seed, allowedDelay);
            List<EtcdFault> kinds = new ArrayList<>(List.of(EtcdFault.values()));
            for (int number = 0; number < faults; number++) {
                if (number % kinds.size() == 0) {
                    Collections.shuffle(kinds, run.random);
                }
                run.play("seed " + seed + ", fault " + (number + 1), kinds.get(number % kinds.size()), hold);
            }
            return new Result(run.agreement, run.approved, run.refused, List.copyOf(run.unsafeRestarts));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parallel runs start their agents one at a time, so that they do not starve each other on a small machine. */
    private static synchronized AgentProcess startAgent(String configuration) {
        return AgentProcess.run(configuration);
    }

    private void play(String name, EtcdFault fault, Duration hold) throws IOException {
        int leader = etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT));
        int follower = (leader + 1 + random.nextInt(2)) % 3;
        phase = name + ", " + fault;
        Closeable repair = fault.inject(etcd, leader, follower);
        // Restarting the member that the fault spared is the most likely to stop writes.
        int spared = 3 - leader - follower;
        // Asking triggers a probe, so half of the faults are left to the periodic ones.
        if (random.nextBoolean()) {
            restartIfApproved(spared);
        }
        observe(hold, false);
        restartIfApproved(spared);
        phase += ", repaired";
        repair.close();
        restartIfApproved(random.nextInt(3));
        observe(hold.dividedBy(4), true);
        if (!historyBlocksRestarts) {
            // Restart at the first approval after the repair, as a rolling-restart script would.
            int next = random.nextInt(3);
            int before = approved;
            Duration deadline = elapsed().plus(hold);
            while (approved == before && isBefore(deadline)) {
                restartIfApproved(next);
            }
        }
        for (int member = 0; member < 3; member++) {
            etcd.call(member, "/v3/kv/range", "{\"key\":\"aw==\"}");
        }
    }

    private void restartIfApproved(int member) {
        sample();
        if (!etcd.isRunning(member)) {
            return;
        }
        if (!watched.approvesRestart(member)) {
            refused++;
            return;
        }
        approved++;
        etcd.kill(member);
        Duration deadline = elapsed().plus(allowedDelay);
        do {
            sample();
        } while (!serving && isBefore(deadline));
        if (!serving) {
            unsafeRestarts.add(phase + ": " + etcd.member(member).name());
        }
        System.err.printf(
                "%s: restarted %s, writes %s%n", phase, etcd.member(member).name(), serving ? "succeed" : "fail");
        etcd.restart(member);
    }

    private void observe(Duration atLeast, boolean untilServing) {
        Duration earliest = elapsed().plus(atLeast);
        Duration latest = earliest.plus(allowedDelay.multipliedBy(2));
        do {
            sample();
        } while (isBefore(earliest) || ((ready != serving || (untilServing && !serving)) && isBefore(latest)));
    }

    private void sample() {
        Duration at = elapsed();
        Answer health = watched.health();
        boolean written = watched.acceptsWrites();
        String context =
                phase + ": health " + health.status() + " " + health.json().findValuesAsText("reason");
        if (written != serving || !context.equals(logged)) {
            logged = context;
            System.err.printf("%d s, %s, writes %s%n", at.toSeconds(), context, written ? "succeed" : "fail");
        }
        serving = written;
        ready = health.status() == 200;
        agreement.add(at, serving, ready, context);
        var unused = Eventually.found(
                "the next sample is due", Waiting.LIMIT, () -> isBefore(at.plus(SAMPLE_INTERVAL)) ? null : at);
    }

    private boolean isBefore(Duration time) {
        return elapsed().compareTo(time) < 0;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
