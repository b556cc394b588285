package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A mistake on one voter looks like the first step of a planned change, and restarting the others with it would spread it. */
record SpreadingChange(ClusterState state, RestartQuorum quorum, RestartConditions conditions, Instant now) {

    /** Returns the voter whose restart stopped the rounds of the majority that the target belongs to. */
    Optional<String> origin(ObservedMember target) {
        if (!quorum.isInMajority(target) || target.current(Signal.ROUNDS_FINALIZED) == 0) {
            return Optional.empty();
        }
        Duration window = state.plan().terms().roundStallLimit().multipliedBy(2);
        List<String> suspects = quorum.unreliable().stream()
                .filter(voter -> !voter.up() || !quorum.isInMajority(voter))
                .map(ObservedMember::name)
                .toList();
        return conditions.roundsStalledSince().stream()
                .flatMap(since -> state.picture(now).changesSince(since.minus(window)).stream()
                        .filter(change -> !change.at().isAfter(since)))
                .flatMap(SpreadingChange::interrupted)
                .filter(suspects::contains)
                .findFirst();
    }

    private static Stream<String> interrupted(Change change) {
        if (change instanceof Change.Departed departed) {
            return Stream.of(departed.member());
        }
        return change instanceof Change.Restarted restarted ? Stream.of(restarted.member()) : Stream.empty();
    }
}
