package io.quorumwatch.recovery;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.recovery.LastKnownMembers.Role;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last known members, each with what it shows now and what the operator declared.
 *
 * @param majority how many voters the cluster needs; 0 if it needs none
 * @param unnamedVoters how many voters are not among the members
 */
record Survey(List<Member> members, int majority, int unnamedVoters, LastKnownMembers known, Instant now) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * One member.
     *
     * @param signals none unless it responds
     * @param position its current one; null if that is unknown
     * @param firstSeenAt its first response since the agent began to watch the cluster
     */
    record Member(
            Entry known,
            boolean configured,
            Sight sight,
            Signals signals,
            @Nullable Long position,
            @Nullable Instant firstSeenAt,
            boolean lost,
            boolean intact) {

        String name() {
            return known.member();
        }

        boolean votes() {
            return known.role() == Role.VOTER;
        }

        boolean isLearner() {
            return known.role() == Role.LEARNER || signals.isTrue(Signal.LEARNER);
        }

        private Member asVoter() {
            return new Member(known.with(Role.VOTER), configured, sight, signals, position, firstSeenAt, lost, intact);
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

    static Survey of(ClusterState state, LastKnownMembers stored, RecoveryRequest request, Instant now) {
        Set<String> confirmed = request.confirmed();
        LastKnownMembers known = new LastKnownUpdate(stored, confirmed, state, now).result();
        DataCheck check = new DataCheck(known, confirmed, state, now);
        List<Member> observed = known.members().stream()
                .map(entry -> {
                    ObservedMember member = state.member(entry.member());
                    boolean responds = member != null && member.reachable(now);
                    return new Member(
                            entry,
                            member != null,
                            Sight.of(entry, check, state, now),
                            member != null && responds ? member.signals() : Signals.NONE,
                            member != null && responds ? check.position(member) : null,
                            member == null ? null : member.connectivity().firstSuccessAt(),
                            request.lost().contains(entry.member()),
                            request.intact().contains(entry.member()));
                })
                .toList();
        List<Member> members = check.leaders().isEmpty() ? withDeclaredVoters(observed, confirmed) : observed;
        int named = (int) members.stream().filter(Member::votes).count();
        int votes = Math.max(named, known.votes());
        boolean needsMajority = state.topology() != Topology.EXTERNAL
                && state.plan().serviceNeeds().quorum();
        return new Survey(members, needsMajority ? votes / 2 + 1 : 0, votes - named, known, now);
    }

    /**
     * Without a leader the member list is only remembered, so the operator can add survivors to it. A lost member that the agent has never
     * seen is added only if it replaces no other, and all survivors show a position: starting or unsealing one might bring a majority.
     */
    private static List<Member> withDeclaredVoters(List<Member> members, Set<String> confirmed) {
        boolean allRespond = members.stream()
                .allMatch(member -> member.configured() && (member.lost() || member.position() != null));
        Predicate<Member> declared = member -> confirmed.contains(member.name())
                || (allRespond && member.lost() && member.known().seenAt() == null);
        return members.stream()
                .map(member -> !member.isListed() && declared.test(member) ? member.asVoter() : member)
                .toList();
    }

    /** A remembered time with its age. */
    String dated(@Nullable Instant at) {
        return at == null ? "an unknown time" : time(at) + " (" + age(at) + " ago)";
    }

    String age(Instant at) {
        return Durations.format(Math.max(0, Duration.between(at, now).toMillis()));
    }

    static String time(Instant at) {
        return TIME.format(at);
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
