package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertRules;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.LateAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Times the changes between one cluster's Alertmanager alerts. An alert ends in the request that starts its successor, so a group that
 * holds both notifies once, and is never empty while the cluster is down. An alert that has ended is never sent as firing again, because
 * another agent of the fleet may have resolved it already.
 *
 * @param deliveries the cluster's alerts, firing and ended
 */
public record AlertSuccession(List<Delivery> deliveries) {

    /** Gives the generated Prometheus alerts for the same fault time to end, because this alert inhibits them. */
    public static final Duration LINGER = Duration.ofSeconds(15);

    /** How long an ended outage waits for the members' recovery periods, so that one message can report the whole recovery. */
    private static final Duration MAX_LINGER = Duration.ofMinutes(1);

    /** Returns a lingering alert as it should end after this change of the incident. Returns any other alert unchanged. */
    Alert reschedule(Delivery delivery, AlertRules rules) {
        Alert alert = delivery.alert();
        Incident incident = rules.incident();
        if (lacksSuccessor(delivery, incident)) {
            return alert.resolve(
                    incident.at().plus(LINGER),
                    incident.resolution(),
                    alert.content().causes());
        }
        if (!lingers(delivery, incident.at()) || alert.audience() != Channel.ON_CALL.audience()) {
            return alert;
        }
        Incident content = alert.content();
        if (firing(Channel.OUTAGE).findAny().isPresent()) {
            return alert.resolve(incident.at(), content.resolution(), content.causes());
        }
        Instant end = alert.outage() && incident.id().equals(content.id()) ? endOfOutageAlert(incident) : null;
        if (end == null) {
            return alert;
        }
        Incident current =
                rules.adopt(Channel.OUTAGE, alert.severity(), alert.firedAt()).content();
        return alert.resolve(current.resolvedAs(incident.resolution(), end));
    }

    /** Whether a page was to give way to an alert whose incident has ended before either was sent. */
    private static boolean lacksSuccessor(Delivery delivery, Incident incident) {
        Alert alert = delivery.alert();
        return incident.resolved()
                && delivery.isPending()
                && alert.resolved()
                && !alert.outage()
                && alert.severity().pages()
                && alert.content().resolution() == null
                && incident.id().equals(alert.content().id())
                && !alert.content().at().isAfter(incident.at())
                && alert.content().at().plus(LINGER).isAfter(incident.at());
    }

    /** Returns null unless the incident shows that its outage is over. */
    private @Nullable Instant endOfOutageAlert(Incident incident) {
        if (incident.resolved()) {
            return incident.at().plus(LINGER);
        }
        Outage outage = incident.outage();
        Instant endedAt = outage == null ? null : outage.endedAt();
        Impact impact = incident.impact();
        if (endedAt == null || impact == null || impact.service() != Impact.Service.SERVING) {
            return null;
        }
        List<Delivery> successors = firing(Channel.ON_CALL).toList();
        // No other alert reports a page that is recovering, so only this one inhibits its rule.
        boolean recovering = successors.isEmpty()
                ? incident.conditions().stream()
                        .anyMatch(each -> each.firing()
                                && each.recovering()
                                && each.severity().pages())
                : successors.stream()
                        .anyMatch(each ->
                                each.alert().content().conditions().stream().allMatch(IncidentCondition::recovering));
        return Instants.later(incident.at(), endedAt.plus(recovering ? MAX_LINGER : LINGER));
    }

    /** Whether an open alert doubts that the cluster serves. A repeated end then goes into its message, and must not announce a recovery. */
    boolean doubtsService() {
        return deliveries.stream()
                .map(Delivery::alert)
                .filter(each -> !each.resolved())
                .flatMap(each -> Stream.ofNullable(each.content().impact()))
                .map(Impact::service)
                .anyMatch(each -> each == Impact.Service.NOT_SERVING || each == Impact.Service.UNKNOWN);
    }

    /** Whether the alert ended because its cluster serves again. An alert that another replaces ends at the same time as its outage. */
    static boolean reportsRecovery(Alert alert) {
        Outage outage = alert.content().outage();
        Instant endedAt = outage == null ? null : outage.endedAt();
        return alert.outage()
                && alert.resolved()
                && endedAt != null
                && endedAt.plusMillis(1).isBefore(alert.content().at());
    }

    /** Whether a change must wait for the other half of a succession. A page never waits. The limit is that half's own hold, or {@link #MAX_LINGER}. */
    boolean waits(Delivery delivery, Instant now, long nanos) {
        Alert alert = delivery.alert();
        if (alert.resolved() && !delivery.isPending()) {
            return deliveries.stream()
                    .anyMatch(each -> !each.alert().resolved() && each.holds.reevaluation.isActive(nanos));
        }
        if (!delivery.isPending() || alert.audience() != Channel.ON_CALL.audience()) {
            return false;
        }
        if (alert.resolved()) {
            return Stream.concat(firing(Channel.OUTAGE), firing(Channel.ON_CALL))
                    .anyMatch(each -> each.isPending()
                            && (each.holds.reevaluation.isActive(nanos)
                                    || each.holds.late.hold() == LateAlerts.Hold.UNCONFIRMED
                                    || each.holds.outagePage.isActive(nanos)));
        }
        // The upper bound keeps a step back of the clock from holding a warning.
        return !alert.severity().pages()
                && !delivery.isOpened()
                && deliveries.stream()
                        .anyMatch(each ->
                                each.alert().outage() && lingers(each, now) && !lingers(each, now.plus(MAX_LINGER)));
    }

    /**
     * The alerts that Alertmanager has already accepted. They go with every request for the cluster: a group notifies of each resolved alert
     * that its latest notification lacked, so ends that were repeated at different times would each notify again. After a restart, an
     * end without the firing alerts would read as a recovery.
     */
    Stream<Delivery> accepted(long nanos) {
        return deliveries.stream()
                .filter(each -> !each.isPending()
                        && !each.isUnannounced()
                        && (each.alert().resolved()
                                || (!each.holds.reevaluation.isActive(nanos) && !each.isRejected())));
    }

    private Stream<Delivery> firing(Channel channel) {
        return deliveries.stream()
                .filter(each ->
                        !each.alert().resolved() && each.alert().channel().equals(channel));
    }

    private static boolean lingers(Delivery delivery, Instant time) {
        return delivery.alert().resolved()
                && delivery.isPending()
                && delivery.alert().content().at().isAfter(time);
    }
}
