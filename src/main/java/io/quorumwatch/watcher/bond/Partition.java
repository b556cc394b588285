package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.PARTITION;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.link.Partitions;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * True when a bond has dropped between two members that both respond and have joined the group. A member that has just joined gets a minute
 * to make its bonds; after that, one that was never made counts too.
 */
final class Partition implements Rule {

    private final SettledBonds settled = new SettledBonds();
    private Instant nextSettled = Instant.MAX;

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = view.picture(now);
        UnseenLinks unseen = new UnseenLinks(picture, view.allLooked(), now);
        LinkGraph links = picture.links();
        boolean lacking = view.count(member -> settled.settled(member, now)
                        && !ReportedPeers.isOutOfService(view.state(), member.name())
                        && links.lacks(
                                        member.name(),
                                        peer -> !settled.stillBonds(view, peer, now)
                                                && !ReportedPeers.isOutOfService(view.state(), peer))
                                > 0)
                > 0;
        Supplier<Map<String, Object>> evidence = () -> evidence(links);
        if (picture.quorum().blindSpot() != null && links.joined() < 2) {
            findings.reportUnknown(
                    PARTITION,
                    null,
                    QuorumHistory.whyUnseen(view, picture.quorum().voters()),
                    evidence);
        } else if (!links.isKnown()) {
            findings.reportUnknown(PARTITION, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (lacking && settled.leaderIsConnecting(view, now)) {
            findings.reportUnknown(PARTITION, null, UnknownReason.MEMBER_HIDDEN, Map::of);
        } else if (lacking) {
            findings.reportTrue(PARTITION, null, now, evidence);
        } else if (unseen.exist()) {
            // A silent member may run and lack a link, or be the one that a peer lacks.
            findings.reportUnknown(PARTITION, null, unseen.reason(), evidence);
        } else if (picture.count(member -> links.awaitsScrape(member.member())) > 0) {
            findings.reportUnknown(PARTITION, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else {
            findings.reportFalse(PARTITION, null, evidence);
        }
    }

    private static Map<String, Object> evidence(LinkGraph links) {
        Partitions partitions = links.partitions();
        List<String> oneSided = links.oneSided().stream().map(Link::name).toList();
        return new Evidence()
                .with("fragments", partitions.isSplit() ? partitions.sizes().toString() : null)
                .with("fragment_members", partitions.members().isEmpty() ? null : partitions.members())
                .with("missing_edges", links.missing().stream().map(Link::name).toList())
                .with("one_sided_edges", oneSided.isEmpty() ? null : oneSided)
                .number("reachable", links.joined())
                .get();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        settled.read(view, member, reading.answeredAt());
        nextSettled = settled.nextSettled(view, reading.answeredAt());
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        settled.keepOnly(members);
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return Instants.earlierAfter(now, Instant.MAX, nextSettled);
    }
}
