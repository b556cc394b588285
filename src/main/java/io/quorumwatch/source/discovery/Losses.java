package io.quorumwatch.source.discovery;

import io.quorumwatch.source.discovery.MemberReport.Listed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The voters that have failed. One that the cluster then removes is lost, until the cluster has its size again. Pure. */
final class Losses {

    /** {@code votes} is the number of voters that the cluster had, or should have had, when the voter failed. */
    record Failure(Listed voter, long votes) {}

    private final List<Failure> failures = new ArrayList<>();

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    void add(Failure failure) {
        if (failures.stream()
                .noneMatch(each -> each.voter().id().equals(failure.voter().id()))) {
            failures.add(failure);
        }
    }

    /** Records the failure of those voters of the list that match. */
    void add(List<Listed> list, Predicate<Listed> failed) {
        long votes = failures.stream().mapToLong(Failure::votes).reduce(Roster.voters(list), Math::max);
        list.stream()
                .filter(entry -> !entry.learner() && failed.test(entry))
                .forEach(entry -> add(new Failure(entry, votes)));
    }

    /** Forgets the failures that are repaired, or that leave the accepted number of voters. */
    void settle(List<Listed> list, Predicate<String> healthy, long accepted) {
        failures.removeIf(each -> Roster.votes(list, each.voter().id())
                ? healthy.test(each.voter().id())
                : Roster.voters(list) >= Math.min(each.votes(), accepted));
    }

    List<Listed> addedTo(List<Listed> list) {
        Stream<Listed> lost = failures.stream().map(Failure::voter).filter(voter -> !Roster.lists(list, voter.id()));
        return Stream.concat(list.stream(), lost).toList();
    }
}
