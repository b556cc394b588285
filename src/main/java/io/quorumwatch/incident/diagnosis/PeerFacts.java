package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.picture.PeerLinks;
import io.quorumwatch.state.picture.Presence.Witness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** States what the picture and the logs of a member's peers show of it. */
public final class PeerFacts {

    /** A logged link timeout this close to the start of an outage belongs to it. */
    private static final Duration SAME_OUTAGE = Duration.ofSeconds(30);

    private PeerFacts() {}

    /** Whether its peers have dropped it, by their logs or their metrics. */
    public static Fact lostTo(CaseFile file, MemberCase member) {
        Instant dropped = loggedDrop(member);
        String links = file.term("links") + " to " + member.name();
        Supplier<String> unknown = () -> "whether peers have lost their " + links;
        if (dropped != null) {
            return Fact.observed(() -> "its peers dropped their " + links + " at " + Fact.time(dropped));
        }
        if (!member.inCommittee() || !member.everStarted()) {
            return Fact.unknown(unknown);
        }
        PeerLinks peers = peers(file, member);
        return Fact.of(
                Truth.seen(peers.allLost() || peers.kept() > 0, peers.allLost()),
                () -> "every responding peer has lost its " + file.term("link") + " to " + member.name(),
                () -> peers.kept() + " of " + peers.reporting() + " peers of " + member.name() + " have kept their "
                        + file.term("link") + " to it",
                unknown);
    }

    /** {@link #lostTo} as supporting evidence. Outside a mesh there is none, because links are derived from the agent's own scrapes. */
    static List<Fact> witnessedLoss(CaseFile file, MemberCase member) {
        return member.inCommittee() && file.plan().catalogue().topology() == Topology.MESH
                ? List.of(lostTo(file, member))
                : List.of();
    }

    /** Whether its peers have been linked to it throughout its outage. They also link to one that returns, before it is scraped. */
    static boolean keptTo(MemberCase member) {
        return member.presence().has(Witness.PEERS_LINKED) && neverMissed(member);
    }

    /** Whether they have been, but would have in any case because the peer timeout has not passed. */
    static boolean keptSoFar(MemberCase member) {
        return member.presence().has(Witness.PEERS_LINKED_SO_FAR) && neverMissed(member);
    }

    private static boolean neverMissed(MemberCase member) {
        return !member.history().outage().wasMissed() && loggedDrop(member) == null;
    }

    /** What {@link #keptSoFar} leaves open. */
    static Fact awaitsTimeout(CaseFile file, MemberCase member) {
        return Fact.unknown(() -> "whether peers of " + member.name() + " will drop their " + file.term("links")
                + " to it: the peer timeout has not passed yet");
    }

    /** Whether its peers are linked to it now; unknown if they disagree. */
    static Truth shownTo(CaseFile file, MemberCase member) {
        PeerLinks peers = peers(file, member);
        return !member.inCommittee() || peers.kept() == 0 ? Truth.FALSE : Truth.seen(peers.lost() == 0, true);
    }

    /** See {@link io.quorumwatch.state.history.ClusterHistory#isRemoved}. */
    public static Truth removed(CaseFile file, MemberCase member) {
        Boolean removed = file.history().isRemoved(member.history());
        return removed == null ? Truth.UNKNOWN : Truth.of(removed);
    }

    private static PeerLinks peers(CaseFile file, MemberCase member) {
        return file.picture().links().peersOf(member.name());
    }

    private static @Nullable Instant loggedDrop(MemberCase member) {
        Instant dropped = member.events().last(EventKind.BOND_SILENT);
        Instant since = member.failingSince();
        return dropped != null
                        && since != null
                        && Duration.between(dropped, since).abs().compareTo(SAME_OUTAGE) < 0
                ? dropped
                : null;
    }
}
