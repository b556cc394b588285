package io.quorumwatch.fleet.transport;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One agent's view of its fleet.
 *
 * @param agents this agent and the cluster members that respond on the event bus
 * @param joining whether the first attempt to join is still in progress
 * @param expected the number of agents that {@code fleet.peers} resolves to, including this one
 * @param problem a fault that the operator should see, such as a port in use or a rejected certificate
 */
public record Membership(
        SortedSet<String> agents,
        boolean joining,
        int expected,
        @Nullable String problem) {

    public Membership {
        agents = Collections.unmodifiableSortedSet(new TreeSet<>(agents));
    }
}
