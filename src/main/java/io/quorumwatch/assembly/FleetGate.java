package io.quorumwatch.assembly;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.face.notify.DeliveryGate;
import io.quorumwatch.fleet.Deliveries;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.time.AgentClock;

/** Lets the notifier send only what no other agent has delivered. */
record FleetGate(FleetCoordinator fleet, AgentClock clock) implements DeliveryGate {

    @Override
    public boolean handles(String cluster) {
        return fleet.deliveries(cluster) != null;
    }

    @Override
    public boolean isCurrent() {
        return fleet.mayNotify();
    }

    @Override
    public Decision decide(String receiver, Incident change) {
        Deliveries deliveries = fleet.deliveries(change.watched());
        if (deliveries == null) {
            return Decision.SEND;
        }
        if (deliveries.isObsolete(receiver, change)) {
            return Decision.SKIP;
        }
        return deliveries.isDue(receiver, clock.nanos()) ? Decision.SEND : Decision.WAIT;
    }

    @Override
    public void delivered(String receiver, Incident change) {
        Deliveries deliveries = fleet.deliveries(change.watched());
        if (deliveries != null) {
            deliveries.delivered(receiver, change);
        }
    }
}
