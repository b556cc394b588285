package io.quorumwatch.catalogue;

import java.time.Instant;
import java.util.List;

/**
 * What the next agent must know of a cluster's data, to notice a loss while no agent ran. It is stored as JSON.
 *
 * @param signal the one that reported the position; empty for that of the recovery plans
 * @param position the leader's; 0 if the cluster has begun a new history
 * @param committed whether the position counts only committed entries. Otherwise only the loss of half of it proves anything
 * @param term the leader's; 0 if it reported none
 * @param at when this agent saw the position
 * @param lacking the members that have led or followed without some of the data, while that is reported
 * @hidden
 */
public record StoredPosition(
        String signal, long position, boolean committed, long term, Instant at, List<String> lacking) {

    public static final StoredPosition NONE = new StoredPosition("", 0, true, 0, Instant.EPOCH, List.of());

    public StoredPosition {
        lacking = List.copyOf(lacking);
    }

    public StoredPosition withLacking(List<String> members) {
        return new StoredPosition(signal, position, committed, term, at, members);
    }
}
