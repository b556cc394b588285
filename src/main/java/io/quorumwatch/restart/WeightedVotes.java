package io.quorumwatch.restart;

import io.quorumwatch.bus.Signals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts votes where voters have weights and groups: a quorum is over half of the weight in over half of the groups. Pure. */
final class WeightedVotes {

    private static final String GROUPS = "vote-groups";
    private static final String GROUP = "vote-group";
    private static final String WEIGHT = "vote-weight";
    private static final String GROUP_WEIGHT = "vote-group-weight";

    private WeightedVotes() {}

    static boolean areUsedBy(Signals voter) {
        return voter.get(GROUPS) > 0;
    }

    /** Whether these voters are proven to be no quorum. That needs the weight of each. */
    static boolean areNoQuorum(List<Signals> voters) {
        if (voters.isEmpty() || !voters.stream().allMatch(WeightedVotes::areUsedBy)) {
            return false;
        }
        Map<Double, Double> weights = new HashMap<>();
        voters.forEach(voter -> weights.merge(voter.get(GROUP), voter.get(WEIGHT), Double::sum));
        long groups = voters.stream()
                .filter(voter -> 2 * weights.getOrDefault(voter.get(GROUP), 0.0) > voter.get(GROUP_WEIGHT))
                .map(voter -> voter.get(GROUP))
                .distinct()
                .count();
        return 2 * groups <= voters.get(0).get(GROUPS);
    }
}
