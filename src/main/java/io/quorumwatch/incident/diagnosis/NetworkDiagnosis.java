package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.CommitteeShape;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Whether the network between members is parted, as far as those that answer show it. */
final class NetworkDiagnosis {

    private NetworkDiagnosis() {}

    static Hypothesis partition(CaseFile file, Instant now) {
        CommitteeShape shape = file.shape();
        boolean linksOnly = LinkDiagnosis.areSeveral(file, now);
        boolean known = shape.known();
        String fragments = shape.fragments();
        List<String> edges = shape.missingEdges();
        // Counts can show that more links are missing before they show which.
        boolean grows = edges.size() == 1
                && file.missingEdges().areSeveralOnPages()
                && file.missingEdges().isNoRemainder(edges.get(0), now);
        boolean parted = file.stands(Condition.PARTITION) && shape.isSplit();
        boolean inPart =
                known && !linksOnly && file.stands(Condition.PARTITION) && !parted && (edges.size() > 1 || grows);
        // Where counts of bonds fit several shapes, what the sides do tells that there are two.
        boolean twoSides = inPart && file.stands(Condition.HISTORY_DIVERGING);
        // Derived links outlast a lost leader, so they cannot rule out a partition.
        boolean leaderless = !parted
                && file.plan().catalogue().topology() == Topology.LEADER
                && file.state().lacksLeader(now);
        Fact apart = Fact.of(
                (inPart && !twoSides) || leaderless ? Truth.UNKNOWN : Truth.seen(known, parted || twoSides),
                () -> fragments != null
                        ? "the " + file.term("cluster") + " is split into partitions: " + fragments
                        : "links are down, and members are committing independently",
                () -> "all reachable members are connected",
                () -> inPart
                        ? "whether a partition is forming: " + Fact.list(edges)
                                + (edges.size() > 1
                                        ? " are down, but other links still connect the members"
                                        : " is down, and the latest scrapes show more links down")
                        : "which members are connected");
        List<String> hidden = file.committee().stream()
                .filter(member -> !member.answers() && !member.gone() && mayConnect(file, shape, member))
                .map(MemberCase::name)
                .toList();
        Fact answering = Fact.of(
                hidden.isEmpty() ? Truth.TRUE : parted ? Truth.UNKNOWN : Truth.FALSE,
                () -> file.committee().stream().anyMatch(member -> !member.answers() && !member.gone())
                        ? "no unreachable member connects the partitions"
                        : file.gone() == 0
                                ? "all members respond to scrapes"
                                : "all running members respond to scrapes",
                () -> "not all members respond to scrapes",
                () -> "the partition of " + Fact.list(hidden) + " (not responding to scrapes)");
        List<String> leaders = file.leaders();
        Fact leads = Fact.of(
                leaders.size() != 1,
                () -> leaders.isEmpty()
                        ? "there is no " + file.term("leader")
                        : "several members claim to be " + file.term("leader") + ": " + Fact.list(leaders),
                () -> "there is one " + file.term("leader") + ": " + Fact.list(leaders));
        Fact loss = Fact.of(
                file.stands(Condition.HISTORY_DIVERGING),
                () -> "both sides are still committing",
                () -> "at most one side is committing");
        List<Fact> required = new ArrayList<>(known ? List.of(apart, answering) : List.of(apart, answering, leads));
        List<String> back = backAndNotBondedAgain(file, now);
        if (!back.isEmpty()) {
            required.add(Fact.unknown(() ->
                    "whether " + Fact.list(back) + " only needs time to reconnect: all other members are connected"));
        }
        // A member that does not respond may be on the same side.
        String cutOff =
                file.committee().stream().allMatch(member -> member.answers() || member.gone()) ? shape.cutOff() : null;
        List<Fact> supporting = new ArrayList<>(List.of(leads, loss));
        if (file.plan().catalogue().topology() != Topology.MESH) {
            // A derived link is also lost to a full disk, a rejected certificate or a crashing protocol.
            supporting.clear();
        } else if (file.commitsNeedMajority()) {
            // One leader and one committing side are what such a system shows in every partition.
            supporting.removeIf(fact -> !fact.isTrue());
            if (parted) {
                supporting.add(Fact.observed(() -> cutOff == null
                        ? "no " + file.term("link") + " crosses between the partitions"
                        : cutOff + " is cut off from all other members"));
            }
        }
        return new Hypothesis(
                Cause.NETWORK_PARTITION,
                null,
                required,
                supporting,
                List.of(startedSplit(file, now), passesOn(file, known)),
                () -> new Step(
                        Cause.NETWORK_PARTITION,
                        cutOff,
                        Map.of(
                                "sides",
                                sides(file, shape, inPart, twoSides),
                                "between",
                                between(file, shape.parts()),
                                "cut_off",
                                cutOff != null,
                                "majority",
                                shape.largestPart(file.state().membership().voters()) >= file.majority())),
                Hypothesis.Reach.NETWORK);
    }

