package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.BOND_FLAPPING;
import static io.quorumwatch.catalogue.Condition.BOND_MISSING;
import static io.quorumwatch.catalogue.Condition.PARTITION;
import static io.quorumwatch.catalogue.Condition.QUORUM_LOST;
import static io.quorumwatch.catalogue.Condition.QUORUM_MARGIN;
import static io.quorumwatch.catalogue.Condition.VOTER_UNWATCHED;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.MemberView.Sight;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.state.Membership;
import io.quorumwatch.time.Instants;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Missing bonds, partitions, flapping, and what is left of the majority. */
public final class BondRules implements Rules {

    private static final String ASTRAY = "not_joined_members";

    private final SettledBonds settled = new SettledBonds();
    private final BondLosses losses = new BondLosses();
    private final PageTimes times = new PageTimes();
    private final Set<String> astrayBefore = new HashSet<>();
    private Instant nextSettled = Instant.MAX;

    /** How many more may fail as it was found last, and how often that has changed. */
    private int toleranceFound = -1;

    private long figuresMoved;
    private boolean everListed;

    @Override
    public void change(WatchPlan changed, Set<String> members) {

        losses.keepOnly(members);
        settled.keepOnly(members);
        times.keepOnly(members);
        astrayBefore.retainAll(members);
    }

