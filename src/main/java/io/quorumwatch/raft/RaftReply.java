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
 *
 * <p>A member that does not reply may still work, so its state is unknown at first, and the agent warns. It counts as down once its peers have lost
 * it too. If no member replies, the group is not ready, and "may not be serving".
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

    /** Sets the member's current term. A leader that returns with a lower index and no higher term proves {@code history-lost}. */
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

    /**
     * Sets the ids of all voters, including this member if it votes. The agent reads them from the leader.
     *
     * <p>A voter that leaves this list was removed on purpose, and you have two minutes to take it out of the agent's configuration. A missing or
     * empty list removes nobody. The agent warns of a listed voter that it does not watch, and restart advice counts that voter as down.
     *
     * <p>Without this list or the parameter {@code committee-size}, each unknown peer of the leader is a blind spot. Restart advice counts it as a
     * voter that is down, until you add it to the configuration or restart the agent.
     */
    public RaftReply setVoters(Collection<String> voters) {
        json.put("voters", new JsonArray(new ArrayList<>(voters)));
        return this;
    }

    /** Sets the highest index that the member knows to be committed. */
    public RaftReply setCommitIndex(long index) {
        json.put("commit_index", index);
        return this;
    }

    /**
     * Sets the highest index that its state machine has applied.
     *
     * <p>If the leader's state machine hangs, every write times out, although the entries still commit and no follower starts an election. That is
     * an outage once the leader has applied nothing for five seconds while committed entries wait. It ends only when that leader applies an entry
     * or another member leads. The restart of such a leader is approved only while a majority of the voters still applies entries.
     *
     * <p>A follower that has applied nothing for five seconds although entries wait, as during a blocking snapshot, fails its own route. That is no
     * outage, but {@code apply-stalled} pages if committed entries keep waiting.
     *
     * <p>Check what your library's getter returns while the state machine is blocked. If one thread both commits and applies, the indexes cannot
     * show a stuck state machine, and only {@link #setOldestWait} can.
     */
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
     *
     * <p>Indexes cannot show that every write takes too long, so track each proposal with a callback. The restart of a slow leader is approved only
     * while a majority of the voters still applies entries.
     */
    public RaftReply setOldestWait(Duration age) {
        json.put("oldest_wait_seconds", age.toMillis() / 1000.0);
        return this;
    }

    /**
     * Sets whether the member is in service. The default is {@link RaftLifecycle#RUNNING}.
     *
     * <p>A member that is starting or stopping fails its own route at once. An outside agent treats it as absent: {@code member-down} fires after
     * ten seconds, and chat gets a message only after the receiver's {@code absence-grace}. Its vote counts while the leader has it among its
     * peers, so restart advice does not take it for stopped, but does not rely on it for another member's restart either.
     *
     * <p>Set {@code RUNNING} only once the member has applied its log. A leader that says so, and is below the index that the group had before a
     * restart, proves {@code history-lost}. The default proves nothing.
     */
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

    /**
     * Says why the member cannot serve; null or an empty text says that it can. Notifications quote the text, so keep secrets out of it.
     *
     * <p>Use it when the library has shut a member down while its process keeps running. A notification has the first 200 characters.
     */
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
