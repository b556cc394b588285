package io.quorumwatch.watcher.bond;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.state.picture.Restored;
import io.quorumwatch.state.picture.Voters;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.History;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The cluster's quorum, with what the agent knew about its voters before it restarted. */
final class QuorumHistory implements History {

    private static final String OUTSIDE = "not_joined_members";

    /** The members that an earlier agent saw outside their group, and that have not joined it since. */
    private final Set<String> restoredOutside = new HashSet<>();

    Quorum quorum(Instant now, ClusterView view) {
        return view.state().picture(now, new Restored(false, restoredOutside)).quorum();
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

    static Map<String, Object> evidence(Instant now, ClusterView view, Quorum quorum) {
        if (view.picture(now).ownMember() != null) {
            return Map.of();
        }
        Voters voters = quorum.voters();
        Signal limit = quorum.margin().limit();
        return new Evidence()
                .number("largest_fragment", quorum.connected())
                .number("majority", voters.majority())
                .number(Figures.COMMITTEE_SIZE, voters.total())
                .number(Figures.FAILURE_TOLERANCE, FailureTolerance.of(view.state(), quorum, now))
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

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (member.joined(reading.answeredAt())) {
            restoredOutside.remove(member.name());
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        restoredOutside.retainAll(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        restoredOutside.addAll(before.texts(OUTSIDE));
    }
}