    /** Whether members of two fragments may have a bond to this one, so that they are not parted at all. */
    private static boolean mayConnect(CaseFile file, CommitteeShape shape, MemberCase hidden) {
        List<List<String>> parts = shape.parts();
        return parts.isEmpty()
                || parts.stream()
                                .filter(part -> part.stream()
                                        .map(file::member)
                                        .anyMatch(member ->
                                                member == null || !Boolean.FALSE.equals(member.linkedTo(hidden))))
                                .count()
                        > 1;
    }

    /** Between whom to look. */
    private static String sides(CaseFile file, CommitteeShape shape, boolean inPart, boolean twoSides) {
        List<String> leaders = file.leaders();
        if (twoSides && leaders.size() > 1) {
            return "sides that " + Fact.list(leaders) + " lead";
        }
        if (inPart) {
            return "ends of " + Fact.list(shape.missingEdges());
        }
        return shape.fragments() == null ? "members" : "partitions " + shape.fragments();
    }

    /** Names the smaller side. Of two halves, either can be the one that is cut off, so it names both. */
    private static String between(CaseFile file, List<List<String>> parts) {
        if (parts.size() != 2) {
            return "all " + file.term("members");
        }
        List<String> smaller = Collections.min(parts, Comparator.comparingInt(List::size));
        if (2 * smaller.size() < file.committee().size()) {
            return Fact.list(smaller) + " and the other " + file.term("members");
        }
        String first = Fact.list(parts.get(0));
        String second = Fact.list(parts.get(1));
        return smaller.size() == 1
                ? first + " and " + second
                : "one half (" + first + ") and the other (" + second + ")";
    }

    /** The members that came back recently, if all other members are connected to each other. */
    private static List<String> backAndNotBondedAgain(CaseFile file, Instant now) {
        List<String> back = new ArrayList<>();
        List<MemberCase> others = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            if (member.history().isReconnecting(now)) {
                back.add(member.name());
            } else if (member.answers()) {
                others.add(member);
            }
        }
        boolean restarted = file.committee().stream()
                .filter(member -> back.contains(member.name()))
                .allMatch(member -> member.starts().after(now.minus(MissingEdges.BONDS_AGAIN)) > 0);
        boolean whole = (restarted || others.size() > back.size())
                && others.stream().allMatch(other -> other.links().count() >= others.size() - 1);
        return whole ? back : List.of();
    }

    /** Where no bond can be seen, and a member is stuck on its way to or from the lead, nobody leads for that. */
    private static Fact passesOn(CaseFile file, boolean bondsKnown) {
        return Fact.of(
                !bondsKnown && file.stands(Condition.LEAD_CHANGE_STUCK),
                () -> "a member is stuck in a leadership change",
                () -> "no member is stuck in a leadership change");
    }

    static Fact startedSplit(CaseFile file, Instant now) {
        return Fact.of(
                file.beginning().stillApart(now),
                () -> "the members have not all connected since they started",
                () -> "the members were connected earlier");
    }
}
