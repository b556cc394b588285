package io.quorumwatch.state;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Word;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether clients can use a cluster: serving, not serving or unknown. Health, impact and restart advice all read this answer.
 *
 * <p>Proof of service expires, even while the agent is paused. It is valid for three poll intervals, the scrape timeout and the election
 * allowance. A pause extends that to at most twice as long plus {@link #MAX_PAUSE}.
 *
 * @param reason why there is no proof that it serves; null while there is
 * @param since when the proof began or ended; null before the first scrape
 */
public record Service(@Nullable Reason reason, @Nullable Instant since) {

    /** A cluster that has not been scraped. */
    public static final Service NOT_SCRAPED = new Service(Reason.NOT_SCRAPED, null);

    /** The longest pause of the agent across which an answer is kept. */
    public static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Why a cluster is not known to serve. */
    public enum Reason implements Word {
        /** It served until a moment ago, and an election may be under way. */
        UNCONFIRMED(false),
        /** Monitoring has only just begun. */
        NOT_SCRAPED(false),
        /** The agent keeps pausing, and has had no proof for longer than an election takes. */
        STALE(false),
        /** The members that the agent cannot see are enough to serve. */
        CANNOT_SEE(false),
        /** It has not served since monitoring began, and its members are starting. */
        BOOTING(true),
        /** No leader has a quorum, or none stays in office. */
        NO_LEADER(true),
        /** There is a leader, but the write check fails. */
        WRITES_FAILING(true),
        /** Every member fails its clients, or the leader cannot commit. */
        MEMBERS_FAILING(true),
        /** Its members look healthy, but the store that they need is proven down. */
        STORE_DOWN(false),
        /** The only member in view hears neither a leader nor a majority. */
        MEMBER_CUT_OFF(false),
        /** The only member in view applies entries late, or not at all. */
        MEMBER_STALLED(false),
        /** The only member in view reports an error. */
        MEMBER_UNHEALTHY(false),
        /** The only member in view has not caught up since it started. */
        MEMBER_STARTING(false),
        /** The only member in view is shutting down. */
        MEMBER_STOPPING(false);

        private final boolean provesOutage;

        Reason(boolean provesOutage) {
            this.provesOutage = provesOutage;
        }

        /** Whether members that the agent does not see may serve. */
        boolean isUnseen() {
            return !provesOutage && this != UNCONFIRMED && this != NOT_SCRAPED && this != STALE && this != STORE_DOWN;
        }

        @Override
        public String word() {
            return this == NOT_SCRAPED
                    ? UnknownReason.NOT_LOOKED_YET.word()
                    : name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether the latest scrapes prove that it serves. */
    public boolean serves() {
        return reason == null;
    }

    /** Whether it is proven not to serve. */
    public boolean fails() {
        return reason != null && reason.provesOutage;
    }

    /** Whether it serves, or has been without proof for less time than an election takes. */
    public boolean ready() {
        return reason == null || reason == Reason.UNCONFIRMED;
    }

    /** {@code serving}, {@code not-serving} or {@code unknown}. */
    public String state() {
        return serves() ? Serving.SERVING : fails() ? "not-serving" : "unknown";
    }

    /** Whether this reason of a health component says that members which the agent does not see may serve. Internal. */
    public static boolean isUnseen(@Nullable String reason) {
        return Stream.of(Reason.values())
                .anyMatch(each -> each.isUnseen() && each.word().equals(reason));
    }

    /** Whether this reason of a health component is that of a service that {@link #fails}. */
    public static boolean isFailure(@Nullable String reason) {
        return Stream.of(Reason.values())
                .anyMatch(each -> each.word().equals(reason) && new Service(each, null).fails());
    }
}
