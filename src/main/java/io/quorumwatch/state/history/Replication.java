package io.quorumwatch.state.history;

import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.LinkState;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Why entries do not reach one member, in systems whose followers can advance only with their leader. {@link Progress} decides whether the member is
 * late; this separates a stuck process from a cut or slow link. Not thread-safe.
 */
public final class Replication {

    /** The signal for the round-trip time of a member's second slowest link. */
    public static final String SECOND_SLOWEST_LINK = "second-slowest-link-seconds";

    /** A member that is merely slow does not stand still for this long. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(10);

    /** A link that has delivered nothing for this long is cut rather than slow. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

    private final Episodes leaderLosses = new Episodes();
    private final LeaderContact contact = new LeaderContact();
    private double index = Double.NaN;
    private double highestIndex;
    private Instant scrapedAt = Instant.MIN;
    private @Nullable Instant movedAt;
    private @Nullable Instant behindSince;
    private boolean everAdvanced;
    private boolean awaitsEntries;

    private @Nullable String leaderName;
    private double leaderIndex = Double.NaN;
    private Instant deliveredAt = Instant.MIN;
    private boolean deliveredSinceLoss;

    /** How often it received entries and then had no leader, since it was last up to date. */
    private int partialDeliveries;

    /** Records the member's successful scrape, which produced this state. */
    void accept(ClusterState state, ObservedMember member, boolean partitioned) {
        MemberReading reading = state.reading();
        double previous = index;
        boolean mesh = state.plan().catalogue().topology() == Topology.MESH;
        Signal signal = mesh ? Signal.MAJORITY_INDEX : Signal.COMMIT_INDEX;
        index = reading.signals().get(signal);
        scrapedAt = reading.answeredAt();
        ObservedMember leader = state.soleLeader(scrapedAt);
        if (reading.restarted() || index != previous) {
            // A new process may have to receive a snapshot before its index moves.
            everAdvanced = !reading.restarted() && (everAdvanced || index > previous);
            movedAt = scrapedAt;
            behindSince = null;
            awaitsEntries = false;
        } else {
            double target = leader == null || isCut(linksOf(state), member.name(), leader.name())
                    ? Double.NaN
                    : leader.signals().get(signal);
            awaitsEntries = Double.isNaN(target)
                    ? awaitsEntries || (partitioned && stuckSince() == null)
                    : awaitsEntries && index < target;
            boolean waits = highestLinkedIndex(state, member, signal) > index
                    || (member.equals(leader) && !mesh && holdsWrites(member));
            behindSince = Instants.since(behindSince, waits, scrapedAt);
        }
        if (leader != null) {
            follow(leader, signal, reading, index > previous);
        }
        if (index > highestIndex || (!Double.isNaN(index) && leader != null && leaderIndex < highestIndex)) {
            highestIndex = index;
        }
        if (!mesh) {
            contact.accept(state, member, leader);
        }
    }

    /** Whether writes time out on a leader that keeps its followers. */
    private static boolean holdsWrites(ObservedMember leader) {
        return leader.signals().get(Signal.BONDS) > 0
                && leader.outageChecks().stream()
                        .anyMatch(check -> check.kind() == Kind.WRITE && CheckFailure.timedOut(check));
    }

    private static boolean isCut(LinkGraph links, String member, String leader) {
        return !leader.equals(member)
                && (links.reported(member, leader) == LinkState.DOWN
                        || links.reported(leader, member) == LinkState.DOWN);
    }

    private static LinkGraph linksOf(ClusterState state) {
        return state.picture(state.reading().answeredAt()).links();
    }

    /** NaN unless all links to responding peers are up both ways: where one is down, the others may be failing too. */
    private static double highestLinkedIndex(ClusterState state, ObservedMember member, Signal signal) {
        LinkGraph links = linksOf(state);
        double highest = Double.NEGATIVE_INFINITY;
        for (ObservedMember peer : state.members()) {
            if (peer.up()
                    && !peer.name().equals(member.name())
                    && state.membership().group().contains(peer.name())) {
                boolean linked = links.reported(member.name(), peer.name()) == LinkState.UP
                        && links.reported(peer.name(), member.name()) == LinkState.UP;
                highest = Math.max(highest, linked ? peer.signals().get(signal) : Double.NaN);
            }
        }
        return highest;
    }

    private void follow(ObservedMember leader, Signal signal, MemberReading reading, boolean advanced) {
        double target = leaderIndex;
        leaderIndex = leader.signals().get(signal);
        if (reading.restarted() || Double.isNaN(index) || !leader.name().equals(leaderName)) {
            leaderName = leader.name();
            leaderLosses.clear();
            partialDeliveries = 0;
            return;
        }
        if (index >= target) {
            partialDeliveries = 0;
            deliveredSinceLoss = false;
        } else if (advanced) {
            deliveredAt = scrapedAt;
            deliveredSinceLoss = true;
        }
        if (reading.signals().isFalse(Signal.HEARS_LEADER)) {
            leaderLosses.begin(scrapedAt);
            leaderLosses.blameNetwork();
            partialDeliveries += deliveredSinceLoss ? 1 : 0;
            deliveredSinceLoss = false;
        } else {
            leaderLosses.end(scrapedAt);
        }
    }

    /**
     * The highest index that it has reported, or 0. Its files may still reach that after a restart, although it reports less. A leader that is
     * behind that index resets it.
     */
    public double highestIndex() {
        return highestIndex;
    }

    /** When it lost a leader that stayed in office. Its election timer ran out, so it was running and the leader's messages were late. */
    public Episodes leaderLosses() {
        return leaderLosses;
    }

    /** Stays empty in a mesh, whose members report their links. */
    public LeaderContact contact() {
        return contact;
    }

    /** Whether a network fault cut the member off from the leader, and it has neither received entries nor proved to be current since. */
    public boolean awaitsEntries() {
        return awaitsEntries;
    }

    /** Since when its index has stood still while a linked peer is ahead or writes wait; null if it moves, or it is too early to say. */
    public @Nullable Instant stuckSince() {
        boolean stuck = everAdvanced
                && !awaitsEntries
                && behindSince != null
                && !scrapedAt.isBefore(behindSince.plus(STUCK_AFTER));
        return stuck ? movedAt : null;
    }

    boolean fallsBehind(Instant now) {
        return (partialDeliveries > 1 || contact.isLate()) && now.isBefore(deliveredAt.plus(MAX_SILENCE));
    }
}
