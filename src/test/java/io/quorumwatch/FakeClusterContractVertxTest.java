package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.subscriber.FakeCluster;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs one sequence of faults against the fake, and against an agent on mock members. A difference is the fake's fault. */
@Tag("slow")
class FakeClusterContractVertxTest {

    private static final String[] MEMBERS = {"n1", "n2", "n3"};

    /** The severity is null without an incident. */
    private record State(Impact.Service service, HealthStatus status, Severity incident, boolean hasLeader) {}

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private int term = 2;

    @Test
    void theStatesOfTheFakeOccurInTheAgentsSequence() throws Exception {
        List<State> real = fromAgent();

        assertThat(real).containsSubsequence(fromFake());
    }

    private List<State> fromFake() {
        Vertx vertx = world.time.newVertx();
        FakeCluster orders = FakeCluster.starting(vertx, "orders", MEMBERS);
        List<State> states = follow(vertx);
        world.time.await(orders.serve("n1"));
        world.time.await(orders.loseLeader());
        world.time.await(orders.holdElection());
        world.time.await(orders.recover("n2"));
        world.time.await(orders.serve("n2"));
        world.time.await(orders.stopServing());
        world.time.await(orders.goDown("orders is down."));
        world.time.await(orders.recover("n3"));
        world.time.await(orders.serve("n3"));
        world.time.await(orders.loseAgent());
        assertThat(states).hasSize(11);
        return states;
    }

    private List<State> fromAgent() throws Exception {
        world.watch(MEMBERS);
        List<State> states = follow(world.vertx);
        run(1);
        lead("n1", MEMBERS);
        run(20);

        campaign(MEMBERS);
        run(1);
        lead("n1", MEMBERS);
        run(20);

        world.stop("n1");
        campaign("n2", "n3");
        run(4);
        lead("n2", "n2", "n3");
        run(10);
        lead("n2", MEMBERS);
        runUntilResolved();

        campaign(MEMBERS);
        run(40);
        lead("n3", MEMBERS);
        runUntilResolved();

        world.await(world.agent.shutDown());
        run(1);
        return states;
    }

    private void campaign(String... running) {
        int next = ++term;
        long index = world.index();
        for (String name : running) {
            world.member(
                    name,
                    () -> reply("candidate", null, MEMBERS)
                            .put("commit_index", index)
                            .put("applied_index", index)
                            .put("term", next));
        }
    }

    private void lead(String leader, String... running) {
        int current = term;
        for (String name : running) {
            String role = name.equals(leader) ? "leader" : "follower";
            world.member(name, () -> world.writing(reply(role, leader, MEMBERS)).put("term", current));
        }
    }

    private void runUntilResolved() throws Exception {
        for (int second = 0; second < 600 && !world.agent.openIncidents().isEmpty(); second++) {
            run(1);
        }
        run(10);
    }

    /** A subscription's own heartbeat follows the system clock, so a health report stands in for it. */
    private void run(int seconds) throws Exception {
        for (int second = 0; second < seconds; second++) {
            world.vertx.eventBus().publish(Addresses.HEALTH, world.agent.health());
            world.run(1);
        }
    }

    private static List<State> follow(Vertx vertx) {
        List<State> states = new CopyOnWriteArrayList<>();
        ClusterSubscription.openWithMembers(
                vertx,
                "orders",
                (report, members) -> states.add(new State(
                        report.service(),
                        report.status(),
                        report.incident() == null ? null : report.incident().severity(),
                        members.leader() != null)));
        return states;
    }
}
