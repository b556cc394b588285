package io.quorumwatch.watcher.agent;

import static io.quorumwatch.catalogue.Condition.WATCHER_BLIND;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.TurnedAway;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Whether too many members cannot be seen from here: of all, or of those that vote, however many others answer. A member whose port
 * refuses is seen to be down, and a member that its own peers have lost too is really in trouble: neither makes the watcher blind.
 * Where such members were a majority, the quorum counts as lost; so one of the two always calls somebody.
 */
public final class WatcherRules implements ConcernRule {

    @Override
    public Concern concern() {
        return Concern.WATCHER;
    }

    /** Every scrape succeeds in a steady cluster. */
    @Override
    public void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        int unseen = 0;
        for (MemberView member : view.members()) {
            unseen += isUnseen(member, now) ? 1 : 0;
        }
        double share =
                view.members().isEmpty() ? 0 : (double) unseen / view.members().size();
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("unseen", unseen(view, now))
                .with(Figures.CLUSTER_SERVING, share > 0 && !view.leaders(now).isEmpty() ? true : null)
                .number("members", view.members().size())
                .get();
        if (view.members().isEmpty()) {
            findings.reportTrue(WATCHER_BLIND, null, now, evidence);
        } else if (!view.allLooked()) {
            findings.reportUnknown(WATCHER_BLIND, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else if ((share > view.plan().limit(Limit.BLIND_SHARE) || view.isMajority(member -> isUnseen(member, now)))
                && !view.peersLostTheUnseen(now)
                && !seesOwnMember(view, now)) {
            findings.reportTrue(WATCHER_BLIND, null, now, evidence);
        } else {
            assessNewConnections(now, view, findings, evidence);
        }
    }

    /** Scrapes on old connections do not show whether a client can still connect. */
    private static void assessNewConnections(
            Instant now, ClusterView view, Findings findings, Supplier<Map<String, Object>> otherwise) {
        List<String> rejecting = TurnedAway.hidingService(view.state(), now);
        if (rejecting.isEmpty()) {
            findings.reportFalse(WATCHER_BLIND, null, otherwise);
        } else {
            findings.reportTrue(
                    WATCHER_BLIND,
                    null,
                    now,
                    () -> new Evidence()
                            .with("unseen", rejecting)
                            .with(Figures.REJECTING, rejecting)
                            .number("members", view.members().size())
                            .get());
        }
    }

    private static boolean seesOwnMember(ClusterView view, Instant now) {
        Presence own = view.picture(now).ownMember();
        return own != null && own.responds();
    }

    private static boolean isUnseen(MemberView member, Instant now) {
        return member.hasPage() && member.sight(now) == MemberView.Sight.UNSEEN;
    }

    private static List<String> unseen(ClusterView view, Instant now) {
        return view.members().stream()
                .filter(member -> isUnseen(member, now))
                .map(MemberView::name)
                .toList();
    }
}
