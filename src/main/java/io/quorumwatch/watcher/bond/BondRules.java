package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.BOND_FLAPPING;
import static io.quorumwatch.catalogue.Condition.BOND_MISSING;
import static io.quorumwatch.catalogue.Condition.PARTITION;
import static io.quorumwatch.catalogue.Condition.VOTER_UNWATCHED;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.state.Link;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.Partitions;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.time.Instants;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Missing bonds, partitions, flapping, and what is left of the majority. */
public final class BondRules implements Rules {

    private final SettledBonds settled = new SettledBonds();
    private final BondLosses losses = new BondLosses();
    private final QuorumPart quorum = new QuorumPart();
    private Instant nextSettled = Instant.MAX;
    private boolean everListed;

    @Override
    public void change(WatchPlan changed, Set<String> members) {

        losses.keepOnly(members);
        settled.keepOnly(members);
        quorum.keepOnly(members);
    }

    @Override
    public void resume(Verdict before, Instant now) {
        quorum.resume(before);
        if (BOND_FLAPPING.isOf(before) && before.subject() != null) {
            losses.resume(before.subject(), before.timesUntil(now));
        }
    }

    @Override
    public Concern concern() {
        return Concern.BOND;
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        MemberView member = view.member(reading.member());
        if (member == null || !member.inCommittee()) {
            return;
        }
        Instant now = reading.answeredAt();
        if (member.joined(now)) {
            quorum.joined(member.name());
        }
        losses.read(view, member, reading);
        settled.read(view, member, now);

        nextSettled = settled.nextSettled(view, now);
    }

    /** Connectivity depends on links, which do not change in a steady cluster. */
    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}

    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        Picture picture = view.picture(now);
        UnseenLinks unseen = new UnseenLinks(picture, view.allLooked(), now);
        for (MemberView member : view.committee()) {
            assessMissing(now, picture.presence(member.name()), picture.links(), unseen, findings);
            assessFlapping(now, view.plan(), member, findings);
        }
        assessPartition(now, view, picture, unseen, findings);
        quorum.assess(now, view, findings);
        assessRoster(now, view.plan(), view.state().membership(), findings);
    }

    /** A {@code committee-size} above the configured members says that some voters are left out on purpose. */
    private void assessRoster(Instant now, WatchPlan plan, Membership membership, Findings findings) {
        everListed |= membership.listed();
        if (!everListed || plan.timing(VOTER_UNWATCHED) == null) {
            return;
        }
        int size = plan.terms().committeeSize();
        boolean intended = plan.saysCommitteeSize() && size > membership.group().size() && size >= membership.votes();
        List<String> voters = membership.unwatched().stream()
                .map(peer -> peer.name() + (peer.peerUrl() == null ? "" : " (peer URL " + peer.peerUrl() + ")"))
                .toList();
        findings.reportSeen(!voters.isEmpty() && !intended, VOTER_UNWATCHED, null, now, () -> Map.of("voters", voters));
    }

    private static void assessMissing(
            Instant now, Presence member, LinkGraph links, UnseenLinks unseen, Findings findings) {
        String name = member.member();
        double missing = links.lacks(name);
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

    private void assessFlapping(Instant now, WatchPlan plan, MemberView member, Findings findings) {
        double lost = losses.count(member, now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("losses_in_10_minutes", lost)
                .number("limit", plan.limit(Limit.BOND_LOSSES))
                .times(losses.times(member, now))
                .with(Figures.STANDS_UNTIL, losses.countedUntil(member, now))
                .get();
        if (member.joined(now)) {
            findings.reportSeen(lost > plan.limit(Limit.BOND_LOSSES), BOND_FLAPPING, member.name(), now, evidence);
        } else {
            UnknownReason reason = member.seen(now) ? UnknownReason.BOOTING : member.whyUnseen();
            findings.reportUnknown(BOND_FLAPPING, member.name(), reason, evidence);
        }
    }

    private void assessPartition(
            Instant now, ClusterView view, Picture picture, UnseenLinks unseen, Findings findings) {
        LinkGraph links = picture.links();
        boolean lacking = view.count(member -> settled.settled(member, now)
                        && links.lacks(member.name(), peer -> !settled.stillBonds(view, peer, now)) > 0)
                > 0;
        Supplier<Map<String, Object>> evidence = () -> partitionEvidence(links);
        if (picture.quorum().blindSpot() != null && links.joined() < 2) {
            findings.reportUnknown(
                    PARTITION, null, QuorumPart.whyUnseen(view, picture.quorum().voters()), evidence);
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

    private static Map<String, Object> partitionEvidence(LinkGraph links) {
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

    /** Metrics and the advice on restarts show how many more may fail. */
    @Override
    public long figuresMoved() {
        return quorum.toleranceChanges();
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant leaving = losses.nextLeaving(now);
        return Instants.earlierAfter(now, leaving, nextSettled);
    }
}
