package io.quorumwatch.health;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the verdict tables to the public {@link Addresses#verdict} addresses, in both directions. It intercepts instead of subscribing, so
 * that the bus can tell when an address has no subscriber, and nothing is repeated for nobody.
 */
final class VerdictAddresses implements Handler<DeliveryContext<Object>> {

    private static final String FROM_TABLE = "quorumwatch-from-table";

    /** A listener makes the agent repeat every verdict of its cluster, which a large agent cannot afford for the sake of a hint. */
    private static final int MAX_LISTENERS = 10;

    private static final int MAX_LOGGED = 100;
    private static final Logger logger = LoggerFactory.getLogger(VerdictAddresses.class);

    private final EventBus bus;
    private final boolean intercepting;
    private final Consumer<VerdictUpdate> updates;

    private final Map<String, MessageConsumer<Object>> listeners = new HashMap<>();
    private final Set<List<String>> logged = ConcurrentHashMap.newKeySet();
    private volatile Map<String, Set<Concern>> concerns = Map.of();

    VerdictAddresses(EventBus bus, boolean intercepting) {
        this.intercepting = intercepting;
        this.bus = bus;
        updates = LocalChannel.UPDATES.publisher(bus);
    }

    /** Sets the watched clusters. Without interception, it listens on their addresses only to log the verdicts that it cannot accept. */
    Future<?> watch(List<ExpectedCluster> clusters) {
        concerns = clusters.stream().collect(Collectors.toMap(ExpectedCluster::name, ExpectedCluster::concerns));
        List<Future<Void>> changes = new ArrayList<>();
        listeners.forEach((name, listener) -> {
            if (!concerns.containsKey(name)) {
                changes.add(listener.unregister());
            }
        });
        listeners.keySet().retainAll(concerns.keySet());
        for (ExpectedCluster cluster : clusters) {
            if (!intercepting && listeners.size() < MAX_LISTENERS) {
                changes.add(listeners
                        .computeIfAbsent(
                                cluster.name(), name -> bus.localConsumer(Addresses.verdict(name), this::overhear))
                        .completion());
            }
        }
        return Future.join(changes);
    }

    private void overhear(Message<Object> message) {
        if (message.body() instanceof Verdict verdict
                && !message.headers().contains(FROM_TABLE)
                && Origin.of(message) == null) {
            logIgnored(
                    verdict,
                    "the agent does not intercept the event bus; use Agent.register, or setInterceptEventBus(true)");
        }
    }

    void publish(TableChange change) {
        if (change.update().kind() == VerdictUpdate.Kind.FOREIGN) {
            return;
        }
        String address = Addresses.verdict(change.update().watched());
        boolean isMarked = intercepting || listeners.containsKey(change.update().watched());
        for (Iterator<Verdict> verdicts = change.published(); verdicts.hasNext(); ) {
            DeliveryOptions options = new DeliveryOptions();
            Future<Void> sent = bus.publisher(address, isMarked ? options.addHeader(FROM_TABLE, "true") : options)
                    .write(verdicts.next());
            if (sent.cause() instanceof ReplyException failure && failure.failureType() == ReplyFailure.NO_HANDLERS) {
                return;
            }
        }
    }

    /** Passes a verdict that a host application publishes on to the tables. */
    @Override
    public void handle(DeliveryContext<Object> delivery) {
        if (delivery.body() instanceof Verdict verdict) {
            MultiMap headers = delivery.message().headers();
            if (headers.contains(FROM_TABLE)) {
                headers.remove(FROM_TABLE);
            } else {
                accept(verdict, delivery.message().address());
            }
        }
        delivery.next();
    }

    private void accept(Verdict verdict, String address) {
        String expected = Addresses.verdict(verdict.watched());
        if (!address.equals(expected)) {
            // A host may pass verdicts around on addresses of its own.
            if (address.startsWith(Addresses.verdict(""))) {
                logIgnored(verdict, "it was sent to " + address + " instead of " + expected);
            }
            return;
        }
        Set<Concern> evaluated = concerns.get(verdict.watched());
        if (evaluated == null && !verdict.watched().equals(ClusterConfig.AGENT)) {
            logIgnored(verdict, "the agent does not monitor this cluster");
        } else if (evaluated != null && !evaluated.contains(verdict.concern())) {
            logIgnored(
                    verdict,
                    "health has no component for the concern "
                            + verdict.concern().word() + "; use Agent.register");
        }
        updates.accept(VerdictUpdate.of(VerdictUpdate.Kind.FOREIGN, verdict));
    }

    private void logIgnored(Verdict verdict, String reason) {
        if (logged.size() < MAX_LOGGED && logged.add(List.of(verdict.watched(), verdict.condition(), reason))) {
            logger.atWarn()
                    .addKeyValue("cluster_id", verdict.watched())
                    .addKeyValue("condition", verdict.condition())
                    .addKeyValue("reason", reason)
                    .log("verdict_ignored");
        }
    }
}
