package io.quorumwatch.notify.agent;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.incident.OutageIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Coordinates delivery between the agents of a fleet. The defaults are those of a single agent. No method may block. */
public interface DeliveryGate {

    DeliveryGate OPEN = new DeliveryGate() {};

    /** Whether this agent opens alerts for the cluster. */
    default boolean handles(String cluster) {
        return true;
    }

    /** Whether this agent's incidents are up to date. Nothing is sent while they are not. */
    default boolean isCurrent() {
        return true;
    }

    /** Whether no other agent is connected. */
    default boolean isAlone() {
        return true;
    }

    /** Returns the identity that the fleet has given this outage, or null. */
    default @Nullable OutageIdentity identityOf(String cluster, Outage outage) {
        return null;
    }

    /** Shares the identity of an outage, unless the fleet has one. */
    default void shareIdentity(String cluster, Outage outage, OutageIdentity identity) {}

    /** Whether this agent is the one that reports {@link #missingAgents}. */
    default boolean isFirst() {
        return true;
    }

    /** Returns why the fleet is incomplete, or null. */
    default @Nullable String missingAgents() {
        return null;
    }

    /** How long this agent leaves a notification of the cluster to the agents that rank before it. */
    default Duration standbyDelay(String cluster) {
        return Duration.ZERO;
    }

    /** Whether this agent holds the cluster's notifications after a change of rank, because another may be sending them. */
    default boolean awaitsReceipts(String cluster) {
        return false;
    }

    /** Whether there is a receipt with this key for the change at this time, or for a later one. */
    default boolean isDelivered(String cluster, String key, Instant change) {
        return false;
    }

    /** Returns the time of the latest receipt with this key, or {@link Instant#MIN}. */
    default Instant lastDelivery(String cluster, String key) {
        return Instant.MIN;
    }

    /** Whether one of the latest receipts with this key has exactly this time. */
    default boolean hasReceipt(String cluster, String key, Instant time) {
        return false;
    }

    /** Returns the keys of the cluster's receipts. */
    default Set<String> receiptKeys(String cluster) {
        return Set.of();
    }

    /** Shares a receipt with the fleet. */
    default void delivered(String cluster, String key, Instant change) {}
}
