package io.quorumwatch.raft;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The current state of one Raft member, which a {@link RaftReplyHandler} sends to the agent.
 *
 * <pre>{@code
 * new RaftReply().setRole(RaftRole.FOLLOWER).setTerm(7).setLeader("n1").setPeers(List.of("n1")).setCommitIndex(1042);
 * }</pre>
 *
 * <p>Every field is optional, and the agent lists a missing one as a blind spot. To prove service, it needs the role, the leader, and either
 * the peers or a commit index that advances. Not thread-safe: create a reply for each request.
 */
public final class RaftReply {

    private final JsonObject json;

    /** Creates a reply without any field. */
    public RaftReply() {
        json = new JsonObject();
    }

    /** Creates a copy of another reply. */
    public RaftReply(RaftReply other) {
        json = other.toJson();
    }

    /** Sets the id by which the other members know this one. The default is the member's name in the agent's configuration. */
    public RaftReply setId(String id) {
        json.put("id", Objects.requireNonNull(id, "id"));
        return this;
    }

    /** Sets the member's current role. */
    public RaftReply setRole(RaftRole role) {
        json.put("role", role.name().toLowerCase(Locale.ROOT));
        return this;
    }

    /** Sets the member's current term. */
    public RaftReply setTerm(long term) {
        json.put("term", term);
        return this;
    }

    /** Sets the id of the member's leader, which is its own id while it leads. Null says that it has no leader. */
    public RaftReply setLeader(@Nullable String leader) {
        json.put("leader", leader);
        return this;
    }

    /** Sets the ids of the members that it has heard from lately. A follower lists at least its leader, and a leader includes its learners. */
    public RaftReply setPeers(Collection<String> peers) {
        json.put("peers", new JsonArray(new ArrayList<>(peers)));
        return this;
    }

    /** Sets the ids of all voters, including this member if it votes. The agent reads them from the leader. */
    public RaftReply setVoters(Collection<String> voters) {
        json.put("voters", new JsonArray(new ArrayList<>(voters)));
        return this;
    }

    /** Sets the highest index that the member knows to be committed. */
    public RaftReply setCommitIndex(long index) {
        json.put("commit_index", index);
        return this;
    }

    /** Sets the highest index that its state machine has applied. */
    public RaftReply setAppliedIndex(long index) {
        json.put("applied_index", index);
        return this;
    }

    /** Sets how many entries of the member's log wait to be committed, also on a follower. */
    public RaftReply setPendingProposals(long count) {
        json.put("pending_proposals", count);
        return this;
    }

    /**
     * Sets the age of the oldest proposal of this term that has neither been applied nor failed; zero if there is none. A leader does not
     * serve while that exceeds the parameter {@code proposal-timeout}.
     */
    public RaftReply setOldestWait(Duration age) {
        json.put("oldest_wait_seconds", age.toMillis() / 1000.0);
        return this;
    }

    /** Sets whether the member is in service. The default is {@link RaftLifecycle#RUNNING}. */
    public RaftReply setLifecycle(RaftLifecycle lifecycle) {
        json.put("lifecycle", lifecycle.name().toLowerCase(Locale.ROOT));
        return this;
    }

    /** Sets a counter of periodic work, which the agent watches if the cluster has the parameter {@code round-period}. */
    public RaftReply setFinalizedRounds(long count) {
        json.put("finalized_rounds", count);
        return this;
    }

    /** Sets when the member started, so that the agent recognizes a restart. */
    public RaftReply setStartedAt(Instant time) {
        json.put("started_at", time.getEpochSecond());
        return this;
    }

    /** Says why the member cannot serve; null or an empty text says that it can. Notifications quote the text, so keep secrets out of it. */
    public RaftReply setError(@Nullable String error) {
        json.put("error", error);
        return this;
    }

    /** Returns the reply as the agent reads it. */
    public JsonObject toJson() {
        return json.copy();
    }

    @Override
    public String toString() {
        return json.encode();
    }
}
