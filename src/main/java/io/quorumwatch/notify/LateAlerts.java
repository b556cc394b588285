package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a message that would open or raise an alert for a fault that may be over. A held message goes out as soon as its fault is seen
 * again, and is replaced by the resolution otherwise. Every hold has a limit, which no later failure restarts.
 */
public final class LateAlerts {

    /** Why a delivery is held. */
    public enum Hold {
        NONE,
        /** Its conditions only wait for their recovery period, which is the limit. */
        RECOVERING,
        /**
         * It reports what the agent could not reach, and the agent's own network may have been the reason and may have returned. The limit
         * is one scrape for a cluster, and {@link #RECEIVER_RETRY} for another receiver.
         */
        UNCONFIRMED
    }

    /** Keeps the first good connection of one message's hold, from which its limit counts. */
    public static final class HoldTimer {
        private @Nullable Long beganNanos;
        private @Nullable Long connectedNanos;

        private boolean hasBegun() {
            return beganNanos != null;
        }

        /** Begins the hold unless it has begun, and returns its first good connection, or null if there has been none. */
        private @Nullable Long firstConnection(long fromNanos, @Nullable Long latestNanos) {
            beganNanos = Objects.requireNonNullElse(beganNanos, fromNanos);
            if (connectedNanos == null && latestNanos != null && latestNanos >= beganNanos) {
                connectedNanos = latestNanos;
            }
            return connectedNanos;
        }

        public void reset() {
            beganNanos = null;
            connectedNanos = null;
        }
    }

    /** One delivery's hold. */
    public static final class State {
        private final HoldTimer timer = new HoldTimer();
        private Hold hold = Hold.NONE;

        /** As of the latest choice of a request. */
        public Hold hold() {
            return hold;
        }
    }

    /** An alert that goes out sooner is sent as its rule fired it, even if the event behind it has already passed. */
    private static final Duration LATE = Duration.ofSeconds(2);

    /** The time from the end of a scrape until its result shows in the incident, also in a fleet. */
    private static final Duration EVALUATION = Duration.ofSeconds(4);

    /** Every receiver has been retried or probed twice within this time. */
    private static final Duration RECEIVER_RETRY = NotificationSender.PROBE_INTERVAL.multipliedBy(2);

    private final Receiver receiver;
    private final AttemptHistory attempts;
    private final DeliveryContext shared;

    LateAlerts(Receiver receiver, AttemptHistory attempts, DeliveryContext shared) {
        this.receiver = receiver;
        this.attempts = attempts;
        this.shared = shared;
    }

    /** Sets the delivery's hold as of now. */
    void update(Delivery delivery) {
        Alert alert = delivery.alert;
        State state = delivery.holds.late;
        if (alert.resolved() || !delivery.isPending() || !delivery.opensOrRaises()) {
            state.timer.reset();
            state.hold = Hold.NONE;
            return;
        }
        Hold hold = advance(state.timer, alert);
        if (isRecovering(alert) && shared.nanos() - delivery.revisedNanos >= LATE.toNanos()) {
            hold = Hold.RECOVERING;
        }
        boolean exempt = hold != Hold.NONE
                && !alert.cluster().equals(ClusterConfig.AGENT)
                && isAlwaysSent(alert, shared.context(alert).conditions());
        state.hold = exempt ? Hold.NONE : hold;
    }

    /** Advances the timer of a message about this alert, and returns whether the message is {@link Hold#UNCONFIRMED}. */
    public Hold advance(HoldTimer timer, Alert alert) {
        if (alert.cluster().equals(ClusterConfig.AGENT)) {
            return advanceForOwnFailure(timer, alert);
        }
        return restsOnLostSight(alert.content()) ? advanceForLostSight(timer, alert) : Hold.NONE;
    }

    private Hold advanceForOwnFailure(HoldTimer timer, Alert alert) {
        Long connected = timer.firstConnection(shared.nanos(), attempts.succeededNanos());
        boolean expired = connected != null && shared.nanos() - connected >= RECEIVER_RETRY.toNanos();
        return expired
                        || leading(alert)
                                .filter(alert.reasons()::mayOpenKeyFor)
                                .anyMatch(each -> shared.isFailureConfirmed(receiver, each))
                ? Hold.NONE
                : Hold.UNCONFIRMED;
    }

    /** The hold begins if the receiver is unreachable, or if the cluster has not been scraped since it was. */
    private Hold advanceForLostSight(HoldTimer timer, Alert alert) {
        Long reconnected = attempts.reconnectedNanos();
        long from = shared.nanos();
        if (!timer.hasBegun() && !attempts.isUnreachable()) {
            if (reconnected == null || wasScrapedSince(reconnected, alert)) {
                return Hold.NONE;
            }
            from = reconnected;
        }
        Long connected = timer.firstConnection(from, reconnected);
        return connected != null && wasScrapedSince(connected, alert) ? Hold.NONE : Hold.UNCONFIRMED;
    }

    /** Whether a scrape that began after this time has failed, or has passed its deadline. */
    private boolean wasScrapedSince(long nanos, Alert alert) {
        Duration elapsed = Duration.ofNanos(shared.nanos() - nanos);
        WatchPlan plan = shared.context(alert).conditions().plan();
        Duration deadline = plan == null
                ? Duration.ZERO
                : plan.cluster().pollEvery().plus(plan.cluster().scrapeTimeout());
        return elapsed.compareTo(deadline.plus(EVALUATION)) >= 0
                || shared.health()
                        .haveScrapesFailedSince(
                                alert.cluster(), shared.clock().wall().minus(elapsed));
    }

    /** Whether the conditions that give the alert its urgency only wait for their recovery period. A fault that keeps returning is not over. */
    static boolean isRecovering(Alert alert) {
        // An outage that flaps may be the agent's own network. One that is proven is always sent.
        return leading(alert).allMatch(each -> each.recovering() && (!each.flapping() || Outages.isOutage(each)));
    }

    private static Stream<IncidentCondition> leading(Alert alert) {
        return alert.content().conditions().stream()
                .filter(each -> each.firing()
                        && (each.severity().pages() || !alert.severity().pages()));
    }

    private static boolean restsOnLostSight(Incident content) {
        Impact impact = content.impact();
        Durations durations = content.durations();
        return impact != null
                && (impact.service() == Impact.Service.UNKNOWN
                        || (impact.service() == Impact.Service.SERVING
                                && durations != null
                                && durations.unseenMs() > 0));
    }

    /** A loss of data, a security event and repeated outages need a person even when they are over. */
    static boolean isAlwaysSent(Alert alert, ConditionLookup lookup) {
        return Outages.isRepeated(alert.content())
                || leading(alert).anyMatch(each -> lookup.audience(each) == Audience.SECURITY)
                || lookup.summarize(
                        alert.content(),
                        summary -> summary.dataConditions().findAny().isPresent(),
                        () -> true);
    }
}
