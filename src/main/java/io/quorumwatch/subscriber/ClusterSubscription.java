package io.quorumwatch.subscriber;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one cluster on the event bus.
 *
 * <pre>{@code
 * ClusterSubscription.open(vertx, "kv", report -> acceptWork = report.status().healthy());
 * }</pre>
 *
 * <p>The handler gets the current state first, and then each change. It may be opened before the agent is deployed, and outlives it: while
 * no agent responds, the service is {@code UNKNOWN}. The handler runs on the caller's context, and undeploying the calling verticle ends the
 * subscription. On a clustered bus, it asks the agent in its own JVM first, and then the others.
 *
 * <p>Vert.x reports an exception of the handler like that of any other, and later reports still arrive. To test a handler, use
 * {@link FakeCluster}.
 *
 * <p>A new severity or summary of the incident is a change, but a total downtime that has merely grown is not. Just after the service has changed,
 * the summary may be as short as "kv is down.", and the full one follows in the next report.
 *
 * <p>When the agent stops or hangs, the service becomes {@code UNKNOWN} within seven seconds. That time includes asking the other agents of a
 * clustered bus. The subscription's requests join no trace.
 */
public final class ClusterSubscription {

    /** Silence on the bus does not show that the agent is gone, and a message can be lost. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);

    private static final String LIFETIME_ADDRESS = "quorumwatch.subscription";

    private static final Logger logger = LoggerFactory.getLogger(ClusterSubscription.class);

    private final AgentClock clock = new SystemClock();
    private final Context context;
    private final EventBus bus;
    private final OpenSubscriptions subscriptions;
    private final String cluster;
    private final BiConsumer<ClusterReport, ClusterMembers> handler;
    private final boolean followsMembers;
    private final PollLoop heartbeat;
    private List<MessageConsumer<Object>> consumers = List.of();
    private @Nullable ClusterReport last;
    private ClusterMembers lastMembers = ClusterMembers.UNKNOWN;
    private boolean requesting;
    private boolean outdated;
    private boolean unreadable;
    private boolean faked;
    private volatile boolean closed;

    /** Unlike {@code last}, which is the handler's, it also follows the changes that the handler does not get. */
    private volatile @Nullable ClusterReport latest;

    /** What the handler threw for the current state, if no caller's future has failed with it. */
    private @Nullable Throwable unreported;

    /** Vert.x unregisters a verticle's consumers when it undeploys the verticle, and has no other public hook for that. */
    private final MessageConsumer<Object> lifetime;

    private ClusterSubscription(
            Vertx vertx, String cluster, boolean followsMembers, BiConsumer<ClusterReport, ClusterMembers> handler) {
        this.followsMembers = followsMembers;
        this.cluster = cluster;
        this.handler = handler;
        context = vertx.getOrCreateContext();
        bus = vertx.eventBus();
        subscriptions = OpenSubscriptions.of(vertx);
        heartbeat = new PollLoop(Timers.of(vertx), clock, HEARTBEAT, this::refresh);
        lifetime = bus.localConsumer(LIFETIME_ADDRESS, none -> {});
    }

    /** Starts to follow the cluster of this name. */
    @CanIgnoreReturnValue
    public static ClusterSubscription open(Vertx vertx, String cluster, Handler<ClusterReport> handler) {
        return new ClusterSubscription(vertx, cluster, false, (report, members) -> handler.handle(report)).started();
    }

    /** Starts to follow the cluster of this name, for a caller that only reads {@link #latest}. */
    public static ClusterSubscription open(Vertx vertx, String cluster) {
        return open(vertx, cluster, report -> {});
    }

    /** Like {@link #open(Vertx, String, Handler)}, with the leader and each member's state. The handler also runs when only they change. */
    @CanIgnoreReturnValue
    public static ClusterSubscription openWithMembers(
            Vertx vertx, String cluster, BiConsumer<ClusterReport, ClusterMembers> handler) {
        return new ClusterSubscription(vertx, cluster, true, handler).started();
    }

    private ClusterSubscription started() {
        subscriptions.add(this);
        lifetime.endHandler(unregistered -> markClosed());
        if (OptionalInternals.isUndeployed(context)) {
            close();
        }
        context.runOnContext(now -> start());
        return this;
    }

