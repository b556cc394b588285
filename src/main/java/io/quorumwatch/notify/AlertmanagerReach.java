package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.metrics.DeliveryCollector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which alerts reach an Alertmanager. One working Alertmanager gets them all. A failing one still has those that it has accepted, until
 * they expire, so a brief failure during an outage does not page again. Only {@link #routes} may be called from other threads.
 */
final class AlertmanagerReach {

    /** A notifier that has stopped running must not keep the rules quiet. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private record Route(String cluster, @Nullable Audience audience) {}

    private record Finding(boolean all, Set<Route> accepted, long nanos) {}

    private final DeliveryContext shared;
    private volatile List<WatchPlan> plans = List.of();
    private volatile @Nullable Finding finding;

    AlertmanagerReach(DeliveryContext shared) {
        this.shared = shared;
    }

    void watch(Collection<WatchPlan> watched) {
        plans = watched.stream()
                .filter(plan -> !plan.watched().equals(ClusterConfig.AGENT))
                .toList();
    }

    /** Call at least once a second. */
    void update(Receivers receivers) {
        List<NotificationSender> senders = new ArrayList<>();
        receivers.forEach((receiver, sender) -> {
            if (receiver.role() == ReceiverRole.ROUTER) {
                senders.add(sender);
            }
        });
        List<NotificationSender> working =
                senders.stream().filter(each -> each.failure() == null).toList();
        if (!shared.gate().isCurrent()) {
            finding = null;
        } else if (working.isEmpty()) {
            Set<Route> accepted = new HashSet<>();
            senders.forEach(each -> accepted.addAll(acceptedRoutes(each.table())));
            finding = new Finding(false, accepted, shared.nanos());
        } else if (finding != null
                || working.stream().anyMatch(each -> each.attempts().succeededNanos() != null)) {
            finding = new Finding(true, Set.of(), shared.nanos());
        }
    }

    private Set<Route> acceptedRoutes(AlertTable table) {
        Map<Route, Boolean> accepted = table.all().stream()
                .collect(Collectors.toMap(
                        each -> new Route(each.alert().cluster(), each.alert().audience()),
                        this::isAccepted,
                        Boolean::logicalAnd));
        accepted.values().removeIf(each -> !each);
        return accepted.keySet();
    }

    /** The conditions of an alert that has ended can fire a little longer, and are no news. */
    private boolean isAccepted(Delivery delivery) {
        Instant expiry = delivery.expiresAt();
        return delivery.alert().resolved()
                ? delivery.isOpened() || !delivery.isPending()
                : expiry != null && expiry.isAfter(shared.clock().wall());
    }

    /** Returns the routes of the clusters that this agent notifies for; none while it does not know, as before its first connection. */
    List<DeliveryCollector.Route> routes() {
        Finding latest = finding;
        if (latest == null) {
            return List.of();
        }
        boolean fresh = shared.nanos() - latest.nanos() < MAX_AGE.toNanos();
        return plans.stream()
                .filter(plan -> shared.gate().handles(plan.watched()))
                .flatMap(plan -> ConditionLookup.audiencesOf(plan)
                        .map(audience -> new DeliveryCollector.Route(
                                plan.watched(),
                                audience.word(),
                                fresh
                                        && (latest.all()
                                                || latest.accepted().contains(new Route(plan.watched(), audience))))))
                .toList();
    }
}
