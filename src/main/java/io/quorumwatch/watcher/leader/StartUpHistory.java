package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.LEADER_ABSENT;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Restored;
import io.quorumwatch.watcher.rule.History;
import java.time.Instant;
import java.util.Set;

/** Remembers that {@code leader-absent} fired before the agent restarted, so that the cluster gets no second allowance for starting up. */
final class StartUpHistory implements History {

    private Restored restored = new Restored(false, Set.of());

    /** Who is present, linked and leading. */
    Picture picture(Instant now, ClusterView view) {
        return view.state().picture(now, restored);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (LEADER_ABSENT.isOf(before) && before.firing()) {
            restored = new Restored(true, Set.of());
        }
    }
}
