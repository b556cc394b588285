package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Catalogue;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** For a profile without a client check, whose members report their own role and peers. A role alone may be long out of date. */
public final class ReportedPeers {

    /** The signal that counts the peers which a member has heard from lately. */
    public static final String SIGNAL = "connected-peers";

    /** The signal that counts the other voters among a leader's peers. Without a list of voters, every peer counts. */
    public static final String HEARD_VOTERS = "heard-voters";

    /** The signal for the size that the group has at least, by the replies of the only configured member. */
    public static final String LEAST_SIZE = "least-size";

    /** The signal that counts the peers which any leader has reported, and which are not configured. */
    public static final String UNKNOWN_PEERS = "unknown-peers";

    private ReportedPeers() {}

    public static boolean areRequired(Catalogue catalogue) {
        return catalogue.has("reports-peers");
    }

    /** Whether a member's reply has an error. That explains whatever else the reply lacks, such as a leader or an index. */
    static boolean hasError(Catalogue catalogue, Signals reply) {
        return areRequired(catalogue) && reply.isTrue(Signal.UNREADY);
    }

    /** Whether the member has failed, is starting or stopping, or is not in the group. Its lag and missing links are then no further fault. */
    public static boolean isOutOfService(ClusterState cluster, String name) {
        ObservedMember member = cluster.member(name);
        return member != null
                && (hasError(cluster.plan().catalogue(), member.signals())
                        || SelfReport.transition(member) != null
                        || isUnlisted(cluster, member));
    }

    /** Whether the leader's voters omit a member that is no learner. A list without any known id proves nothing. */
    public static boolean isUnlisted(ClusterState cluster, ObservedMember member) {
        Membership membership = cluster.membership();
        return areRequired(cluster.plan().catalogue())
                && membership.listed()
                && !membership.voters().isEmpty()
                && membership.group().contains(member.name())
                && !membership.voters().contains(member.name())
                && member.identity() != null
                && member.signals().isFalse(Signal.LEARNER);
    }

    /** Whether the member reports that it leads without hearing a majority, or that it hears no leader. */
    public static boolean isCutOff(ClusterState cluster, String name) {
        Signals signals = Objects.requireNonNull(cluster.member(name)).signals();
        return signals.isTrue(Signal.LEADS)
                ? signals.get(HEARD_VOTERS) + 1 < cluster.membership().majority()
                : signals.isFalse(Signal.HEARS_LEADER) || signals.get(SIGNAL) == 0;
    }

    /** How many peers may have a vote that is not counted. None do once the voters are known. */
    public static int unknownPeers(ClusterState cluster) {
        if (cluster.membership().listed() || cluster.plan().saysCommitteeSize()) {
            return 0;
        }
        return highest(cluster.members(), UNKNOWN_PEERS);
    }

    /** The highest value in the members' last replies; 0 if none has the signal. */
    static int highest(List<ObservedMember> members, String signal) {
        return members.stream()
                .filter(member -> member.signals().has(signal))
                .mapToInt(member -> (int) member.signals().get(signal))
                .max()
                .orElse(0);
    }

    /** Whether two replies of a member agree on its peers. */
    static boolean areUnchanged(Signals before, Signals after) {
        return Double.compare(before.get(SIGNAL), after.get(SIGNAL)) == 0
                && Double.compare(before.get(HEARD_VOTERS), after.get(HEARD_VOTERS)) == 0
                && Double.compare(before.get(LEAST_SIZE), after.get(LEAST_SIZE)) == 0;
    }

    /** Whether nothing but progress can show that this member is in contact with its group. */
    static boolean lacksContact(ClusterState cluster, ObservedMember member, Instant now) {
        return areRequired(cluster.plan().catalogue())
                && (cluster.membership().votes() > 1 || cluster.picture(now).ownMember() != null)
                && !(member.signals().get(SIGNAL) > 0);
    }

    /** Whether a member that may lead says too little to show that the cluster serves, or that it does not. */
    static boolean leaveServiceOpen(ClusterState cluster, Instant now) {
        return areRequired(cluster.plan().catalogue())
                && cluster.members().stream()
                        .filter(member -> member.reachable(now))
                        .map(ObservedMember::signals)
                        .anyMatch(signals -> !signals.has(Signal.LEADS)
                                || (signals.isTrue(Signal.HEARS_LEADER) && !signals.has(SIGNAL)));
    }
}
