package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.subscriber.ClusterMembers;
import io.quorumwatch.subscriber.ClusterReport;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Follows a real Raft group through its faults, on the event bus and in {@code /health}. */
final class RaftGroupCheck {

    private record Update(ClusterReport report, ClusterMembers members) {

        boolean fires(String condition, String member) {
            return report.incident() != null
                    && report.incident().conditions().stream()
                            .anyMatch(each -> each.firing()
                                    && each.condition().equals(condition)
                                    && member.equals(each.subject()));
        }

        boolean allServe() {
            return report.service() == Impact.Service.SERVING
                    && members.leader() != null
                    && members.states().values().stream().allMatch(ClusterMembers.State.SERVING::equals);
        }
    }

    private final BlockingQueue<Update> updates = new LinkedBlockingQueue<>();

    static void run() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (RaftGroup group = new RaftGroup(vertx)) {
            new RaftGroupCheck().check(vertx, group);
        } finally {
            vertx.close().await();
        }
    }

    private void check(Vertx vertx, RaftGroup group) throws Exception {
        Map<String, MessageConsumer<Object>> adapters = new HashMap<>();
        group.nodes.forEach((name, node) -> adapters.put(name, RaftAdapter.serve(vertx, "orders.raft." + name, node)));
        Agent agent = new Agent(new AgentOptions()
                .addCluster(
                        "orders",
                        "raft",
                        "eventbus:orders.raft.n1",
                        "eventbus:orders.raft.n2",
                        "eventbus:orders.raft.n3")
                .setListen("127.0.0.1:0"));
        vertx.deployVerticle(agent).await();
        URI health = URI.create("http://" + agent.listen() + "/health/");
        ClusterSubscription.openWithMembers(
                vertx, "orders", (report, members) -> updates.add(new Update(report, members)));
        String first = await("a healthy group", Update::allServe).members().leader();
        EmbeddedAgentCheck.expectStatus(health.resolve("orders"), 200);

        String slow = followerOf(first);
        group.delayed.add(slow);
        await("a lagging follower", update -> update.fires("member-lagging", slow));
        group.delayed.clear();

        group.cutOff.add(first);
        await(
                "a new leader",
                update -> update.members().leader() != null
                        && !first.equals(update.members().leader())
                        && update.report().service() == Impact.Service.SERVING
                        && update.members().states().get(first) == ClusterMembers.State.NOT_SERVING);
        EmbeddedAgentCheck.expectStatus(health.resolve("orders/members/" + first), 503);
        group.cutOff.clear();
        String leader =
                await("the former leader's return", Update::allServe).members().leader();

        String stopped = followerOf(leader);
        adapters.get(stopped).unregister().await();
        group.stop(stopped);
        await(
                "a stopped follower",
                update -> update.fires("member-down", stopped)
                        && "down".equals(update.members().reason(stopped)));
        EmbeddedAgentCheck.expectStatus(health.resolve("orders"), 200);

        adapters.get(leader).unregister().await();
        group.stop(leader);
        await("a lost majority", update -> update.report().service() == Impact.Service.NOT_SERVING);
        EmbeddedAgentCheck.expectStatus(health.resolve("orders"), 503);
    }

    private static String followerOf(String leader) {
        return RaftGroup.NAMES.stream()
                .filter(name -> !name.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private Update await(String what, Predicate<Update> expected) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Update update;
        do {
            update = updates.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (update == null) {
                throw new AssertionError("The subscriber got no report of " + what);
            }
        } while (!expected.test(update));
        Incident incident = update.report().incident();
        System.out.println(what + ": " + (incident == null ? "no incident" : incident.summary()));
        return update;
    }
}
