package io.quorumwatch.lab.score;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** What the scorer needs to know about a system. */
@FunctionalInterface
public interface Expectations {

    /** The keys that are right as the first cause for this kind of fault. They follow from the fault, never from the agent's output. */
    Set<String> acceptedCauses(String kind);

    /** How long writes may pause for a normal election with the system's default timeouts. */
    default Duration election() {
        return Duration.ofSeconds(5);
    }

    /** Whether this kind of fault endangers data although writes succeed. It must page, and a 503 is not wrong while it lasts. */
    default boolean risksSplitBrain(String kind) {
        return false;
    }

    /** The reason for which a rolling restart of this kind must be refused until the operator has changed a setting. */
    default Optional<String> requiredRefusal(String kind) {
        return Optional.empty();
    }

    /** False if another store elects the leader, so that the cluster serves without a majority of its members. */
    default boolean needsMajority() {
        return true;
    }
}
