package io.quorumwatch.state.member;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether a load balancer should send clients to one member. Only outputs read it. Health, alerts and restart advice read {@link Serving},
 * because a member that clients can use may still contribute nothing to a quorum.
 *
 * @param forClients whether clients can use the member, and why not
 * @param degraded what is wrong with a member that they can use all the same; null otherwise
 */
public record MemberReadiness(Serving forClients, Serving.@Nullable Reason degraded) {

    public static final String DEGRADED = "degraded";

    /** The field of a member's serving state that has its readiness, if the two differ. */
    public static final String FIELD = "readiness";

    public boolean ready() {
        return forClients.serves();
    }

    public Map<String, Object> toJson() {
        Map<String, Object> json = forClients.toJson();
        if (degraded != null) {
            json.put(DEGRADED, degraded.word());
        }
        return json;
    }
}
