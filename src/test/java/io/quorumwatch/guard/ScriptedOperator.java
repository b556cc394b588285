package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.discovery.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;

/**
 * Calls a {@link SimulatedCluster} as Zalando's Postgres Operator does. It sends each deletion once and fails at a refusal, and it continues
 * as soon as a new pod runs. Only the webhook and client-go repeat a request, as {@link Retries} says.
 */
final class ScriptedOperator {

    static final String USER = "system:serviceaccount:default:postgres-operator";

    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(15);
    private static final int CLIENT_RETRIES = 10;
    private static final int SECONDS_TO_FOLLOW = 8;

    /** Lets one second pass, in which other callers may act. */
    interface Second {
        void pass() throws Exception;
    }

    private final SimulatedCluster cluster;
    private final int size;
    private final Second second;

    ScriptedOperator(SimulatedCluster cluster, int size, Second second) {
        this.cluster = cluster;
        this.size = size;
        this.second = second;
        cluster.kubernetes.budget.add(cluster.etcd.leader());
    }

    /** Replaces the replicas, switches over, and replaces the former primary at once. */
    void upgrade() throws Exception {
        int primary = cluster.etcd.leader();
        for (int pod = 0; pod < size; pod++) {
            if (pod != primary) {
                recreate(pod);
            }
        }
        switchOver();
        recreate(primary);
    }

    /** What it does when the node of the primary and its successor is cordoned. */
    void movePrimary() throws Exception {
        recreate(successor());
        switchOver();
    }

    void deleteCluster() throws Exception {
        cluster.kubernetes.orphan();
        for (int pod = 0; pod < size; pod++) {
            delete(pod);
        }
    }

    private int successor() {
        return IntStream.range(0, size)
                .filter(pod -> pod != cluster.etcd.leader())
                .findFirst()
                .orElseThrow();
    }

    /** The former primary does not serve until it follows the new one, and the budget moves with the role. */
    private void switchOver() {
        int former = cluster.etcd.leader();
        cluster.etcd.transferLeadership(successor());
        cluster.etcd.server(former).loseLeaderUntil(cluster.clock.wall().plusSeconds(SECONDS_TO_FOLLOW));
        cluster.kubernetes.budget.clear();
        cluster.kubernetes.budget.add(cluster.etcd.leader());
    }

    private void recreate(int pod) throws Exception {
        delete(pod);
        while (cluster.kubernetes.status("etcd-" + pod).state() != Pod.State.RUNNING) {
            second.pass();
        }
    }

    /** Returns when the pod is gone. */
    private void delete(int pod) throws Exception {
        Removal removal = new Removal("storage", "etcd-" + pod, USER, false, cluster.kubernetes.pod(pod));
        Decision decision = admit(pod, removal);
        for (int retry = 0; retry < CLIENT_RETRIES && Retries.asksClient(removal, decision); retry++) {
            pass(Retries.RETRY_AFTER.toSeconds());
            decision = admit(pod, removal);
        }
        assertThat(decision.allowed()).as("etcd-%d: %s", pod, decision).isTrue();
        while (cluster.kubernetes.pod(pod) != null && new PodObject(cluster.kubernetes.pod(pod), "").isTerminating()) {
            second.pass();
        }
    }

    private Decision admit(int pod, Removal removal) throws Exception {
        Instant end = cluster.clock.wall().plus(Retries.waitWithin(WEBHOOK_TIMEOUT));
        Decision decision = cluster.delete(pod, USER);
        while (Retries.waits(removal, decision) && cluster.clock.wall().isBefore(end)) {
            pass(Retries.INTERVAL.toSeconds());
            decision = cluster.delete(pod, USER);
        }
        return decision;
    }

    private void pass(long seconds) throws Exception {
        for (int i = 0; i < seconds; i++) {
            second.pass();
        }
    }
}
