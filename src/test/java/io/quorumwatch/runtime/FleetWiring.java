package io.quorumwatch.runtime;

import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.notify.agent.DeliveryGate;

/** Gives simulations the parts that connect an agent to its fleet. */
public final class FleetWiring {

    private FleetWiring() {}

    public static DeliveryGate gate(FleetCoordinator coordinator) {
        return new FleetGate(coordinator);
    }
}
