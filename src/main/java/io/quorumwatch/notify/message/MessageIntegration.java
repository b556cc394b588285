package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Severity;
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

    /** A template can give every message of a page the priority that wakes people, as that of ntfy does. */
    @Override
    default Severity quietUpTo() {
        return Severity.WARNING;
    }
}
