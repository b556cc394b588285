package io.quorumwatch.subscriber;

import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.internal.HostFutures;
import io.quorumwatch.state.Service;
import io.quorumwatch.subscriber.ClusterMembers.State;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster for the tests of a verticle that uses {@link ClusterSubscription}. It needs no agent and no test library.
 *
 * <pre>{@code
 * FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1", "n2", "n3");
 * vertx.deployVerticle(verticle).await();
 * kv.goDown("kv is down: its members have stopped.").await();
 * }</pre>
 *
 * <p>Every subscription to this name on the Vert.x instance follows the fake instead of an agent, whether it was opened before or after.
 * It gets every change, in order. The future of a change completes when all handlers have returned, and fails if one throws. A repeat
 * of the current state calls no handler, so a test can await one for the first report of a new subscription. Thread-safe.
 */
public final class FakeCluster {

    private final Vertx vertx;
    private final String name;
    private final List<String> members;
    private @Nullable Incident incident;
    private int incidents;

    private FakeCluster(Vertx vertx, String name, List<String> members) {
        this.vertx = vertx;
        this.name = name;
        this.members = members;
    }

    /** Creates a cluster that serves, with its first member as the leader. Like an agent, it registers the codecs of the bus records. */
    @CanIgnoreReturnValue
    public static FakeCluster serving(Vertx vertx, String name, String... members) {
        if (members.length == 0) {
            throw new IllegalArgumentException(name + " needs at least one member");
        }
        BusCodec.registerAll(vertx.eventBus());
        FakeCluster cluster = new FakeCluster(vertx, name, List.of(members));
        var unused = cluster.serve(members[0]);
        return cluster;
    }

    /** Makes every member serve under this leader, and ends any incident. */
    @CanIgnoreReturnValue
    public Future<Void> serve(String leader) {
        if (!members.contains(leader)) {
            throw new IllegalArgumentException(leader + " is not one of the members " + members);
        }
        return healthy(leader);
    }

    /** Begins a normal election: the leader is null, while the report is healthy and has no incident. */
    @CanIgnoreReturnValue
    public Future<Void> loseLeader() {
        return healthy(null);
    }

    /** Stops every member. The reason is {@code no-leader}, and the incident is a page with this summary. A repeat changes only the summary. */
    @CanIgnoreReturnValue
    public synchronized Future<Void> goDown(String summary) {
        incident = incident == null ? openIncident(summary) : incident.withSummary(summary);
        return show(new ClusterReply(
                new ClusterReport(
                        name,
                        Impact.Service.NOT_SERVING,
                        HealthStatus.NOT_READY,
                        Service.Reason.NO_LEADER.word(),
                        incident),
                new ClusterMembers(null, forEachMember(State.NOT_SERVING), forEachMember("down"))));
    }

    private synchronized Future<Void> healthy(@Nullable String leader) {
        incident = null;
        return show(new ClusterReply(
                new ClusterReport(name, Impact.Service.SERVING, HealthStatus.READY, null, null),
                new ClusterMembers(leader, forEachMember(State.SERVING), Map.of())));
    }

    private Future<Void> show(ClusterReply reply) {
        return HostFutures.onCallerContext(vertx, OpenSubscriptions.of(vertx).fake(reply));
    }

    private Incident openIncident(String summary) {
        // An id is made of the time, and a test can open two incidents within a millisecond.
        Instant now = Instant.now().plusMillis(incidents++);
        IncidentCondition condition = new IncidentCondition(Outage.CONDITION, null, Severity.PAGE, now, true, null);
        RankedCause cause = new RankedCause(
                RankedCause.UNKNOWN,
                Likelihood.POSSIBLE,
                members,
                List.of(),
                List.of(),
                List.of(),
                "Start the members.");
        return new Incident(
                name,
                Incident.idOf(name, now),
                IncidentState.OPENED,
                now,
                now,
                null,
                Severity.PAGE,
                List.of(condition),
                List.of(cause),
                null,
                new Impact(Impact.Service.NOT_SERVING, forEachMember("down")),
                Durations.ZERO,
                List.of(),
                summary,
                Outage.starting(now, true));
    }

    private <T> Map<String, T> forEachMember(T value) {
        return members.stream().collect(Collectors.toMap(member -> member, member -> value));
    }
}
