package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.VOTER_UNWATCHED;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.Membership;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * True when the cluster's member list has a voter that the agent does not scrape. A {@code committee-size} above the configured members says
 * that some voters are left out on purpose, and so does an agent that sees only its own member.
 */
final class VoterUnwatched implements Rule {

    private boolean everListed;

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        WatchPlan plan = view.plan();
        Membership membership = view.state().membership();
        everListed |= membership.listed();
        if (!everListed || plan.timing(VOTER_UNWATCHED) == null) {
            return;
        }
        int size = plan.terms().committeeSize();
        boolean intended = view.picture(now).ownMember() != null
                || (plan.saysCommitteeSize() && size > membership.group().size() && size >= membership.votes());
        List<String> voters = membership.unwatched().stream()
                .map(peer -> peer.name() + (peer.peerUrl() == null ? "" : " (peer URL " + peer.peerUrl() + ")"))
                .toList();
        findings.reportSeen(!voters.isEmpty() && !intended, VOTER_UNWATCHED, null, now, () -> Map.of("voters", voters));
    }
}
