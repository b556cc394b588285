package io.quorumwatch.bus;

/**
 * Every address of the event bus, with who sends, how often, in which order, and what silence means.
 *
 * <p>What holds for all of them:
 * <ul>
 *   <li>Bodies are the records of this package, except on {@link #members}; {@link BusCodec#registerAll} has made the bus know them. In one JVM a subscriber
 *       gets the very record that was sent; between JVMs, and through the bridge, its {@link JsonForm}.
 *   <li>Messages are published: every subscriber gets each one, at most once. Nothing is stored. Who subscribes late has missed what
 *       was said before, and waits for the next repetition.
 *   <li>Messages of one sender on one address arrive in the order in which they were sent. Between two senders, and between two
 *       addresses, nothing is promised: a verdict may arrive before the reading that caused it. Compare the times in the records.
 *   <li>A cluster's name stands in the address as it is configured. Dots in it mean nothing: addresses are compared whole.
 *   <li>On a clustered bus, each agent is a separate sender, named by {@link Origin}. A fleet's bus carries health, incidents,
 *       verdicts and serving states, but no readings or log events.
 * </ul>
 */
public final class Addresses {

    private static final String READING = "quorumwatch.reading.";
    private static final String MEMBERS = "quorumwatch.members.";
    private static final String EVENT = "quorumwatch.event.";
    private static final String VERDICT = "quorumwatch.verdict.";

    /**
     * The aggregate of everything, a {@link HealthReport}.
     *
     * <p><b>Sent by</b> the health aggregator, the only sender. <b>When</b>: each time that status, causes, an incident, or the status,
     * reason or severity of a component have changed; never merely because time has passed. Changes in quick succession share a report, and a
     * fleet's bus gets at most one a second. To ask for the current report, use
     * {@link #HEALTH_REQUEST}. <b>Order</b>: {@code generatedAt} never goes back. <b>Repetition</b>: two
     * reports in a row may say the same status, for another reason. <b>Silence</b> means that nothing has changed, or that the agent is
     * gone: who must know which, asks there and takes a failed reply as {@code not_ready}.
     */
    public static final String HEALTH = "quorumwatch.health";

    /**
     * Incidents: opened, changed, resolved; an {@link Incident} each.
     *
     * <p><b>Sent by</b> the incident desk, the only sender. <b>When</b>: once for each opening, change and resolution. <b>Order</b>: of
     * one incident, opened comes first and resolved last, and nothing follows a resolution; a relapse opens a new incident.
     * <b>Repetition</b>: a restored incident is told again as changed after a restart, never as opened. <b>Silence</b> means that no
     * incident has moved; open ones stay open.
     */
    public static final String INCIDENT = "quorumwatch.incident";

    /**
     * Internal: the agent doubts its own eyes, an {@link AgentDoubt}.
     *
     * <p><b>Sent by</b> the agent's watch over its own loop. <b>When</b>: once when it notices that it was paused or that its clock
     * jumped. <b>Order</b>: each doubt replaces the one before; {@code at} goes back only with the clock. <b>Repetition</b>: none; the record
     * itself says until when it holds, no all-clear follows. <b>Silence</b> means that there is no new reason to doubt.
     *
     * @hidden
     */
    public static final String DOUBT = "quorumwatch.doubt";

    /**
     * A {@code request} returns the current {@link HealthReport} of one agent on the bus. The body is ignored.
     *
     * <p><b>Silence</b> or a failure means {@code not_ready}; a retry may reach another agent.
     */
    public static final String HEALTH_REQUEST = "quorumwatch.health.request";

    /**
     * A {@code request} whose body is a cluster's name returns its current state as a {@code JsonObject}: {@code watched}, {@code service},
     * {@code status}, and if there are any, {@code reason} and the open {@code incident}. {@code ClusterSubscription} follows it for you.
     *
     * <p><b>Answered by</b> one agent on the bus. <b>Silence</b> or a failure means that the cluster's state is unknown.
     */
    public static final String CLUSTER_REQUEST = "quorumwatch.cluster.request";

