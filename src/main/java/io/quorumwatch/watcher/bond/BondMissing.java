package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.BOND_MISSING;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * True for a member that lacks a bond to a peer, while both respond and have joined the group. A stopped peer does not count, because
 * {@code member-down} reports it. It is unknown while a silent member may be at either end of a missing bond.
 */
final class BondMissing implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = view.picture(now);
        UnseenLinks unseen = new UnseenLinks(picture, view.allLooked(), now);
        for (MemberView member : view.committee()) {
            evaluate(
                    now,
                    picture.presence(member.name()),
                    picture.links(),
                    unseen,
                    name -> !ReportedPeers.isOutOfService(view.state(), name),
                    findings);
        }
    }

    private static void evaluate(
            Instant now,
            Presence member,
            LinkGraph links,
            UnseenLinks unseen,
            Predicate<String> needsLinks,
            Findings findings) {
        String name = member.member();
        double missing = needsLinks.test(name) ? links.lacks(name, needsLinks) : 0;
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("bonds", links.reportOf(name).count())
                .number("expected", Math.max(0, links.joined() - 1))
                .number("missing", missing)
                .get();
        if (!member.isJoined()) {
            UnknownReason reason = member.since() == null
                    ? UnknownReason.NOT_LOOKED_YET
                    : member.responds() ? UnknownReason.BOOTING : unseen.reasonFor(member);
            findings.reportUnknown(BOND_MISSING, name, reason, evidence);
        } else if (Double.isNaN(missing)) {
            findings.reportUnknown(BOND_MISSING, name, UnknownReason.NO_SIGNAL, evidence);
        } else if (missing > 0) {
            findings.reportTrue(BOND_MISSING, name, now, evidence);
        } else if (links.awaitsScrape(name)) {
            findings.reportUnknown(BOND_MISSING, name, UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (unseen.affect(name)) {
            findings.reportUnknown(BOND_MISSING, name, unseen.reasonAt(name), evidence);
        } else {
            findings.reportFalse(BOND_MISSING, name, evidence);
        }
    }
}
