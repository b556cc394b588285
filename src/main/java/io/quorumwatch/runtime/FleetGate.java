package io.quorumwatch.runtime;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.fleet.Deliveries;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets the notifier send only what no other agent has delivered. */
record FleetGate(FleetCoordinator fleet) implements DeliveryGate {

    @Override
    public boolean handles(String cluster) {
        return fleet.deliveries(cluster) != null;
    }

    @Override
    public boolean isCurrent() {
        return fleet.mayNotify();
    }

    @Override
    public boolean isAlone() {
        return fleet.view().agents().size() <= 1;
    }

    @Override
    public @Nullable OutageIdentity identityOf(String cluster, Outage outage) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries == null ? null : deliveries.identityOf(outage);
    }

    @Override
    public void shareIdentity(String cluster, Outage outage, OutageIdentity identity) {
        Deliveries deliveries = fleet.deliveries(cluster);
        if (deliveries != null) {
            deliveries.shareIdentity(outage, identity);
        }
    }

    @Override
    public boolean isFirst() {
        FleetView view = fleet.view();
        return view.agents().isEmpty() || view.agents().get(0).name().equals(view.self());
    }

    @Override
    public @Nullable String missingAgents() {
        return fleet.view().problem();
    }

    @Override
    public Duration standbyDelay(String cluster) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries == null ? Duration.ZERO : deliveries.standbyDelay();
    }

    @Override
    public boolean awaitsReceipts(String cluster) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries != null && deliveries.awaitsReceipts();
    }

    @Override
    public boolean isDelivered(String cluster, String key, Instant change) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries != null && deliveries.isDelivered(key, change);
    }

    @Override
    public Instant lastDelivery(String cluster, String key) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries == null ? Instant.MIN : deliveries.lastDelivery(key);
    }

    @Override
    public boolean hasReceipt(String cluster, String key, Instant time) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries != null && deliveries.hasReceipt(key, time);
    }

    @Override
    public Set<String> receiptKeys(String cluster) {
        Deliveries deliveries = fleet.deliveries(cluster);
        return deliveries == null ? Set.of() : deliveries.keys();
    }

    @Override
    public void delivered(String cluster, String key, Instant change) {
        Deliveries deliveries = fleet.deliveries(cluster);
        if (deliveries != null) {
            deliveries.delivered(key, change);
        }
    }
}
