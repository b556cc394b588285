package io.quorumwatch.recovery;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the operator knows and the agent cannot.
 *
 * @param lost the members whose data is gone for good
 * @param intact the members that have their data, although they may not respond
 * @param from the survivor to continue from; null to let the agent choose
 * @param lostDcs whether the external store that elects the leader has lost its data
 * @param unmanaged whether the members are plain servers, although they look like those of a distribution or an operator
 */
public record RecoveryRequest(
        List<String> lost, List<String> intact, @Nullable String from, boolean lostDcs, boolean unmanaged) {

    public RecoveryRequest {
        lost = lost.stream().distinct().sorted().toList();
        intact = intact.stream().distinct().sorted().toList();
    }

    /** The members that have the cluster's data, according to the operator. */
    Set<String> confirmed() {
        return Stream.concat(intact.stream(), Stream.ofNullable(from))
                .filter(member -> !lost.contains(member))
                .collect(Collectors.toUnmodifiableSet());
    }
}
