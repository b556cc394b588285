package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.QUORUM_LOST;
import static io.quorumwatch.catalogue.Condition.QUORUM_MARGIN;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.state.picture.Restored;
import io.quorumwatch.state.picture.Voters;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Evaluates {@code quorum-lost} and {@code quorum-margin}. */
final class QuorumPart {

    private static final String OUTSIDE = "not_joined_members";

    /** The members that an earlier agent saw outside their group, and that have not joined it since. */
    private final Set<String> restoredOutside = new HashSet<>();

    private int tolerance = -1;
    private long toleranceChanges;

    void resume(Verdict before) {
        restoredOutside.addAll(before.texts(OUTSIDE));
    }

    void keepOnly(Set<String> members) {
        restoredOutside.retainAll(members);
    }

    void joined(String member) {
        restoredOutside.remove(member);
    }

    long toleranceChanges() {
        return toleranceChanges;
    }

    void assess(Instant now, ClusterView view, Findings findings) {
        Quorum quorum =
                view.state().picture(now, new Restored(false, restoredOutside)).quorum();
        int current = view.state().plan().serviceNeeds().everyMember()
                ? 0
                : quorum.margin().tolerance();
        toleranceChanges += current == tolerance ? 0 : 1;
        tolerance = current;
        Supplier<Map<String, Object>> evidence = () -> evidence(quorum, current);
        if (quorum.status() == Quorum.Status.UNKNOWN) {
            UnknownReason reason = whyUnseen(view, quorum.voters());
            findings.reportUnknown(QUORUM_LOST, null, reason, evidence);
            findings.reportUnknown(QUORUM_MARGIN, null, reason, evidence);
            return;
        }
        findings.reportSeen(quorum.isLost(), QUORUM_LOST, null, now, evidence);
        if (quorum.isShortByCount()) {
            findings.reportSeen(quorum.isHeld(), QUORUM_MARGIN, null, now, evidence);
        } else if (quorum.margin().isUsedUp() && !view.allLooked()) {
            findings.reportUnknown(QUORUM_MARGIN, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else {
            findings.reportSeen(quorum.margin().isUsedUp(), QUORUM_MARGIN, null, now, evidence);
        }
    }

    /** Why too few voters have joined to say anything about the group. */
    static UnknownReason whyUnseen(ClusterView view, Voters voters) {
        if (!view.allLooked()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return voters.starting() + voters.outside().size() > voters.unseen()
                ? UnknownReason.BOOTING
                : UnknownReason.MAJORITY_UNSEEN;
    }

    private static Map<String, Object> evidence(Quorum quorum, int tolerance) {
        Voters voters = quorum.voters();
        Signal limit = quorum.margin().limit();
        return new Evidence()
                .number("largest_fragment", quorum.connected())
                .number("majority", voters.majority())
                .number(Figures.COMMITTEE_SIZE, voters.total())
                .number(Figures.FAILURE_TOLERANCE, tolerance)
                .with("limited_by", limit == null ? null : limit.word())
                .number("gone", voters.absent())
                .number("unseen", voters.unseen())
                .number(
                        "not_joined",
                        voters.outside().isEmpty()
                                ? Double.NaN
                                : voters.outside().size())
                .with(OUTSIDE, voters.outside().isEmpty() ? null : voters.outside())
                .get();
    }
}
