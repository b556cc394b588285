package io.quorumwatch.desk.evidence;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a member's peers show of their bonds to it. Links by peer are exact; of a mere count only so much is taken as it proves, since
 * peers that have lost somebody else lack a bond, too.
 */
public final class Bonds {

    /** Bonds are given up after 3.9 to 5.5 s of silence (facts/mosaik.md 5.1); the peers say so within the next looks. */
    private static final Duration PEERS_NOTICE = Duration.ofSeconds(30);

    /**
     * Bonds that are still there after this time and two looks are kept: who falls silent is given up by mosaik after 5.5 s at the
     * latest (facts/mosaik.md 5.1), and by etcd up to 3.4 after reading nothing for 5 s (rafthttp's {@code ConnReadTimeout}). Later ones
     * do not give anybody up, so that we do it by what comes from whom, after two election timeouts.
     */
    private static final Duration GIVEN_UP = Duration.ofSeconds(6);

    private Bonds() {}

    /** Its peers dropped it, by their logs or by their pages. */
    public static Fact lostTo(CaseFile file, MemberCase member) {
        Instant silent = saidLostAt(member);
        Supplier<String> unknown = () -> "whether peers have lost their " + file.term("links") + " to " + member.name();
        if (silent != null) {
            return new Fact(
                    Truth.TRUE,
                    () -> "its peers dropped their " + file.term("links") + " to " + member.name() + " at "
                            + time(silent));
        }
        if (!member.inCommittee() || !member.everStarted()) {
            // Who never was there cannot have been lost.
            return new Fact(Truth.UNKNOWN, unknown);
        }
        Count count = Count.of(file, member);
        return Fact.of(
                count.allLost() ? Truth.TRUE : count.kept > 0 ? Truth.FALSE : Truth.UNKNOWN,
                () -> "every responding peer has lost its " + file.term("link") + " to " + member.name(),
                () -> count.kept + " of " + count.answering + " peers of " + member.name() + " have kept their "
                        + file.term("link") + " to it",
                unknown);
    }

    /** When a peer's log said, about when the member began to fail, that it gave up its bond; null when none did. */
    private static @Nullable Instant saidLostAt(MemberCase member) {
        Instant silent = member.events().last(EventKind.BOND_SILENT);
        Instant since = member.failingSince();
        return silent != null
                        && since != null
                        && Duration.between(silent, since).abs().compareTo(PEERS_NOTICE) < 0
                ? silent
                : null;
    }

    /** Takes in what the peers of a member show while it does not answer. */
    static void compare(CaseFile file, MemberCase member, Instant at) {
        if (member.outage().failsSoSince() == null) {
            return;
        }
        Count count = Count.of(file, member);
        if (count.allKept()) {
            member.outage().isBonded(at);
        } else {
            member.outage().isLacked();
        }
        if (count.allLost()) {
            member.outage().isLost();
            Removal.compare(file, member);
        }
    }

    /** Whether all its peers that answer have kept their bonds to it all the time since it began to fail as it does, and long enough. */
    public static boolean keptTo(CaseFile file, MemberCase member, Instant now) {
        return isKeptSince(file, member) && noticed(file, member, now);
    }

    /** Whether all its peers that answer have had bonds to it again for long enough, though it does not answer: it runs elsewhere. */
    public static boolean backTo(MemberCase member) {
        return member.outage().bondedAgainFor(GIVEN_UP);
    }

    /** Whether they have kept them so far, which they would have in any case: it is too early to tell by that how the member is. */
    public static boolean keptSoFar(CaseFile file, MemberCase member, Instant now) {
        return isKeptSince(file, member) && !noticed(file, member, now);
    }

    private static boolean noticed(CaseFile file, MemberCase member, Instant now) {
        Instant since = member.outage().failsSoSince();
        Duration elections = file.plan().terms().electionTimeout().multipliedBy(2);
        Duration givenUp = elections.compareTo(GIVEN_UP) > 0 ? elections : GIVEN_UP;
        Duration enough = givenUp.plus(file.plan().terms().pollEvery().multipliedBy(2));
        return since != null && Duration.between(since, now).compareTo(enough) >= 0;
    }

    private static boolean isKeptSince(CaseFile file, MemberCase member) {
        return member.outage().failsSoSince() != null
                && member.inCommittee()
                && !member.outage().wasLacked()
                && saidLostAt(member) == null
                && areAllKept(file, member);
    }

    /** What that leaves open. */
    public static Fact peersWillTell(CaseFile file, MemberCase member) {
        return new Fact(
                Truth.UNKNOWN,
                () -> "whether peers of " + member.name() + " will drop their " + file.term("links")
                        + " to it: the peer timeout has not passed yet");
    }

    private static boolean areAllKept(CaseFile file, MemberCase member) {
        return Count.of(file, member).allKept();
    }

    /** Whether its peers show it among them at present: unknown where they disagree. */
    public static Truth shownTo(CaseFile file, MemberCase member) {
        if (!member.inCommittee()) {
            return Truth.FALSE;
        }
        Count count = Count.of(file, member);
        return count.kept == 0 ? Truth.FALSE : count.lost == 0 ? Truth.TRUE : Truth.UNKNOWN;
    }

    /**
     * The peers of a member.
     *
     * @param answering those whose pages tell of bonds
     * @param lost those that surely have no bond to it
     * @param kept those that surely have one
     */
    private record Count(int answering, int lost, int kept) {

        boolean allLost() {
            return lost > 0 && lost == answering;
        }

        boolean allKept() {
            return kept > 0 && kept == answering;
        }

        static Count of(CaseFile file, MemberCase member) {
            int others = file.size() - 1;
            int away = (int) file.committee().stream()
                    .filter(each -> each != member && !each.answers())
                    .count();
            int answering = 0;
            int lost = 0;
            int kept = 0;
            for (MemberCase peer : file.committee()) {
                double bonds = peer.signal(Signal.BONDS);
                Boolean link = peer.linkedTo(member);
                if (peer == member || (Double.isNaN(bonds) && link == null)) {
                    continue;
                }
                answering++;
                boolean surelyLost = link == null ? bonds < others - away : !link;
                boolean surelyKept = link == null ? bonds >= others : link;
                lost += surelyLost ? 1 : 0;
                kept += surelyKept ? 1 : 0;
            }
            return new Count(answering, lost, kept);
        }
    }
}
