package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.state.history.ClusterHistory;
import io.quorumwatch.state.history.MemberHistory;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether a link that is missing is the only one that was, by what the judge of the bonds says and by the pages, which are newer. When a
 * network heals, or a member comes back, bonds are made one after the other, and the last of them looks like one link that is cut; when
 * a member is cut off, they are given up one after the other, and the first of them looks so, too. Pure.
 *
 * @hidden
 */
public final class MissingEdges {

    /** Members bond again within 67.5 s (facts/mosaik.md 3.4): who is alone in missing for longer is no remainder. */
    public static final Duration BONDS_AGAIN = MemberHistory.RECONNECT_TIME;

    /** What is said once may be of two pages of different times; a judge says it again in 5 s if it is so. */
    private static final Duration A_HEARTBEAT = Duration.ofSeconds(4);

    private final Set<String> missing = new HashSet<>();
    /** Links that fall silent together time out one after the other, within this time. */
    private Duration peerTimeout = LinkGraph.USUAL_PEER_TIMEOUT;

    private @Nullable LinkGraph graph;

    /** The members that lack a link in that graph. */
    private Set<String> lacking = Set.of();

    private Set<String> ends = Set.of();
    private @Nullable Instant lackedAt;
    private Duration lackedFor = Duration.ZERO;
    private boolean back;
    private @Nullable Instant othersSince;
    private @Nullable Instant othersMissingAt;

    /** Since when exactly these have been missing, while the rest connects everybody; null when none is, or the committee is in parts. */
    private @Nullable Instant theseSince;

    private @Nullable Instant moreMissingAt;

    /** Takes in what the judge says, and the shape of the bonds by it. */
    public void hear(Verdict partition, CommitteeShape shape) {
        if (partition.state() == VerdictState.OK) {
            missing.clear();
            othersSince = null;
            othersMissingAt = null;
            theseSince = null;
            moreMissingAt = null;
            return;
        }
        if (StandingVerdicts.stands(partition)) {
            boolean others = shape.missesMoreThanOneLink();
            othersSince = others ? (othersSince == null ? partition.at() : othersSince) : null;
            boolean twice = othersSince != null && !partition.at().isBefore(othersSince.plus(A_HEARTBEAT));
            othersMissingAt = twice ? partition.at() : othersMissingAt;
            notice(shape, partition.at());
            missing.clear();
            missing.addAll(shape.missingEdges());
        }
    }

    private void notice(CommitteeShape shape, Instant at) {
        if (shape.isSplit()) {
            theseSince = null;
            moreMissingAt = at;
        } else if (theseSince == null || !missing.equals(Set.copyOf(shape.missingEdges()))) {
            theseSince = at;
            moreMissingAt = shape.missingEdges().containsAll(missing) ? moreMissingAt : at;
        }
    }

    /**
     * Whether several links are missing, each by itself: no others have followed in the time that bonds take to be given up, and they are
     * not what is left of more that was missing.
     */
    public boolean areSeveralByThemselves(Duration pollEvery, Instant now) {
        return missing.size() > 1
                && theseSince != null
                && !now.isBefore(theseSince.plus(followWithin(pollEvery)))
                && (moreMissingAt == null || !now.isBefore(moreMissingAt.plus(BONDS_AGAIN)));
    }

    private Duration followWithin(Duration pollEvery) {
        return peerTimeout.plus(pollEvery.multipliedBy(2));
    }

    /** Takes in what the pages show at present. */
    public void look(List<MemberCase> committee, Instant at) {
        if (committee.isEmpty()) {
            return;
        }
        ClusterHistory cluster = committee.get(0).cluster();
        LinkGraph links = cluster.picture().links();
        if (!links.equals(graph)) {
            graph = links;
            lacking = links.lacking();
            peerTimeout = LinkGraph.peerTimeout(cluster.plan());
        }
        if (areSeveralOnPages()) {
            isNotAlone();
        } else if (!lacking.isEmpty()) {
            isAlone(at);
        } else if (lackedAt != null && sees(committee, ends)) {
            // A link that comes and goes is counted on; one that has been back for long is forgotten.
            back = true;
            if (!at.isBefore(lackedAt.plus(BONDS_AGAIN))) {
                isNotAlone();
            }
        }
    }

    private void isNotAlone() {
        ends = Set.of();
        lackedAt = null;
        lackedFor = Duration.ZERO;
        back = false;
    }

    private void isAlone(Instant at) {
        // Its two ends give a link up one after the other.
        Set<String> both = new HashSet<>(ends);
        both.addAll(lacking);
        if (both.size() > 2) {
            isNotAlone();
            both = lacking;
        }
        if (lackedAt != null && !back) {
            lackedFor = lackedFor.plus(Duration.between(lackedAt, at));
        }
        ends = Set.copyOf(both);
        lackedAt = at;
        back = false;
    }

    /** While an end does not answer, its link is not seen, and not back. */
    private static boolean sees(List<MemberCase> committee, Set<String> names) {
        return committee.stream().allMatch(member -> member.answers() || !names.contains(member.name()));
    }

    /** Whether the pages show more than one link missing at present. */
    public boolean areSeveralOnPages() {
        return graph != null && !lacking.isEmpty() && graph.lacksSeveral();
    }

    /**
     * Whether by the pages this link has been missing, and no other, for so long that others that had fallen silent with it would be
     * missing, too; where it comes and goes, for so long in all.
     */
    public boolean wouldOthersHaveFollowed(String edge, Duration pollEvery) {
        Link link = Link.parse(edge);
        return lackedAt != null
                && link != null
                && link.ends().containsAll(ends)
                && lackedFor.compareTo(followWithin(pollEvery)) >= 0;
    }

    /** Whether the edge is missing without being what is left of a greater trouble. */
    public boolean isNoRemainder(String edge, Instant now) {
        return missing.contains(edge) && (othersMissingAt == null || !now.isBefore(othersMissingAt.plus(BONDS_AGAIN)));
    }
}
