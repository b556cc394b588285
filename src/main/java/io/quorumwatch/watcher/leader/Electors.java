package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The responding members that report being the Elector, which runs the elections for all. A loading or degraded member counts too.
 *
 * @param doubt why there may be one although none is seen; null if the list is reliable
 */
record Electors(List<String> names, @Nullable UnknownReason doubt) {

    static Electors of(Instant now, ClusterView view) {
        List<String> names = view.committee().stream()
                .filter(member -> member.seen(now) && member.signals().isTrue(Signal.ELECTOR))
                .map(MemberView::name)
                .toList();
        return new Electors(names, names.isEmpty() ? whyNotSeen(now, view) : null);
    }

    private static @Nullable UnknownReason whyNotSeen(Instant now, ClusterView view) {
        UnknownReason hidden = view.hidden(now);
        if (hidden != null) {
            return hidden == UnknownReason.MEMBER_UNSEEN ? UnknownReason.MEMBER_HIDDEN : hidden;
        }
        if (view.unnamed() > 0) {
            return UnknownReason.MEMBER_HIDDEN;
        }
        boolean reported =
                view.count(member -> member.seen(now) && member.signals().has(Signal.ELECTOR)) > 0;
        return reported ? null : view.majoritySeen(now) ? UnknownReason.NO_SIGNAL : UnknownReason.MAJORITY_UNSEEN;
    }

    Map<String, Object> evidence() {
        return new Evidence().with("electors", names).get();
    }
}
