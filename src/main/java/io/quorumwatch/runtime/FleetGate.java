package io.quorumwatch.runtime;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.fleet.Deliveries;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.notify.DeliveryGate;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lets the notifier send only what no other agent has delivered. */
record FleetGate(FleetCoordinator fleet) implements DeliveryGate {

    private static final Pattern BEFORE_OUTAGE_ALERTS = Pattern.compile("0\\.[0-4]\\.");
    private static final Pattern BEFORE_OUTAGE_IDENTITY = Pattern.compile("0\\.[0-5]\\.");
    private static final Pattern EARLIER_RELEASES = Pattern.compile("0\\.[0-8]\\.");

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
    public boolean hasAgentsWithoutOutageAlerts() {
        return hasAgentsOf(BEFORE_OUTAGE_ALERTS);
    }

    @Override
    public boolean hasAgentsWithoutOutageIdentity() {
        return hasAgentsOf(BEFORE_OUTAGE_IDENTITY);
    }

    @Override
    public boolean hasEarlierReleases() {
        return hasAgentsOf(EARLIER_RELEASES);
    }

    @Override
    public boolean hasAgentsThatReuseOutageKeys() {
        return fleet.view().agents().stream().anyMatch(agent -> OutageIdentity.isLegacyVersion(agent.version()));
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

    private boolean hasAgentsOf(Pattern versions) {
        return fleet.view().agents().stream()
                .anyMatch(agent -> versions.matcher(agent.version()).lookingAt());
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
    public void delivered(String cluster, String key, Instant change) {
        Deliveries deliveries = fleet.deliveries(cluster);
        if (deliveries != null) {
            deliveries.delivered(key, change);
        }
    }
}