    /**
     * Returns the current report, without a request. Its reason is {@link ClusterReport#NO_AGENT} before the first report, and once the
     * subscription has ended. May be called from any thread.
     */
    public ClusterReport latest() {
        ClusterReport report = latest;
        return report == null || isClosed() ? ClusterReport.unknown(cluster, ClusterReport.NO_AGENT, null) : report;
    }

    /** Ends the subscription. May be called from any thread. */
    public void close() {
        markClosed();
        var unusedLifetime = lifetime.unregister();
        context.runOnContext(now -> {
            heartbeat.stop();
            consumers.forEach(consumer -> {
                var unused = consumer.unregister();
            });
        });
    }

    private void markClosed() {
        closed = true;
        subscriptions.remove(this);
    }

    /** The end handler runs later than the undeployment, so the consumer itself is asked too. */
    private boolean isClosed() {
        return closed || !lifetime.isRegistered();
    }

    String cluster() {
        return cluster;
    }

    /**
     * Delivers a fake's state, and ignores agents from then on. The result fails with what the handler throws. No test gets the result
     * of the first state, so its repeats fail instead.
     */
    Future<Void> fake(ClusterReply reply) {
        Promise<Void> handled = Promise.promise();
        context.runOnContext(now -> {
            boolean first = !faked;
            faked = true;
            try {
                deliver(reply.report(), followsMembers ? reply.members() : ClusterMembers.UNKNOWN);
            } catch (Throwable error) {
                unreported = first ? error : null;
                handled.fail(error);
                throw error;
            }
            if (unreported == null) {
                handled.complete();
            } else {
                handled.fail(unreported);
            }
        });
        return handled.future();
    }

    private void start() {
        BusCodec.registerAll(bus);
        if (isClosed()) {
            return;
        }
        List<String> addresses = followsMembers
                ? List.of(Addresses.HEALTH, Addresses.INCIDENT, Addresses.members(cluster))
                : List.of(Addresses.HEALTH, Addresses.INCIDENT);
        consumers = addresses.stream()
                .map(address -> bus.consumer(address, changed -> refresh()))
                .toList();
        heartbeat.startNow(HEARTBEAT, Duration.ofMillis(1));
    }

    /** One request at a time keeps the reports in order. */
    private void refresh() {
        outdated = requesting;
        if (requesting || isClosed() || faked) {
            return;
        }
        requesting = true;
        var unused = ClusterRequest.send(
                        this::request, context.owner().isClustered(), Timers.of(context.owner()), clock)
                .map(this::read)
                .otherwise(failure -> new ClusterReply(
                        ClusterReport.unknown(cluster, ClusterReport.NO_AGENT, last == null ? null : last.incident()),
                        ClusterMembers.UNKNOWN))
                // A future without a context would swallow the handler's exception.
                .onSuccess(reply -> context.runOnContext(now -> accept(reply)));
    }

    private Future<JsonObject> request(DeliveryOptions options) {
        return bus.request(Addresses.CLUSTER_REQUEST, cluster, options).map(reply -> {
            if (reply.body() instanceof JsonObject json) {
                return json;
            }
            throw logged(new IllegalArgumentException("the reply is not a JsonObject"));
        });
    }

    private ClusterReply read(JsonObject json) {
        try {
            ClusterReply reply = new ClusterReply(
                    ClusterReport.fromJson(json),
                    followsMembers ? ClusterMembers.fromJson(json) : ClusterMembers.UNKNOWN);
            unreadable = false;
            return reply;
        } catch (RuntimeException malformed) {
            throw logged(malformed);
        }
    }

    /** Only the first of consecutive unreadable replies is logged, because each heartbeat brings another. */
    private RuntimeException logged(RuntimeException malformed) {
        if (!unreadable) {
            logger.atWarn()
                    .addKeyValue("cluster_id", cluster)
                    .setCause(malformed)
                    .log("cluster_reply_unreadable");
        }
        unreadable = true;
        return malformed;
    }

    private void accept(ClusterReply reply) {
        requesting = false;
        if (outdated) {
            refresh();
        }
        if (!faked) {
            deliver(reply.report(), reply.members());
        }
    }

    private void deliver(ClusterReport report, ClusterMembers members) {
        latest = report;
        if (!isClosed() && !(report.repeats(last) && members.equals(lastMembers))) {
            last = report;
            lastMembers = members;
            unreported = null;
            try {
                handler.accept(report, members);
            } catch (Throwable error) {
                unreported = error;
                throw error;
            }
        }
    }
}
