package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outage alert as an agent before 0.10.0 sends it. While one is connected, this agent sends the same, because a second identity would
 * wake the person twice.
 *
 * @param deliveries the cluster's alerts at one receiver
 */
public record OlderAgents(DeliveryGate gate, List<Delivery> deliveries, Incident incident, ConditionLookup lookup) {

    /** Whether the outage is part of the on-call alert. Before 0.5.0 it always was. It stays in the alert in which it began. */
    boolean shareOnCallAlert(Outage outage) {
        if (!outage.open() || openAlerts(Channel.OUTAGE).findAny().isPresent()) {
            return false;
        }
        return openAlerts(Channel.ON_CALL).anyMatch(alert -> Outages.pages(alert.content()))
                || (gate.hasAgentsWithoutOutageAlerts() && !followsAnotherPage(outage));
    }

    /** The time in the deduplication key, which only an outage that has got worse has, and none before 0.6.0. */
    public @Nullable Instant timeInKey() {
        Outage outage = incident.outage();
        return outage == null || gate.hasAgentsWithoutOutageIdentity() ? null : outage.escalatedAt();
    }

    /** The label {@code outage_start}, which a repeated outage has too. */
    public @Nullable Instant timeInLabels() {
        if (gate.hasAgentsWithoutOutageIdentity()) {
            return startAfterResolution();
        }
        Outage outage = incident.outage();
        return outage != null && outage.repeated() ? outage.alertStart() : timeInKey();
    }

    /** Version 0.5.0 sets the label while it still repeats the resolution of an earlier outage. */
    private @Nullable Instant startAfterResolution() {
        IncidentCondition outage = Outages.conditionOf(incident);
        boolean follows = deliveries.stream().anyMatch(each -> each.alert.outage() && each.alert.resolved());
        return follows && outage != null ? outage.since() : null;
    }

    private Stream<Alert> openAlerts(Channel channel) {
        return deliveries.stream()
                .map(each -> each.alert)
                .filter(alert -> !alert.resolved() && alert.channel().equals(channel));
    }

    /** On-call may have acknowledged an earlier page, and a second alert is better than none. */
    private boolean followsAnotherPage(Outage outage) {
        return incident.conditions().stream()
                .filter(each -> each.severity().pages() && Channel.ON_CALL.includes(lookup.audience(each)))
                .anyMatch(each -> each.since()
                        .isBefore(outage.startedAt().minus(lookup.meansOutage(each) ? Timing.SOON : Duration.ZERO)));
    }
}
