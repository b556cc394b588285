package io.quorumwatch.fleet;

import io.quorumwatch.incident.journal.ClusterMemory;
import io.vertx.core.Future;
import java.util.List;

/** A real coordinator of one cluster, which a simulation runs instead of an event loop. */
public record ManualCoordinator(FleetCoordinator coordinator) {

    public void start(ClusterMemory journal) {
        coordinator.resume(SimulatedFleet.config("", journal.watched()), List.of(journal));
        coordinator.listen();
    }

    public void tick() {
        coordinator.tick();
    }

    public Future<Void> handOver() {
        return coordinator.leave();
    }
}
