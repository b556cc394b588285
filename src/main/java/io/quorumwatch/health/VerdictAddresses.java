package io.quorumwatch.health;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.LocalChannel;
import io.quorumwatch.state.TableChange;
import io.quorumwatch.state.VerdictUpdate;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.Iterator;
import java.util.function.Consumer;

/**
 * Connects the verdict tables to the public {@link Addresses#verdict} addresses, in both directions. It intercepts instead of subscribing, so
 * that the bus can tell when an address has no subscriber, and nothing is repeated for nobody.
 */
final class VerdictAddresses implements Handler<DeliveryContext<Object>> {

    private static final String FROM_TABLE = "quorumwatch-from-table";

    private final EventBus bus;
    private final boolean intercepting;
    private final Consumer<VerdictUpdate> updates;

    VerdictAddresses(EventBus bus, boolean intercepting) {
        this.intercepting = intercepting;
        this.bus = bus;
        updates = LocalChannel.UPDATES.publisher(bus);
    }

    void publish(TableChange change) {
        if (change.update().kind() == VerdictUpdate.Kind.FOREIGN) {
            return;
        }
        String address = Addresses.verdict(change.update().watched());
        for (Iterator<Verdict> verdicts = change.published(); verdicts.hasNext(); ) {
            DeliveryOptions options = new DeliveryOptions();
            Future<Void> sent = bus.publisher(address, intercepting ? options.addHeader(FROM_TABLE, "true") : options)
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
            } else if (delivery.message().address().equals(Addresses.verdict(verdict.watched()))) {
                updates.accept(VerdictUpdate.of(VerdictUpdate.Kind.FOREIGN, verdict));
            }
        }
        delivery.next();
    }
}