    @Override
    public void resume(Verdict before, Instant now) {
        astrayBefore.addAll(before.texts(ASTRAY));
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
            astrayBefore.remove(member.name());
        }
        losses.read(view, member, reading);
        settled.read(view, member, now);
        times.read(view, member, reading, now);
        nextSettled = settled.nextSettled(view, now);
    }

    /** Connectivity depends on links, which do not change in a steady cluster. */
    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        BondShape shape = new BondShape(view, times, astrayBefore, now);
        HiddenMembers hidden = new HiddenMembers(view, now, shape);
        for (MemberView member : view.committee()) {
            assessMember(now, view.plan(), member, shape, hidden, findings);
        }
        assessPartition(now, view, shape, hidden, findings);
        assessQuorum(now, view, shape.ofVoters(), findings);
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

    private void assessMember(
            Instant now, WatchPlan plan, MemberView member, BondShape shape, HiddenMembers hidden, Findings findings) {
        double missing = shape.bonds().missing(member);
        double lost = losses.count(member, now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("bonds", member.signals().get(Signal.BONDS))
                .number("expected", Math.max(0, shape.joined().size() - 1))
                .number("missing", missing)
                .get();
        Supplier<Map<String, Object>> flapping = () -> new Evidence()
                .number("losses_in_10_minutes", lost)
                .number("limit", plan.limit(Limit.BOND_LOSSES))
                .times(losses.times(member, now))
                .with(Figures.STANDS_UNTIL, losses.countedUntil(member, now))
                .get();
        if (!member.joined(now)) {
            UnknownReason why = notJoined(now, member);
            UnknownReason itsBonds = why == UnknownReason.MEMBER_UNSEEN ? hidden.whyAbout(member) : why;
            findings.reportUnknown(BOND_MISSING, member.name(), itsBonds, evidence);
            findings.reportUnknown(BOND_FLAPPING, member.name(), why, flapping);
            return;
        }
        if (Double.isNaN(missing)) {
            findings.reportUnknown(BOND_MISSING, member.name(), UnknownReason.NO_SIGNAL, evidence);
        } else if (missing > 0) {
            findings.reportTrue(BOND_MISSING, member.name(), now, evidence);
        } else if (shape.bonds().cannotTellYet(member)) {
            findings.reportUnknown(BOND_MISSING, member.name(), UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (shape.mayLackByCount(member) || hidden.lackedBy(member) || hidden.someNotLookedAt()) {
            findings.reportUnknown(BOND_MISSING, member.name(), hidden.whyOf(member), evidence);
        } else {
            findings.reportFalse(BOND_MISSING, member.name(), evidence);
        }
        if (lost > plan.limit(Limit.BOND_LOSSES)) {
            findings.reportTrue(BOND_FLAPPING, member.name(), now, flapping);
        } else {
            findings.reportFalse(BOND_FLAPPING, member.name(), flapping);
        }
    }

    private static UnknownReason notJoined(Instant now, MemberView member) {
        if (!member.looked()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return member.sight(now) == Sight.SEEN ? UnknownReason.BOOTING : UnknownReason.MEMBER_UNSEEN;
    }

    private void assessPartition(
            Instant now, ClusterView view, BondShape shape, HiddenMembers hidden, Findings findings) {
        long lacking = shape.joined().stream()
                .filter(member -> settled.settled(member, now)
                        && shape.bonds().missing(member, peer -> !settled.stillBonds(peer, now)) > 0)
                .count();
        Supplier<Map<String, Object>> evidence = () -> {
            List<Integer> fragments = shape.fragments();
            List<List<String>> members = fragments.size() > 1 ? shape.membersOf(fragments) : List.of();
            List<String> oneSided = shape.bonds().oneSidedEdges();
            return new Evidence()
                    .with("fragments", fragments.size() > 1 ? fragments.toString() : null)
                    .with("fragment_members", members.isEmpty() ? null : members)
                    .with("missing_edges", shape.bonds().missingEdges())
                    .with("one_sided_edges", oneSided.isEmpty() ? null : oneSided)
                    .number("reachable", shape.joined().size())
                    .get();
        };
        if (view.blind(now) != null && shape.joined().size() < 2) {
            findings.reportUnknown(PARTITION, null, committeeUnseen(view, shape), evidence);
        } else if (!shape.known()) {
            findings.reportUnknown(PARTITION, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (lacking > 0 && settled.leaderIsConnecting(view, now)) {
            findings.reportUnknown(PARTITION, null, UnknownReason.MEMBER_HIDDEN, Map::of);
        } else if (lacking > 0) {
            findings.reportTrue(PARTITION, null, now, evidence);
        } else if (!hidden.none()) {
            // Who is hidden may be there and lack an edge, or be the one that another lacks.
            findings.reportUnknown(PARTITION, null, hidden.why(), evidence);
        } else if (shape.bonds().someCannotTellYet()) {
            findings.reportUnknown(PARTITION, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else {
            findings.reportFalse(PARTITION, null, evidence);
        }
    }

    private static UnknownReason committeeUnseen(ClusterView view, BondShape shape) {
        if (!view.allLooked()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return shape.booting() + shape.astray().size() > shape.unseen()
                ? UnknownReason.BOOTING
                : UnknownReason.MAJORITY_UNSEEN;
    }

    private void assessQuorum(Instant now, ClusterView view, BondShape shape, Findings findings) {
        int size = shape.size();
        int majority = view.state().topology().quorumOf(size);
        int largest = shape.largestFragment();
        int healthy = shape.joined().size()
                + shape.unseen()
                - view.count(member -> member.joined(now)
                        && !member.learns()
                        && member.signals().isTrue(Signal.DEGRADED));
        int spare = Math.max(0, Math.min(largest, healthy) - majority);
        Eligibility eligibility = Eligibility.of(shape);
        int tolerance = Math.min(spare, eligibility.tolerance());
        Signal limit = tolerance < spare ? eligibility.limit() : null;
        boolean noMargin = tolerance == 0 && size > majority && (limit == null || !eligibility.inherent());
        figuresMoved += tolerance == toleranceFound ? 0 : 1;
        toleranceFound = tolerance;
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("largest_fragment", largest)
                .number("majority", majority)
                .number(Figures.COMMITTEE_SIZE, size)
                .number(Figures.FAILURE_TOLERANCE, tolerance)
                .with("limited_by", limit == null ? null : limit.word())
                .number("gone", shape.gone())
                .number("unseen", shape.unseen())
                .number(
                        "not_joined",
                        shape.astray().isEmpty() ? Double.NaN : shape.astray().size())
                .with(ASTRAY, shape.astray().isEmpty() ? null : List.copyOf(shape.astray()))
                .get();
        boolean tooManyGone = shape.left() < majority;
        // Members known only from metrics may be learners; a leader that stays in office shows that they are not
        // needed.
        boolean acts = view.majorityActs(now)
                || (view.state().membership().unconfirmed() > 0 && view.singleLeader(now) != null);
        if (!acts && !tooManyGone && largest < majority && majorityMayBeElsewhere(now, view, shape, majority)) {
            UnknownReason why = committeeUnseen(view, shape);
            findings.reportUnknown(QUORUM_LOST, null, why, evidence);
            findings.reportUnknown(QUORUM_MARGIN, null, why, evidence);
            return;
        }
        if (tooManyGone || largest < majority) {
            // Where a majority goes on acting, some of those that are configured have no vote any more.
            findings.reportSeen(!acts, QUORUM_LOST, null, now, evidence);
            findings.reportSeen(acts, QUORUM_MARGIN, null, now, evidence);
            return;
        }
        findings.reportFalse(QUORUM_LOST, null, evidence);
        // A committee that has no margin when it is whole would warn for ever.
        if (noMargin && !view.allLooked()) {
            findings.reportUnknown(QUORUM_MARGIN, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else if (noMargin) {
            findings.reportTrue(QUORUM_MARGIN, null, now, evidence);
        } else {
            findings.reportFalse(QUORUM_MARGIN, null, evidence);
        }
    }

    /**
     * Whether members of which we know too little may make a majority. When those that answer have lost all others as we have, they do not
     * count: a partition may have cut off us and our peers together, but the watcher is not blind then, and nobody would be called.
     */
    private static boolean majorityMayBeElsewhere(Instant now, ClusterView view, BondShape shape, int majority) {
        boolean lost = shape.joined().size() + shape.booting() < majority
                && view.hidden(now) == UnknownReason.MEMBER_UNSEEN
                && view.peersLostTheUnseen(now);
        return !lost && (shape.unseen() >= majority || shape.booting() > 0);
    }

    /** Metrics and the advice on restarts show how many more may fail. */
    @Override
    public long figuresMoved() {
        return figuresMoved;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant leaving = losses.nextLeaving(now);
        return Instants.earlierAfter(now, leaving, nextSettled);
    }
}
