package io.quorumwatch.profile.mosaik;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GroupLearnerTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final GroupPage SILENT = page(Double.NaN, false);
    private static final GroupPage COLLECTION = page(3, true);

    private final GroupLearner learner = new GroupLearner(4);

    @Test
    void knowsNothingWhileNoGroupHasCommitted() {
        for (int second = 0; second < 60; second++) {
            plain("a", second, groups("g1", SILENT, "g2", SILENT));
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void theGroupThatCommitsWithoutACollectionIsTheCommittee() {
        plain("a", 0, groups("g1", page(1, false), "g2", COLLECTION, "g3", SILENT));
        assertThat(learner.learned()).isNull();

        plain("a", 1, groups("g1", page(1, false), "g2", COLLECTION, "g3", SILENT));

        assertThat(learner.learned()).isEqualTo("g1");
    }

    @Test
    void aPageCaughtBetweenTwoWritesDoesNotMislead() {
        plain("a", 0, groups("g1", page(1, false), "g2", SILENT));
        plain("a", 1, groups("g1", page(1, true), "g2", SILENT));
        plain("a", 2, groups("g1", page(2, true), "g2", SILENT));

        assertThat(learner.learned()).isNull();
    }

    @Test
    void aGroupThatTurnsOutToBeACollectionIsGivenUp() {
        plain("a", 0, groups("g1", page(1, false)));
        plain("a", 1, groups("g1", page(1, false)));
        assertThat(learner.learned()).isEqualTo("g1");

        plain("b", 2, groups("g1", COLLECTION));

        assertThat(learner.learned()).isNull();
    }

    @Test
    void twoCommitteesInOneProcessStayUnknownWithoutDocumentedNames() {
        for (int second = 0; second < 60; second++) {
            plain("a", second, groups("g1", page(second + 1, false), "g2", page(second + 9, false)));
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void aProcessThatMayHideAnotherCommitteeStaysUnknown() {
        for (int second = 0; second < 60; second++) {
            plain(
                    "a",
                    second,
                    groups(
                            "g1",
                            page(second + 1, false),
                            "g2",
                            SILENT,
                            "g3",
                            SILENT,
                            "g4",
                            SILENT,
                            "g5",
                            SILENT,
                            "g6",
                            SILENT,
                            "g7",
                            SILENT,
                            "g8",
                            SILENT));
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void theIndexThatMovesWithTheDocumentedOneTellsTwoInstancesApart() {
        for (int second = 0; second < 4; second++) {
            learner.observe(
                    "a",
                    START.plusSeconds(second),
                    groups("g1", page(second + 1, false), "g2", page(2 * second + 1, false)),
                    second + 1,
                    2);
        }

        assertThat(learner.learned()).isEqualTo("g1");
    }

    @Test
    void twoInstancesInStepStayUnknownUntilTheyPart() {
        for (int second = 0; second < 10; second++) {
            learner.observe(
                    "a",
                    START.plusSeconds(second),
                    groups("g1", page(second + 1, false), "g2", page(second + 1, false)),
                    second + 1,
                    2);
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void oneMemberInAnotherGroupIsOutvotedAndKnown() {
        for (int second = 0; second < 2; second++) {
            plain("a", second, groups("g1", page(5, false)));
            plain("b", second, groups("g1", page(5, false)));
            plain("c", second, groups("g9", page(2, false)));
        }

        assertThat(learner.learned()).isEqualTo("g1");
        assertThat(learner.committeeOf("c")).isEqualTo("g9");
    }

    @Test
    void whereAsManyAreInOneGroupAsInAnotherNobodyKnowsWhoeverElseIsElsewhere() {
        for (int second = 0; second < 2; second++) {
            plain("a", second, groups("g1", page(5, false)));
            plain("b", second, groups("g1", page(5, false)));
            plain("c", second, groups("g2", page(5, false)));
            plain("d", second, groups("g2", page(5, false)));
            plain("e", second, groups("g3", page(5, false)));
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void aProcessWhoseOtherGroupsAreAllCollectionsHidesNoCommittee() {
        SortedMap<String, GroupPage> five =
                groups("g1", page(1, false), "g2", COLLECTION, "g3", COLLECTION, "g4", COLLECTION, "g5", COLLECTION);
        plain("a", 0, five);
        plain("a", 1, five);

        assertThat(learner.learned()).isEqualTo("g1");
    }

    @Test
    void aPageOfSeveralInstancesProvesNothingByItself() {
        for (int second = 0; second < 5; second++) {
            learner.observe("a", START.plusSeconds(second), groups("g1", page(1, false), "g2", SILENT), Double.NaN, 2);
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void aGroupThatIsOnThePageNoMoreIsNoSecondCommittee() {
        plain("a", 0, groups("g1", page(5, false)));
        plain("a", 1, groups("g1", page(5, false)));
        plain("a", 2, groups("g2", page(1, false)));
        plain("a", 3, groups("g2", page(1, false)));

        assertThat(learner.learned()).isEqualTo("g2");
    }

    @Test
    void aNewLabelIsLearnedAlsoWhereTheOldOneWasFoundByItsIndex() {
        for (int second = 0; second < 4; second++) {
            learner.observe("a", START.plusSeconds(second), groups("g1", page(second + 1, false)), second + 1, 1);
        }
        learner.restarted("a");
        for (int second = 10; second < 12; second++) {
            learner.observe("a", START.plusSeconds(second), groups("g2", page(1, false)), 1, 1);
        }

        assertThat(learner.learned()).isEqualTo("g2");
    }

    @Test
    void aGroupThatMovedWithTheDocumentedIndexForLongIsGivenUpSoonWhenItDoesNotAnyMore() {
        for (int change = 1; change <= 100; change++) {
            learner.observe("a", START.plusSeconds(change), groups("g1", page(change, false), "g2", SILENT), change, 2);
        }
        assertThat(learner.learned()).isEqualTo("g1");
        for (int change = 101; change <= 110; change++) {
            learner.observe(
                    "a",
                    START.plusSeconds(change),
                    groups("g1", page(100, false), "g2", page(change, false)),
                    change,
                    2);
        }

        assertThat(learner.learned()).isEqualTo("g2");
    }

    @Test
    void twoInstancesInStepStayUnknownAlsoWhenOneBeganALittleEarlier() {
        for (int change = 1; change <= 10; change++) {
            learner.observe(
                    "a",
                    START.plusSeconds(change),
                    groups("g1", page(change == 1 ? Double.NaN : change, false), "g2", page(change, false)),
                    change,
                    2);
        }

        assertThat(learner.learned()).isNull();
    }

    @Test
    void aNewLabelIsLearnedWhenTheOldOneIsNowhereAnyMore() {
        plain("a", 0, groups("g1", page(5, false)));
        plain("a", 1, groups("g1", page(5, false)));

        learner.restarted("a");
        plain("a", 2, groups("g2", page(1, false)));
        assertThat(learner.learned()).isNull();
        plain("a", 3, groups("g2", page(1, false)));

        assertThat(learner.learned()).isEqualTo("g2");
    }

    @Test
    void withoutKnowingHowManyGroupsThereAreItTakesLonger() {
        GroupLearner patient = new GroupLearner(0);
        for (int second = 0; second <= 15; second++) {
            assertThat(patient.learned()).isNull();
            patient.observe(
                    "a", START.plusSeconds(second), groups("g1", page(second + 1, false), "g2", SILENT), Double.NaN, 0);
        }

        assertThat(patient.learned()).isEqualTo("g1");
    }

    @Test
    void whoIsNotInTheCommitteeIsInTheOneGroupThatNobodyElseIsIn() {
        learner.see("a", Set.of("g1", "g2"));
        learner.see("b", Set.of("g1", "g2"));
        learner.see("c", Set.of("g2", "other"));

        assertThat(learner.committeeOf("c")).isEqualTo("other");
        learner.see("c", Set.of("g2", "other", "another"));
        assertThat(learner.committeeOf("c")).as("one of two").isNull();
        learner.see("c", Set.of("g2"));
        assertThat(learner.committeeOf("c")).as("has not joined yet").isNull();
    }

    private void plain(String member, long second, SortedMap<String, GroupPage> groups) {
        learner.observe(member, START.plusSeconds(second), groups, Double.NaN, 0);
    }

    private static GroupPage page(double committed, boolean collection) {
        return new GroupPage(Double.NaN, 0, 2, committed, collection);
    }

    private static SortedMap<String, GroupPage> groups(Object... labelsAndPages) {
        SortedMap<String, GroupPage> groups = new TreeMap<>();
        for (int i = 0; i < labelsAndPages.length; i += 2) {
            groups.put((String) labelsAndPages[i], (GroupPage) labelsAndPages[i + 1]);
        }
        return groups;
    }

    @Test
    void anAdditionalIdleCollectionDoesNotHideTheCommittee() {
        SortedMap<String, GroupPage> five =
                groups("g1", page(1, false), "g2", COLLECTION, "g3", COLLECTION, "g4", SILENT, "g5", SILENT);
        plain("a", 0, five);
        plain("a", 1, five);
        assertThat(learner.learned()).isEqualTo("g1");
        assertThat(learner.showsOneInstance(five)).isTrue();
    }
}
