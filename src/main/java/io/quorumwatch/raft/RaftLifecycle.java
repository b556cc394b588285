package io.quorumwatch.raft;

/** Whether a member is in service. One that is not fails its own readiness, and is notified like a member that is absent. */
public enum RaftLifecycle {
    /** It has yet to load its snapshot, replay its log or join its group. */
    STARTING,
    RUNNING,
    /** It is shutting down on request. For a failure, use {@link RaftReply#setError}. */
    STOPPING
}
