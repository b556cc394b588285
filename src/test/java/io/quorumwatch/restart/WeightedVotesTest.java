package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signals;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WeightedVotesTest {

    @Test
    void needsOverHalfOfTheWeight() {
        assertThat(WeightedVotes.areNoQuorum(List.of(voter(1, 1, 1, 5), voter(1, 1, 1, 5))))
                .isTrue();
        assertThat(WeightedVotes.areNoQuorum(List.of(voter(1, 1, 1, 4), voter(1, 1, 1, 4))))
                .isTrue();
        assertThat(WeightedVotes.areNoQuorum(List.of(voter(1, 1, 3, 5), voter(1, 1, 1, 5))))
                .isFalse();
    }

    @Test
    void needsOverHalfOfTheGroups() {
        assertThat(WeightedVotes.areNoQuorum(inGroupsOfThree(1, 1, 2, 2))).isFalse();
        assertThat(WeightedVotes.areNoQuorum(inGroupsOfThree(1, 1, 1, 2, 3))).isTrue();
    }

    @Test
    void provesNothingWithoutGroupsOrWithAnUnknownWeight() {
        assertThat(WeightedVotes.areNoQuorum(List.of(voter(0, Double.NaN, Double.NaN, Double.NaN))))
                .isFalse();
        assertThat(WeightedVotes.areNoQuorum(List.of(voter(1, 1, 1, 5), new Signals.Builder().build())))
                .isFalse();
    }

    private static List<Signals> inGroupsOfThree(Integer... groups) {
        return Stream.of(groups).map(group -> voter(3, group, 1, 3)).toList();
    }

    private static Signals voter(double groups, double group, double weight, double groupWeight) {
        Signals.Builder signals = new Signals.Builder();
        signals.set("vote-groups", groups);
        signals.set("vote-group", group);
        signals.set("vote-weight", weight);
        signals.set("vote-group-weight", groupWeight);
        return signals.build();
    }
}