    private Addresses() {}

    /** Like {@link #HEALTH_REQUEST}, for the agent that {@link Origin} names. */
    public static String healthRequest(String agent) {
        return HEALTH_REQUEST + '.' + agent;
    }

    /**
     * Internal, local: a {@code request} probes and then scrapes every member of the cluster. Request and reply have no body. A
     * {@code send} does the same as ordinary work, which yields to the protections against overload.
     *
     * <p><b>Answered by</b> the cluster's scraper, after it has published, for every member, a reading whose probe and scrape both
     * started after the request. It is an extra reading unless a tick came first. Members whose scrapes time out are skipped.
     * <b>Repetition</b>: concurrent requests share one refresh, and refreshes are at least a second apart.
     * <b>Silence</b> or a failure means that there is no fresh evidence.
     *
     * @hidden
     */
    public static String refresh(String cluster) {
        return "quorumwatch.refresh." + cluster;
    }

    /**
     * What each look at a member of the cluster said, a {@link MemberReading}.
     *
     * <p><b>Sent by</b> the cluster's scraper, the only sender. <b>When</b>: once for every member and tick, also when the look failed;
     * and once more for an extra look after a connection closed unexpectedly, a probe result changed or a {@link #refresh} was
     * requested, at most one for each member and second.
     * <b>Order</b>: of one member, {@code askedAt} goes back only with the clock; the members of one tick arrive as they answer, not in the order of
     * the configuration. <b>Repetition</b>: a reading is never sent twice, though two in a row may say the same. <b>Silence</b> of
     * one member for more than the poll period and the deadline means that the scraper itself stands still: a member that is down is not
     * silent, its looks fail.
     */
    public static String reading(String cluster) {
        return READING + cluster;
    }

    /**
     * Whether each member of the cluster serves. The body is a {@code JsonObject}, so subscribers need no codec: {@code kind}, {@code watched},
     * {@code at}, and {@code members} by name, each with {@code state}, a {@code reason} if it is not serving, and {@code since} if known.
     *
     * <p><b>Sent by</b> the cluster state tracker, the only sender. <b>When</b>: with each scrape that changes a member's state.
     * <b>Order</b>: each message replaces the one before. <b>Repetition</b>: with the first scrape after 5 s without a change.
     * <b>Silence</b> for more than 15 s and three poll intervals means that every member's state is unknown.
     */
    public static String members(String cluster) {
        return MEMBERS + cluster;
    }

    /**
     * Recognised lines of the logs of the cluster's members, a {@link LogEvent} each.
     *
     * <p><b>Sent by</b> the cluster's log followers. <b>When</b>: once for each recognised line, as soon as it is read. <b>Order</b>: of
     * one member, as in its log; {@code at} is the line's own time, which may lie far behind after a reconnection.
     * <b>Repetition</b>: a line may be sent again after a restart of the agent. <b>Silence</b> means nothing: healthy members may
     * log nothing for hours.
     */
    public static String event(String cluster) {
        return EVENT + cluster;
    }

    /**
     * What the judges say of the cluster, a {@link Verdict} for each condition and subject.
     *
     * <p><b>Sent by</b> the health aggregator, for the watcher of each concern. <b>When</b>: at once on each change of state, severity or
     * reason, and as a heartbeat (with {@code previous} equal to {@code state}) every 5 s, which also carries the present {@link Figures};
     * where rounds are judged, also with each scrape or log line that shows a new one. Other evidence of a false condition may be a minute old.
     * <b>Order</b>: of one condition and subject, {@code at} never goes back, and {@code previous} is the {@code state} of the verdict before.
     * <b>Repetition</b>: heartbeats repeat what is known; do not take them for news.
     * <b>Silence</b> of a concern for more than three heartbeats means that its judge is dead, and is a failure,
     * never an all-clear. Silence of one subject while its condition goes on to be judged for others means that the subject has left.
     */
    public static String verdict(String cluster) {
        return VERDICT + cluster;
    }
}
