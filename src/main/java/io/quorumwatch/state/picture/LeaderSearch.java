package io.quorumwatch.state.picture;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Leadership.Kind;
import io.quorumwatch.state.picture.Leadership.Sign;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link Leadership}. A timeout proves nothing about a member, a voter that is not configured is never asked, and a log that
 * stands still may only be idle. So there is no leader only if no such member can lead.
 */
record LeaderSearch(
        ClusterState state, Presences presences, LinkGraph links, Quorum quorum, LeaderSigns signs, Instant now) {

    Leadership derive(Restored restored, @Nullable Leadership before) {
        List<String> leaders = state.leaders(now);
        Set<Sign> evidence = evidence(leaders);
        boolean shows = evidence.contains(Sign.HEARD) || evidence.contains(Sign.ADVANCES);
        boolean started = restored.served() || state.hasServed();
        UnknownReason doubt = null;
        Kind kind;
        Instant since = null;
        if (!leaders.isEmpty()) {
            kind = leaders.size() == 1 ? Kind.ONE : Kind.SEVERAL;
            since = ledSince(leaders);
        } else if ((shows && quorum.blindSpot() == null) || followsUnwatched()) {
            kind = Kind.HIDDEN;
        } else if (evidence.contains(Sign.LOCK_FREE)) {
            kind = Kind.NONE;
        } else {
            doubt = doubt(shows, evidence.contains(Sign.RULED_OUT), started);
            kind = doubt == null ? Kind.NONE : Kind.UNKNOWN;
        }
        if (since == null && before != null) {
            since = before.kind() == kind && before.since() != null ? before.since() : start(kind, started);
        }
        ObservedMember sole = state.soleLeader(now);
        String last = sole != null && !state.isReplacedLeader(sole.name())
                ? sole.name()
                : before == null ? null : before.last();
        return new Leadership(kind, leaders, last, since, evidence, doubt, signs.vacancy());
    }

    /** Once a cluster has served, all time without a sign of a leader counts, even while members are starting or do not respond. */
    private Instant start(Kind kind, boolean started) {
        Instant absent = kind == Kind.NONE && started && unwatched() == 0 ? signs.absentSince() : null;
        return absent == null ? now : Instants.earlier(absent, now);
    }

    /** Several members have led since the second of them began. */
    private Instant ledSince(List<String> leaders) {
        return leaders.stream()
                .map(name -> Objects.requireNonNull(state.member(name)).leadsSince())
                .sorted()
                .toList()
                .get(leaders.size() == 1 ? 0 : 1);
    }

    private Set<Sign> evidence(List<String> leaders) {
        Set<Sign> evidence = EnumSet.noneOf(Sign.class);
        if (!leaders.isEmpty()) {
            evidence.add(Sign.CLAIMED);
        }
        if (anyJoined(member -> member.claim().hearsLeader())) {
            evidence.add(Sign.HEARD);
        }
        if (signs.advances(now)) {
            evidence.add(Sign.ADVANCES);
        }
        if (quorum.commits()) {
            evidence.add(Sign.COMMITS);
        }
        Predicate<Presence> leaderless =
                voter -> voter.isJoined() && voter.claim().lacksLeader();
        if (quorum.voters().count(leaderless) > 0 && !quorum.voters().haveMajorityWithout(leaderless)) {
            evidence.add(Sign.RULED_OUT);
        }
        if (leaders.isEmpty() && !evidence.contains(Sign.HEARD) && !signs.advances(now) && isLockFree()) {
            evidence.add(Sign.LOCK_FREE);
        }
        return evidence;
    }

    /** A database can outlive the process that holds its lock, so a member that still passes a client check may lead. */
    private boolean isLockFree() {
        String witness = signs.lockWitness();
        return witness != null
                && presences.of(witness).responds()
                && presences.group().stream().noneMatch(member -> member.kind() == Presence.Kind.HIDDEN);
    }

    /** Whether a member that is linked to a majority follows a leader that is not configured. */
    private boolean followsUnwatched() {
        return unwatched() > 0
                && !presences.anySilent()
                && anyJoined(member -> member.claim().hearsLeader()
                        && links.reportOf(member.member()).count() + 1
                                >= quorum.voters().majority());
    }

    private @Nullable UnknownReason doubt(boolean shows, boolean ruledOut, boolean started) {
        if (presences.own() != null) {
            return UnknownReason.MAJORITY_UNSEEN;
        }
        UnknownReason blind = quorum.blindSpot();
        if (started && blind == UnknownReason.BOOTING) {
            blind = shows ? UnknownReason.MAJORITY_UNSEEN : null;
        }
        if (blind != null && (shows || !ruledOut)) {
            return blind;
        }
        if (anyJoined(member -> !member.claim().reportsRole())) {
            return UnknownReason.LEADER_UNKNOWN;
        }
        if (!unseenMayLead()) {
            return null;
        }
        if (!started || unwatched() > 0) {
            return UnknownReason.MEMBER_HIDDEN;
        }
        ObservedMember last = state.lastLeader();
        return last == null || presences.of(last.name()).isSilent() ? UnknownReason.LEADER_UNKNOWN : null;
    }

    /** Whether some member is unseen, and the voters that may follow it could form a majority. */
    private boolean unseenMayLead() {
        return (presences.anySilent() || unwatched() > 0)
                && quorum.voters()
                        .haveMajorityWithout(voter -> voter.isJoined()
                                && (voter.claim().lacksLeader() || links.reachesOnlyJoined(voter.member())));
    }

    private boolean anyJoined(Predicate<Presence> filter) {
        return presences.group().stream().anyMatch(member -> member.isJoined() && filter.test(member));
    }

    private int unwatched() {
        return Math.max(0, state.membership().size() - presences.group().size());
    }
}
