package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.DifferingLists.Outcome;
import io.quorumwatch.restart.DifferingLists.Vote;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DifferingListsTest {

    /** Each running server is written with the voters on its list. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:123 2:123 3:123 4:1234       | 1 | 3 | KEEPS_LEADER
            1:1234 2:123 3:123 4:1234      | 2 | 3 | KEEPS_LEADER
            1:1234 2:1234 3:123 4:1234     | 3 | 3 | KEEPS_LEADER
            1:1234 2:123 3:123 4:1234      | 3 | 3 | NO_ELECTION
            1:1234 2:234 3:1234 4:1234     | 3 | 4 | KEEPS_LEADER
            1:1234 2:234 3:234 4:1234      | 4 | 4 | KEEPS_LEADER
            1:1234 2:234 3:1234 4:1234     | 4 | 4 | NO_ELECTION
            2:234 3:1234 4:1234            | 3 | 4 | NO_MAJORITY
            1:1234 2:123 3:123             | 2 | 3 | NO_MAJORITY
            1:1234 2:123 3:123 4:123       | 2 | 3 | NO_MAJORITY
            1:123 2:123 3:123 4:234        | 1 | 3 | MAY_SPLIT
            1:123 2:123 3:123 4:12345 5:12345 | 1 | 3 | MAY_SPLIT
            """)
    void decidesEachRestart(String servers, String target, String leader, Outcome expected) {
        List<Vote> all = Stream.of(servers.split(" "))
                .map(each ->
                        new Vote(each.substring(0, 1), Set.of(each.substring(2).split(""))))
                .toList();
        Set<Set<String>> lists = all.stream().map(Vote::voters).collect(Collectors.toSet());
        List<Vote> rest = all.stream().filter(each -> !each.id().equals(target)).toList();

        assertThat(DifferingLists.evaluate(lists, rest, !leader.equals(target))).isEqualTo(expected);
    }
}
