package io.quorumwatch.config.discovery;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What Kubernetes last reported about the pod of a discovered member. The pod has the member's name.
 *
 * @param uid null if no pod of that name is known
 * @param address the pod's IP address, which is used instead of resolving the member's host name; null if it has none
 * @param detail the reason and message that Kubernetes gives for the state; may be empty
 * @param oomKilledAt when the member's container was killed for lack of memory, if that was its latest exit
 * @param terminating whether its deletion has begun
 * @param shutdown null unless the StatefulSets of all members are scaled to 0 or deleted
 * @param lostNode the node on which it runs or last ran, if that is not ready or was deleted; otherwise null
 * @param node the node to which it is assigned; null if there is none
 * @hidden
 */
public record Pod(
        String namespace,
        @Nullable String uid,
        @Nullable String address,
        State state,
        String detail,
        @Nullable Instant oomKilledAt,
        boolean terminating,
        @Nullable Shutdown shutdown,
        @Nullable LostNode lostNode,
        @Nullable String node) {

    /** Creates a pod that is assigned to no node. */
    public Pod(
            String namespace,
            @Nullable String uid,
            @Nullable String address,
            State state,
            String detail,
            @Nullable Instant oomKilledAt,
            boolean terminating,
            @Nullable Shutdown shutdown,
            @Nullable LostNode lostNode) {
        this(namespace, uid, address, state, detail, oomKilledAt, terminating, shutdown, lostNode, null);
    }

    /** A node that was deleted, or else is not ready. The state of its pods is only the last one that it reported. */
    public record LostNode(String name, boolean deleted) {}

    /** The pod's StatefulSet wants no pods: it is deleted, or else scaled to 0. */
    public record Shutdown(String statefulSet, boolean deleted) {}

    /** The state of the member's container. */
    public enum State {
        RUNNING,
        /** It is being created. */
        STARTING,
        /** It cannot be scheduled or created. */
        PENDING,
        /** It has exited, and the kubelet has not restarted it yet. */
        EXITED,
        /** The kubelet has ended the pod to reclaim resources. */
        EVICTED,
        DELETED,
        /** The API server is unavailable. */
        UNKNOWN
    }

    /** Whether nothing can be listening: a pod without an address has no network. */
    public boolean isAbsent() {
        return address == null && state != State.UNKNOWN && state != State.RUNNING;
    }

    /** Its node, or else the lost node on which it last ran; null if neither is known. */
    public @Nullable String host() {
        return node != null || lostNode == null ? node : lostNode.name();
    }

    public Pod with(@Nullable Shutdown next) {
        return new Pod(namespace, uid, address, state, detail, oomKilledAt, terminating, next, lostNode, node);
    }

    public Pod on(@Nullable LostNode lost) {
        return new Pod(namespace, uid, address, state, detail, oomKilledAt, terminating, shutdown, lost, node);
    }
}
