package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses restarts while the members report different member lists. Where each reads its list from its own configuration, only restarts can
 * complete a change, so those that keep a leader are approved.
 */
record DifferingLists(RestartCase restart, AdviceComposer composer) {

    /** A serving member, and the ids of the voters on its own list. */
    record Vote(String id, Set<String> voters) {}

    /** What the members that remain can do. */
    enum Outcome {
        KEEPS_LEADER,
        /** Majorities of such lists need not overlap. */
        MAY_SPLIT,
        NO_MAJORITY,
        NO_ELECTION
    }

    Optional<RestartAdvice> check() {
        List<ObservedMember> reporting = restart.quorum().replicas().stream()
                .filter(member -> member.up() && member.status().members() != null)
                .toList();
        if (reporting.stream().map(DifferingLists::entries).distinct().count() <= 1) {
            return Optional.empty();
        }
        List<String> names = RestartCase.names(reporting, member -> true);
        return obstacle(reporting)
                .map(obstacle -> composer.advice(
                        Reason.MEMBERSHIP_UNKNOWN,
                        names,
                        Prose.list(names) + " report different member lists. " + obstacle));
    }

    private Optional<String> obstacle(List<ObservedMember> reporting) {
        if (!restart.state().plan().catalogue().has(Membership.CONFIGURED_LISTS)) {
            return Optional.of(
                    "This ends when they agree, as they do soon after a change. If they do not, compare the list on each.");
        }
        if (reporting.stream().anyMatch(member -> WeightedVotes.areUsedBy(member.signals()))) {
            return Optional.of("Their votes have weights, which the agent cannot count across lists."
                    + " Check that a quorum of each list remains, and go on without approval.");
        }
        String target = restart.target().name();
        List<Vote> rest = restart.quorum().serving().stream()
                .filter(member -> reporting.contains(member) && member.identity() != null)
                .map(member -> new Vote(Objects.requireNonNull(member.identity()), voters(member)))
                .toList();
        Set<Set<String>> lists = reporting.stream().map(DifferingLists::voters).collect(Collectors.toSet());
        boolean leaderStays =
                restart.leaders().size() == 1 && !restart.leaders().contains(target);
        return switch (evaluate(lists, rest, leaderStays)) {
            case KEEPS_LEADER -> Optional.empty();
            case MAY_SPLIT ->
                Optional.of(
                        "They differ by more than one voter, which can elect two leaders."
                                + " This ends when they differ by one at most: stop those with the new list, and change one voter at a time.");
            case NO_MAJORITY ->
                Optional.of("Without " + target + ", those that serve are no majority of every list."
                        + " This ends when they are: start every listed voter, and let the agent watch it.");
            case NO_ELECTION ->
                Optional.of("Without " + target + ", no majority shares one list, so they may elect no leader."
                        + " Restart the followers with the new list first.");
        };
    }

    /** A member ignores votes for one that is not on its own list, so an election needs a majority that shares a list. */
    static Outcome evaluate(Set<Set<String>> lists, List<Vote> rest, boolean leaderStays) {
        long disputed = lists.stream()
                .flatMap(Set::stream)
                .distinct()
                .filter(id -> !lists.stream().allMatch(list -> list.contains(id)))
                .count();
        if (disputed > 1) {
            return Outcome.MAY_SPLIT;
        }
        if (!lists.stream().allMatch(list -> isMajority(rest, list))) {
            return Outcome.NO_MAJORITY;
        }
        boolean elects = lists.stream()
                .anyMatch(list -> isMajority(
                        rest.stream().filter(vote -> vote.voters().equals(list)).toList(), list));
        return leaderStays || elects ? Outcome.KEEPS_LEADER : Outcome.NO_ELECTION;
    }

    /** One that is an observer by its own list gives no vote. */
    private static boolean isMajority(List<Vote> votes, Set<String> list) {
        long given = votes.stream()
                .filter(vote -> list.contains(vote.id()) && vote.voters().contains(vote.id()))
                .count();
        return 2 * given > list.size();
    }

    private static Set<Peer> entries(ObservedMember member) {
        return Set.copyOf(Objects.requireNonNull(member.status().members()));
    }

    private static Set<String> voters(ObservedMember member) {
        return entries(member).stream()
                .filter(peer -> !peer.learner())
                .map(Peer::id)
                .collect(Collectors.toSet());
    }
}
