package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;

/** Coordinates delivery between the agents of a fleet. Called on the notifier's event loop, so it must not block. */
public interface DeliveryGate {

    /** What to do with a pending notification. */
    enum Decision {
        SEND,
        /** Keep it. Later notifications for the same cluster wait too. */
        WAIT,
        /** Discard it, because another agent has delivered it. */
        SKIP
    }

    /** The gate of a single agent, which sends everything. */
    DeliveryGate OPEN = new DeliveryGate() {
        @Override
        public boolean handles(String cluster) {
            return true;
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public Decision decide(String receiver, Incident change) {
            return Decision.SEND;
        }

        @Override
        public void delivered(String receiver, Incident change) {}
    };

    /** Whether this agent notifies for the cluster. An incident that it has already accepted is followed until it resolves. */
    boolean handles(String cluster);

    /** Whether this agent's incidents are up to date. Nothing is sent while they are not. */
    boolean isCurrent();

    /**
     * Called before every attempt, and every second while waiting. Not called for Alertmanager, which deduplicates alerts itself.
     *
     * @param receiver a key without secrets that is equal on agents with equal configurations
     */
    Decision decide(String receiver, Incident change);

    /** Reports that the receiver is up to date with this change. */
    void delivered(String receiver, Incident change);
}
