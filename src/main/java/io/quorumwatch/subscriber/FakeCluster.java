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
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.state.Service;
import io.quorumwatch.subscriber.ClusterMembers.State;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster for the tests of a verticle that uses {@link ClusterSubscription}. It needs no agent and no test library.
 *
 * <pre>{@code
 * FakeCluster kv = FakeCluster.starting(vertx, "kv", "n1", "n2", "n3");
 * vertx.deployVerticle(verticle).await();
 * kv.startAgent().await();
 * kv.serve("n1").await();
 * kv.goDown("kv is down: its members have stopped.").await();
 * }</pre>
 *
 * <p>Every subscription to this name on the Vert.x instance follows the fake instead of an agent, whether it was opened before or after.
 * It gets every change, in order. The future of a change completes when all handlers have returned, and fails if one throws. A repeat
 * of the current state calls no handler, so a test can await one for the first report of a new subscription; it fails if the
 * handler threw on that report.
 *
 * <p>An agent's {@code healthRouter()} on that instance also follows the fakes, and the agent need not be deployed. Thread-safe.
 */
public final class FakeCluster {

    private final Vertx vertx;
    private final String name;
    private final List<String> members;
    private @Nullable Incident incident;
    private int incidents;
    private String lastLeader;

    private FakeCluster(Vertx vertx, String name, List<String> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException(name + " needs at least one member");
        }
        this.vertx = vertx;
        this.name = name;
        this.members = members;
        lastLeader = members.get(0);
        BusCodec.registerAll(vertx.eventBus());
    }

    /** Creates a cluster that serves, with its first member as the leader. Like an agent, it registers the codecs of the bus records. */
    @CanIgnoreReturnValue
    public static FakeCluster serving(Vertx vertx, String name, String... members) {
        FakeCluster cluster = new FakeCluster(vertx, name, List.of(members));
        var unused = cluster.serve(members[0]);
        return cluster;
    }

    /** Like {@link #serving}, but begins as an agent does, in the state of {@link #startAgent}. */
    @CanIgnoreReturnValue
    public static FakeCluster starting(Vertx vertx, String name, String... members) {
        FakeCluster cluster = new FakeCluster(vertx, name, List.of(members));
        var unused = cluster.startAgent();
        return cluster;
    }

    /**
     * Reports an agent before its first scrape: unknown and unhealthy, with no leader and no incident.
     *
     * <p>The reason is {@code not-looked-yet}.
     */
    @CanIgnoreReturnValue
    public synchronized Future<Void> startAgent() {
        incident = null;
        return show(
                ClusterReport.unknown(name, UnknownReason.NOT_LOOKED_YET.word(), null),
                new ClusterMembers(null, forEachMember(State.UNKNOWN), Map.of()));
    }

    /** Makes every member serve under this leader, and ends any incident. */
    @CanIgnoreReturnValue
    public synchronized Future<Void> serve(String leader) {
        return healthy(member(leader));
    }

    /** Begins an election that the agent hardly notices: the leader is null, while the cluster serves and has no incident. */
    @CanIgnoreReturnValue
    public synchronized Future<Void> loseLeader() {
        return healthy(null);
    }

    /**
     * Stops the latest leader. The service is unknown but the status stays healthy, and an incident warns unless it already pages.
     *
     * <p>The reason is {@code unconfirmed}, the leader is null, and the last leader is down.
     */
    @CanIgnoreReturnValue
    public synchronized Future<Void> holdElection() {
        Map<String, State> states = new HashMap<>(forEachMember(State.SERVING));
        states.put(lastLeader, State.NOT_SERVING);
        Map<String, String> stopped = Map.of(lastLeader, "down");
        updateIncident(new Impact(Impact.Service.UNKNOWN, stopped), false, name + " may not be serving.");
        return show(
                report(Impact.Service.UNKNOWN, HealthStatus.AFFECTED, Service.Reason.UNCONFIRMED.word()),
                new ClusterMembers(null, states, stopped));
    }

    /** Like {@link #goDown}, in the seconds before the outage pages: the incident only warns, unless it already pages. */
    @CanIgnoreReturnValue
    public Future<Void> stopServing() {
        return down(false, name + " is down.");
    }

    /**
     * Stops every member. The reason is {@code no-leader}, and the incident is a page with this summary. A repeat changes only the summary.
     *
     * <p>The service is {@code NOT_SERVING}, the status is unhealthy, and the leader is null.
     */
    @CanIgnoreReturnValue
    public Future<Void> goDown(String summary) {
        return down(true, summary);
    }

    /** Makes every member serve under this leader while the incident stays open, until {@link #serve}. Without one, it opens a warning. */
    @CanIgnoreReturnValue
    public synchronized Future<Void> recover(String leader) {
        ClusterMembers serving = new ClusterMembers(member(leader), forEachMember(State.SERVING), Map.of());
        updateIncident(new Impact(Impact.Service.SERVING, Map.of()), false, name + " is serving again.");
        return show(report(Impact.Service.SERVING, HealthStatus.AFFECTED, null), serving);
    }

    /**
     * Reports that no agent responds: unknown and unhealthy, with no members and the last incident, if any.
     *
     * <p>The reason is {@code no-agent}, and the leader is null.
     */
    @CanIgnoreReturnValue
    public synchronized Future<Void> loseAgent() {
        return show(ClusterReport.unknown(name, ClusterReport.NO_AGENT, incident), ClusterMembers.UNKNOWN);
    }

    private Future<Void> healthy(@Nullable String leader) {
        incident = null;
        return show(
                report(Impact.Service.SERVING, HealthStatus.READY, null),
                new ClusterMembers(leader, forEachMember(State.SERVING), Map.of()));
    }

    private synchronized Future<Void> down(boolean pages, String summary) {
        updateIncident(new Impact(Impact.Service.NOT_SERVING, forEachMember("down")), pages, summary);
        return show(
                report(Impact.Service.NOT_SERVING, HealthStatus.NOT_READY, Service.Reason.NO_LEADER.word()),
                new ClusterMembers(null, forEachMember(State.NOT_SERVING), forEachMember("down")));
    }

    private ClusterReport report(Impact.Service service, HealthStatus status, @Nullable String reason) {
        return new ClusterReport(name, service, status, reason, incident);
    }

    private Future<Void> show(ClusterReport report, ClusterMembers states) {
        lastLeader = Objects.requireNonNullElse(states.leader(), lastLeader);
        return OptionalInternals.forCaller(vertx, OpenSubscriptions.of(vertx).fake(new ClusterReply(report, states)));
    }

    /** Opens an incident or changes the open one, which remains a page once it has paged. */
    private void updateIncident(Impact impact, boolean pages, String summary) {
        Severity severity = pages ? Severity.PAGE : incident == null ? Severity.WARNING : incident.severity();
        if (incident != null && incident.severity() == severity && impact.equals(incident.impact())) {
            incident = incident.withSummary(summary);
            return;
        }
        // An id is made of the time, and a test can open two incidents within a millisecond.
        Instant opened = incident == null ? Instant.now().plusMillis(incidents++) : incident.openedAt();
        String condition = severity.pages() ? Outage.CONDITION : "member-down";
        boolean firing = impact.service() != Impact.Service.SERVING;
        RankedCause cause = new RankedCause(
                RankedCause.UNKNOWN,
                Likelihood.POSSIBLE,
                members,
                List.of(),
                List.of(),
                List.of(),
                "Start the members.");
        incident = new Incident(
                name,
                Incident.idOf(name, opened),
                incident == null ? IncidentState.OPENED : IncidentState.CHANGED,
                opened,
                opened,
                null,
                severity,
                List.of(new IncidentCondition(condition, null, severity, opened, firing, null)),
                List.of(cause),
                null,
                impact,
                Durations.ZERO,
                List.of(),
                summary,
                severity.pages() ? Outage.starting(opened, true).withServingSince(firing ? null : opened) : null,
                List.of());
    }

    private String member(String member) {
        if (!members.contains(member)) {
            throw new IllegalArgumentException(member + " is not one of the members " + members);
        }
        return member;
    }

    private <T> Map<String, T> forEachMember(T value) {
        return members.stream().collect(Collectors.toMap(member -> member, member -> value));
    }
}
