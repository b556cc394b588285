package io.quorumwatch.subscriber;

import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A cluster's leader and the state of each member. While no agent responds, it has no leader and no members. Immutable. */
public final class ClusterMembers {

    static final ClusterMembers UNKNOWN = new ClusterMembers(null, Map.of(), Map.of());

    private final @Nullable String leader;
    private final Map<String, State> states;
    private final Map<String, String> reasons;

    /** Whether a member serves. Never treat {@code UNKNOWN} as healthy. */
    public enum State {
        SERVING,
        NOT_SERVING,
        UNKNOWN
    }

    /** Creates a value with which a test can call a handler directly. Both maps are by the name of the member, and are copied. */
    public ClusterMembers(@Nullable String leader, Map<String, State> states, Map<String, String> reasons) {
        this.leader = leader;
        this.states = Collections.unmodifiableMap(new TreeMap<>(states));
        this.reasons = new TreeMap<>(reasons);
    }

    /** A reply that a host's test writes by hand may have neither field. */
    static ClusterMembers fromJson(JsonObject report) {
        Map<String, State> states = new TreeMap<>();
        Map<String, String> reasons = new TreeMap<>();
        JsonObject members = report.getValue("members") == null
                ? JsonObject.of()
                : ReplyFields.object(report, "members", Function.identity());
        for (String name : members.fieldNames()) {
            JsonObject member = ReplyFields.object(members, name, Function.identity());
            states.put(
                    name,
                    switch (String.valueOf(member.getValue("state"))) {
                        case "serving" -> State.SERVING;
                        case "not-serving", "not_serving" -> State.NOT_SERVING;
                        default -> State.UNKNOWN;
                    });
            reasons.compute(name, (same, none) -> member.getString("reason"));
        }
        return new ClusterMembers(report.getString("leader"), states, reasons);
    }

    /** The name of the one responding member that leads; null if there is none, or more than one. That member may not serve; see {@link #states}. */
    public @Nullable String leader() {
        return leader;
    }

    /** The state of each member, ordered by name. */
    public Map<String, State> states() {
        return states;
    }

    /** Why the member does not serve, such as {@code down}, {@code cut-off} or {@code lagging}; null if it does. */
    public @Nullable String reason(String member) {
        return reasons.get(member);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterMembers that
                && Objects.equals(leader, that.leader)
                && states.equals(that.states)
                && reasons.equals(that.reasons);
    }

    @Override
    public int hashCode() {
        return Objects.hash(leader, states, reasons);
    }

    @Override
    public String toString() {
        return "ClusterMembers[leader=" + leader + ", states=" + states + ", reasons=" + reasons + "]";
    }
}
