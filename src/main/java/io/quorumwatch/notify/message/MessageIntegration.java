package io.quorumwatch.notify.message;

import io.quorumwatch.notify.DeliveryProtocol;
import io.quorumwatch.notify.Integration;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Transport;

/** A receiver that gets each piece of news once. */
public interface MessageIntegration extends Integration {

    @Override
    default DeliveryProtocol delivery(Outbox outbox, Transport transport) {
        return new MessageProtocol(outbox);
    }
}
