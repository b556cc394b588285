package io.quorumwatch.state.member;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Word;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Whether one member works in full: clients can use it, and it keeps up with a leader. {@link MemberReadiness} asks only the former.
 *
 * @param reason why it does not; null while the member serves
 * @param since when the member began to serve, or when its trouble began; null before the first scrape
 */
public record Serving(@Nullable Reason reason, @Nullable Instant since) {

    /** A member that has not been scraped. */
    public static final Serving UNKNOWN = new Serving(Reason.UNKNOWN, null);

    /** The label of a member that serves. */
    public static final String SERVING = "serving";

    /** Why a member does not serve. */
    public enum Reason implements Word {
        /** Its port refuses connections, or neither the agent nor its peers reach it. */
        DOWN,
        /** It has not joined its group, or has not caught up since it started. */
        STARTING,
        /** It has no connection to the leader, or leads without a majority. */
        CUT_OFF,
        /** The cluster has had no leader for longer than an election takes. */
        NO_LEADER,
        /** It makes no progress although entries are waiting. */
        STALLED,
        /** It makes progress, but applies entries late. */
        LAGGING,
        /** It fails its own health check, or accepts no new connections. */
        UNHEALTHY,
        /** It replicates the log without a vote, and rejects clients. */
        LEARNER,
        /** Nothing current is known about it. */
        UNKNOWN,
        /** It says that it is shutting down. */
        STOPPING;

        private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

        /** Whether the fault lies with this member or its links, and neither with the cluster nor with a start. */
        public boolean isOwnFault() {
            return this == DOWN
                    || this == CUT_OFF
                    || this == STALLED
                    || this == LAGGING
                    || this == UNHEALTHY
                    || this == STOPPING;
        }

        @Override
        public String word() {
            return word;
        }
    }

    public boolean serves() {
        return reason == null;
    }

    /** Whether the member is known not to serve. */
    public boolean fails() {
        return reason != null && reason != Reason.UNKNOWN;
    }

    /** {@code serving}, {@code not-serving} or {@code unknown}. */
    public String state() {
        return fails() ? "not-serving" : label();
    }

    /** {@code serving}, or the reason. */
    public String label() {
        return reason == null ? SERVING : reason.word();
    }

    /** The form of the HTTP API and the event bus. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new TreeMap<>(Map.of("state", state()));
        if (fails()) {
            json.put("reason", label());
        }
        if (since != null) {
            json.put("since", Objects.requireNonNull(JsonForm.time(since)));
        }
        return json;
    }
}
