package io.quorumwatch.judge;

import io.quorumwatch.bus.Signal;
import java.util.List;

/** Members that claim leadership at the same time. */
public final class RivalLeaders {

    private RivalLeaders() {}

    /** Where a commit needs a majority, a second leader of the same cluster has merely not stepped down yet. */
    public static boolean onlyOneCanCommit(List<MemberView> leaders) {
        return leaders.stream()
                .allMatch(leader -> leader.signals().has(Signal.MAJORITY_INDEX)
                        && leaders.stream()
                                .allMatch(other ->
                                        other == leader || leader.observed().linkTo(other.observed()) != null));
    }
}
