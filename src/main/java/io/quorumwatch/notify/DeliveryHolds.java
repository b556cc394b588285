package io.quorumwatch.notify;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can hold back one {@link Delivery}, for example an alert that may no longer be true after the agent's own network has
 * failed. The limits run side by side, and no further failure restarts one. Times are in nanoseconds since the start.
 *
 * <p>A new hold needs a field here, a {@link DeliveryReason} and a case in {@link HoldReasons}.
 */
public final class DeliveryHolds {

    /**
     * The alert comes from stored state, and has no record of a delivery, or one that is incomplete or over four minutes old: 45 s.
     *
     * <p>Or Alertmanager accepted it before a restart, or a pause of 15 s or more: until a scrape confirms the fault, at most 45 s. If it
     * still fires there, it leaves 13 s before it would expire. An outage alert waits on while the cluster serves and nothing else pages.
     */
    public final Reevaluation reevaluation = new Reevaluation();

    /** It says "is down", but is not a page yet: 15 s. */
    public final OutagePage outagePage = new OutagePage();

    /** It is left to another agent of the fleet: 10 s for each agent that ranks higher, up to 30 s. A change of rank adds up to 20 s. */
    public final Standby standby = new Standby();

    /**
     * Its fault may be over.
     *
     * <ul>
     *   <li>It reports a cluster that the agent cannot see, and a connection to the receiver has failed too: one scrape after the first
     *       good connection, until that has failed, or for {@code poll-every}, {@code scrape-timeout} and 4 s.
     *   <li>It reports that another receiver is failing: two minutes after the first good connection.
     *   <li>It is late, and its conditions are recovering: their recovery period. If one becomes true again, it leaves at once.
     * </ul>
     */
    public final LateAlerts.State late = new LateAlerts.State();

    /** Its end or its fall in severity waits for a page that arrives late: a minute after that has arrived, or a day if it never does. */
    final UndeliveredPages.State latePage = new UndeliveredPages.State();

    /** Its protocol keeps back news that is due, within a limit of its own. */
    public final ProtocolHold news = new ProtocolHold();

    /** The message about its cause stands for it: while that cause lasts, and for two minutes more. See {@link FoldedPages}. */
    boolean folded;

    DeliveryHolds() {}

    /** Holds firing messages until the cluster has been evaluated again. */
    public static final class Reevaluation {

        /** After a start or a long pause, this is enough to evaluate a cluster and to outlast its recovery periods. */
        public static final Duration LIMIT = Duration.ofSeconds(45);

        private long untilNanos;

        public boolean isActive(long nanos) {
            return nanos < untilNanos;
        }

        public long untilNanos() {
            return untilNanos;
        }

        public void holdUntil(long nanos) {
            untilNanos = nanos;
        }

        public void end() {
            untilNanos = 0;
        }
    }

    /** Keeps "is down" from being sent as a warning while its page is seconds away. It has a limit, because a user can turn that page off. */
    public static final class OutagePage {

        private @Nullable Long untilNanos;

        /** Begins or ends the hold. */
        void track(Alert alert, long nanos) {
            untilNanos = Outages.isAboutToPage(alert.content())
                    ? Objects.requireNonNullElse(untilNanos, nanos + NewsRule.OUTAGE_PAGE_WITHIN.toNanos())
                    : null;
        }

        public boolean isActive(long nanos) {
            return untilNanos != null && nanos - untilNanos < 0;
        }

        @Nullable
        Long untilNanos() {
            return untilNanos;
        }
    }

    /** Gives the agents that rank higher their turn. */
    public static final class Standby {

        private @Nullable Long sinceNanos;
        private boolean waived;

        /** Begins the wait unless it has begun, and returns how long it has lasted. */
        Duration waited(long nanos) {
            sinceNanos = Objects.requireNonNullElse(sinceNanos, nanos);
            return Duration.ofNanos(nanos - sinceNanos);
        }

        void restart() {
            sinceNanos = null;
        }

        /** Has this agent send the alert whatever other agents have sent, until the receiver is up to date. */
        public void waive() {
            waived = true;
        }

        boolean isWaived() {
            return waived;
        }

        void onAccepted(boolean stillPending) {
            waived &= stillPending;
            restart();
        }
    }

    /** A protocol's latest decision on news that is due. */
    public static final class ProtocolHold {

        private @Nullable Reason reason;

        /** Null ends the hold. */
        public void set(@Nullable Reason next) {
            reason = next;
        }

        @Nullable
        Reason reason() {
            return reason;
        }
    }
}
