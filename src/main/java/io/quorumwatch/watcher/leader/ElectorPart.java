package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTOR_ABSENT;
import static io.quorumwatch.catalogue.Condition.ELECTOR_MULTIPLE;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where one member runs the elections for all: whether there is exactly one that does. */
final class ElectorPart {

    private ElectorPart() {}

    static void assess(Instant now, WatchPlan plan, ClusterView view, Findings findings) {
        if (plan.timing(ELECTOR_ABSENT) == null && plan.timing(ELECTOR_MULTIPLE) == null) {
            return;
        }
        // One that is loading or degraded may be it as well as any other.
        List<String> electors = view.committee().stream()
                .filter(member -> member.seen(now) && member.signals().isTrue(Signal.ELECTOR))
                .map(MemberView::name)
                .toList();
        Supplier<Map<String, Object>> evidence =
                () -> new Evidence().with("electors", electors).get();
        UnknownReason unknown = electors.isEmpty() ? whyNotSeen(now, view) : null;
        if (unknown != null) {
            findings.reportUnknown(ELECTOR_ABSENT, null, unknown, evidence);
            findings.reportUnknown(ELECTOR_MULTIPLE, null, unknown, evidence);
            return;
        }
        findings.reportSeen(electors.isEmpty(), ELECTOR_ABSENT, null, now, evidence);
        findings.reportSeen(electors.size() > 1, ELECTOR_MULTIPLE, null, now, evidence);
    }

    /** Why there may be one although none is seen; null when there is none. */
    private static @Nullable UnknownReason whyNotSeen(Instant now, ClusterView view) {
        UnknownReason hidden = view.hidden(now);
        if (hidden != null) {
            return hidden == UnknownReason.MEMBER_UNSEEN ? UnknownReason.MEMBER_HIDDEN : hidden;
        }
        if (view.unnamed() > 0) {
            return UnknownReason.MEMBER_HIDDEN;
        }
        boolean told = view.count(member -> member.seen(now) && member.signals().has(Signal.ELECTOR)) > 0;
        return told ? null : view.majoritySeen(now) ? UnknownReason.NO_SIGNAL : UnknownReason.MAJORITY_UNSEEN;
    }
}
