package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.verdict.Repetitions;
import io.quorumwatch.state.verdict.TableChange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Republishes the agent's health, incidents, serving states and verdicts on the fleet's bus and answers health requests there. It runs on the clustered
 * Vert.x instance. Agents do not subscribe to these addresses, so nothing crosses the network without a subscriber.
 *
 * <p>Vert.x does not remember that an address has no subscriber: each such publication costs an asynchronous lookup in a distributed map.
 * Messages that repeat are therefore sent only to addresses known to have one. Incidents and changed verdicts are always sent.
 */
final class SubscriberRelay extends VerticleBase {

    private static final Logger logger = LoggerFactory.getLogger(SubscriberRelay.class);
    private static final int MAX_QUEUED = 20_000;

    /** Repetitions stop at this backlog, so that a slow subscriber cannot make them displace incidents and changes. */
    private static final int MAX_QUEUED_FOR_REPETITION = 5_000;

    private static final Duration SUBSCRIPTIONS_INTERVAL = Duration.ofSeconds(1);

    /** Reports can be large and change in bursts, so only the latest of each interval is sent. */
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);

    private final String self;
    private final Context agent;
    private final AgentClock clock;
    private final Handler<DeliveryContext<Object>> interceptor = this::intercept;
    private final AtomicReference<@Nullable HealthReport> unsentHealth = new AtomicReference<>();
    private final Semaphore queue = new Semaphore(MAX_QUEUED);
    private final AtomicLong dropped = new AtomicLong();
    private final Callable<Set<String>> subscriptions;
    private volatile Set<String> subscribed = Set.of();

    /** Creates a relay from the Vert.x instance that owns the given context. {@code subscriptions} may block. */
    SubscriberRelay(String self, Context agent, AgentClock clock, Callable<Set<String>> subscriptions) {
        this.subscriptions = subscriptions;
        this.self = self;
        this.agent = agent;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        return Future.all(
                        vertx.eventBus()
                                .consumer(Addresses.HEALTH_REQUEST, this::reply)
                                .completion(),
                        vertx.eventBus()
                                .consumer(
                                        Addresses.CLUSTER_REQUEST,
                                        request -> forward(request, Addresses.CLUSTER_REQUEST, request.body()))
                                .completion(),
                        vertx.eventBus()
                                .consumer(Addresses.healthRequest(self), this::reply)
                                .completion())
                .onSuccess(registered -> {
                    agent.owner().eventBus().addOutboundInterceptor(interceptor);
                    new PollLoop(Timers.of(vertx), clock, HEALTH_INTERVAL, tick -> flush()).start(Duration.ZERO);
                    new PollLoop(Timers.of(vertx), clock, SUBSCRIPTIONS_INTERVAL, tick -> findSubscribers())
                            .start(Duration.ZERO);
                });
    }

    @Override
    public Future<?> stop() {
        agent.owner().eventBus().removeOutboundInterceptor(interceptor);
        return Future.succeededFuture();
    }

    private void reply(Message<Object> request) {
        forward(request, Addresses.HEALTH_REQUEST, null);
    }

    private void forward(Message<Object> request, String address, @Nullable Object body) {
        DeliveryOptions local = new DeliveryOptions().setLocalOnly(true).setSendTimeout(Peer.TIMEOUT.toMillis());
        OnContext.run(agent, () -> agent.owner().eventBus().request(address, body, local))
                .onSuccess(response -> request.reply(response.body(), options()))
                .onFailure(failure -> request.fail(503, "agent " + self + " has no health report"));
    }

    private void intercept(DeliveryContext<Object> delivery) {
        String address = delivery.message().address();
        Object body = delivery.body();
        delivery.next();
        if (body instanceof HealthReport report && address.equals(Addresses.HEALTH)) {
            unsentHealth.set(report);
        } else if (body instanceof Incident incident && address.equals(Addresses.INCIDENT)) {
            enqueue(address, List.of(incident).iterator());
        } else if (body instanceof JsonObject members
                && address.startsWith(Addresses.members(""))
                && repeatsTo(address)) {
            enqueue(address, List.of(members).iterator());
        } else if (body instanceof TableChange change) {
            relay(change);
        } else if (body instanceof Repetitions repetitions) {
            repetitions.tables().forEach(this::relay);
        }
    }

    private void relay(TableChange change) {
        String verdicts = Addresses.verdict(change.update().watched());
        enqueue(
                verdicts,
                repeatsTo(verdicts) ? change.published() : change.transitions().iterator());
    }

    private boolean repeatsTo(String address) {
        return subscribed.contains(address) && MAX_QUEUED - queue.availablePermits() < MAX_QUEUED_FOR_REPETITION;
    }

    /** Keeps the previous addresses if the lookup fails, as it can while the membership changes. */
    private Future<?> findSubscribers() {
        return vertx.executeBlocking(subscriptions, false)
                .onSuccess(addresses -> subscribed = addresses)
                .otherwiseEmpty();
    }

    private void enqueue(String address, Iterator<?> bodies) {
        if (!bodies.hasNext()) {
            return;
        }
        if (queue.tryAcquire()) {
            context.runOnContext(now -> writeAll(address, bodies).onComplete(written -> queue.release()));
        } else {
            dropped.incrementAndGet();
        }
    }

    /** Writes to one address leave in order, so the last one completes last. */
    private Future<Void> writeAll(String address, Iterator<?> bodies) {
        Future<Void> last = Future.succeededFuture();
        while (bodies.hasNext()) {
            last = write(address, bodies.next());
        }
        return last;
    }

    private Future<Void> flush() {
        long count = dropped.getAndSet(0);
        if (count > 0) {
            logger.atWarn().addKeyValue("dropped", count).log("fleet_subscriber_queue_full");
        }
        HealthReport report = unsentHealth.getAndSet(null);
        return report == null ? Future.succeededFuture() : write(Addresses.HEALTH, report);
    }

    /** Ignores failures: usually there is no subscriber. */
    private Future<Void> write(String address, Object body) {
        return vertx.eventBus().publisher(address, options()).write(body).otherwiseEmpty();
    }

    private DeliveryOptions options() {
        return new DeliveryOptions().addHeader(Origin.HEADER, self);
    }
}
