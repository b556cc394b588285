package io.quorumwatch.recovery;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.recovery.LastKnownMembers.Role;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last known members, each with what it shows now and what the operator declared.
 *
 * @param majority how many voters the cluster needs; 0 if it needs none
 * @param unnamedVoters how many voters are not among the members
 * @param lastLeader null if the agent has never seen one
 */
record Survey(
        List<Member> members,
        int majority,
        int unnamedVoters,
        @Nullable String lastLeader) {

    private static final Set<RequestFailure.Kind> RESPONSES =
            Set.of(RequestFailure.Kind.STATUS, RequestFailure.Kind.TLS, RequestFailure.Kind.BAD_RESPONSE);

    /** What a member shows. */
    enum Sight {
        /** It responds with the cluster's data. */
        DATA,
        /** It responds without. */
        EMPTY,
        /** It responds, and does not show what data it has. */
        UNCLEAR,
        /** It runs or may run, but the agent cannot read it. */
        UNREADABLE,
        SILENT
    }

    /**
     * One member.
     *
     * @param signals none unless it responds
     * @param position its current one; null if that is unknown
     * @param failure why its latest scrape failed
     */
    record Member(
            Entry known,
            Sight sight,
            Signals signals,
            @Nullable Long position,
            @Nullable RequestFailure failure,
            boolean lost,
            boolean intact) {

        String name() {
            return known.member();
        }

        boolean votes() {
            return known.role() == Role.VOTER;
        }

        boolean isListed() {
            return known.role() != Role.NONE;
        }

        /** Whether it responds, and is not known to lack the cluster's data. */
        boolean responds() {
            return sight == Sight.DATA || sight == Sight.UNCLEAR;
        }

        boolean survives() {
            return !lost && isListed() && (responds() || intact);
        }
    }

    static Survey of(ClusterState state, LastKnownMembers known, RecoveryRequest request, Instant now) {
        DataCheck check = new DataCheck(known, state, now);
        List<Member> members = known.members().stream()
                .map(entry -> {
                    ObservedMember member = state.member(entry.member());
                    Presence presence = state.picture(now).presence(entry.member());
                    boolean responds = member != null && member.reachable(now);
                    return new Member(
                            entry,
                            member != null && responds ? sight(check, member) : sight(presence),
                            member != null && responds ? member.signals() : Signals.NONE,
                            member != null && responds ? check.position(member) : null,
                            presence.failure(),
                            request.lost().contains(entry.member()),
                            request.intact().contains(entry.member()));
                })
                .toList();
        int named = (int) members.stream().filter(Member::votes).count();
        int votes = Math.max(named, known.votes());
        boolean needsMajority = state.topology() != Topology.EXTERNAL
                && state.plan().serviceNeeds().quorum();
        return new Survey(members, needsMajority ? votes / 2 + 1 : 0, votes - named, known.leader());
    }

    /** The members of a load balancer respond in turn, so a response says nothing about one of them. */
    private static Sight sight(DataCheck check, ObservedMember member) {
        return switch (member.loadBalanced() ? DataCheck.Result.UNKNOWN : check.of(member)) {
            case DATA -> Sight.DATA;
            case OTHER -> Sight.EMPTY;
            case UNKNOWN -> Sight.UNCLEAR;
        };
    }

    private static Sight sight(Presence presence) {
        RequestFailure failure = presence.failure();
        boolean unreadable = failure != null
                && (failure.kind().isLocal()
                        || (RESPONSES.contains(failure.kind()) && !presence.has(Presence.Witness.STAND_IN)));
        return unreadable || presence.runs() ? Sight.UNREADABLE : Sight.SILENT;
    }

    List<Member> where(Predicate<Member> filter) {
        return members.stream().filter(filter).toList();
    }

    List<Member> survivors() {
        return where(Member::survives);
    }

    static List<String> names(List<Member> members) {
        return members.stream().map(Member::name).toList();
    }

    /** Whether these members' current positions tell which is newest. */
    static boolean areComparable(List<Member> members, RecoveryBook.Data data) {
        String history = data.history();
        return members.stream().allMatch(member -> member.position() != null)
                && (history == null
                        || members.stream()
                                        .map(member -> member.signals().get(history))
                                        .distinct()
                                        .count()
                                <= 1);
    }
}
