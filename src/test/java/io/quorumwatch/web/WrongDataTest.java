package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.profile.Profiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members are a, b and c. */
class WrongDataTest {

    private static final Profiles PROFILES = Profiles.load();

    @ParameterizedTest
    @CsvSource({
        // profile, condition, its subjects, the leader, the ready members, the removed members
        "netsy, replica-data-gap, b, a, abc, b",
        "netsy, replica-data-gap, bc, a, abc, bc",
        "netsy, replica-data-gap, ab, a, abc, b",
        "netsy, replica-data-gap, abc, a, abc, ''",
        "netsy, replica-data-gap, ab, a, ab, ''",
        "netsy, member-lagging, b, a, abc, ''",
        "zksync, data-diverged, b, '', abc, b",
        "zksync, data-diverged, abc, '', abc, ''",
        "zookeeper, digest-mismatch, b, a, abc, b",
        "zookeeper, digest-mismatch, bc, a, abc, ''",
        "interop, finality-violated, b, '', abc, ''"
    })
    void removesOnlyAMemberThatIsProvenWrongAndHasAStandIn(
            String profile, String condition, String subjects, String leader, String ready, String removed) {
        List<Verdict> verdicts = names(subjects).stream()
                .map(member -> new Verdict(
                        "x",
                        Concern.RAFT,
                        condition,
                        member,
                        VerdictState.FIRING,
                        VerdictState.OK,
                        Severity.WARNING,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        condition,
                        Map.of()))
                .toList();

        assertThat(WrongData.members(
                        Declarations.of(PROFILES.profile(profile).catalogue()).wrongData(),
                        verdicts,
                        names("abc"),
                        names(leader),
                        ready::contains))
                .containsExactlyElementsOf(names(removed));
    }

    private static List<String> names(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }
}
