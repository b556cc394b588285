package io.quorumwatch.watcher.rule;

import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Leadership;
import java.util.List;

/** Members that claim leadership at the same time. */
public final class RivalLeaders {

    private RivalLeaders() {}

    /** Where a commit needs a majority, a second leader of the same cluster has merely not stepped down yet. */
    public static boolean onlyOneCanCommit(List<MemberView> leaders) {
        return Leadership.onlyOneCanCommit(
                leaders.stream().map(MemberView::observed).toList());
    }
}
