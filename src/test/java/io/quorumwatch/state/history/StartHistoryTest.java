package io.quorumwatch.state.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.state.channel.Approval;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StartHistoryTest {

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final StartHistory starts = new StartHistory();

    private static Instant at(long seconds) {
        return BEGIN.plusSeconds(seconds);
    }

    private double count() {
        return starts.unplanned(Instant.EPOCH).size();
    }

    @BeforeEach
    void aMemberThatIsKnownForLong() {
        starts.responded(at(-3600), false);
    }

    @Test
    void theFirstProcessThatIsKnownHasNotStartedAgainWhoeverTellsOfIt() {
        StartHistory told = new StartHistory();
        told.logged(at(0));
        told.responded(at(4), false);
        told.logged(at(9));
        assertThat(told.unplanned(Instant.EPOCH).size()).isZero();
        StartHistory shown = new StartHistory();
        shown.responded(at(1), false);
        shown.logged(at(0));
        assertThat(shown.unplanned(Instant.EPOCH).size()).isZero();
        shown.logged(at(60));
        assertThat(shown.unplanned(Instant.EPOCH).size()).isEqualTo(1);
    }

    @Test
    void theLinesOfOneStartAreOneStart() {
        for (int line = 0; line < 6; line++) {
            starts.logged(at(0).plusMillis(100L * line));
        }
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void aStartThatLogAndPageTellOfIsOneInEitherOrder() {
        starts.logged(at(0));
        starts.scraped(at(12), false);
        starts.scraped(at(100), false);
        starts.logged(at(88));
        starts.logged(at(89));
        assertThat(count()).isEqualTo(2);
    }

    @Test
    void everyPageOfANewProcessCounts() {
        starts.scraped(at(0), false);
        starts.scraped(at(3), false);
        starts.scraped(at(6), false);
        assertThat(count()).isEqualTo(3);
    }

    @Test
    void oneLineDoesNotStandForTwoPages() {
        starts.logged(at(0));
        starts.scraped(at(3), false);
        starts.scraped(at(9), false);
        assertThat(count()).isEqualTo(2);
    }

    @Test
    void startsLeaveAfterHalfAnHourAndAFloodOfThemIsBounded() {
        for (int start = 0; start < 1000; start++) {
            starts.logged(at(11L * start));
        }
        assertThat(count()).isLessThanOrEqualTo(164);
        starts.logged(at(11 * 1000 + 1800));
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void aLineLongAfterThePageOfItsStartIsThatStart() {
        starts.scraped(at(0), false);
        for (int second = 0; second < 60; second++) {
            starts.responded(at(second), false);
        }
        starts.logged(at(40));
        assertThat(count()).isEqualTo(1);
        assertThat(starts.unplanned(Instant.EPOCH)).endsWith(at(0));
    }

    @Test
    void aPageLongAfterTheLineOfItsStartIsThatStart() {
        starts.logged(at(0));
        starts.scraped(at(60), false);
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void aRefusedLookBetweenLineAndPageShowsTwoStarts() {
        starts.logged(at(0));
        starts.refused(at(30));
        starts.scraped(at(60), false);
        assertThat(count()).isEqualTo(2);
        starts.responded(at(60), false);
        starts.refused(at(80));
        starts.refused(at(90));
        starts.logged(at(100));
        assertThat(count()).isEqualTo(3);
    }

    @Test
    void aRefusedLookBeforeOrAfterBothShowsNothing() {
        starts.refused(at(-3));
        starts.refused(at(-2));
        starts.scraped(at(0), false);
        starts.responded(at(0), false);
        starts.refused(at(50));
        starts.logged(at(40));
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void anotherPageOrLineBetweenShowsTwoStarts() {
        starts.scraped(at(0), false);
        starts.scraped(at(20), false);
        starts.logged(at(60));
        assertThat(count()).isEqualTo(2);
        starts.logged(at(100));
        starts.logged(at(200));
        starts.scraped(at(260), false);
        assertThat(count()).isEqualTo(4);
        starts.scraped(at(300), false);
        assertThat(count()).isEqualTo(5);
    }

    @Test
    void everyRoundOfALoopCountsOnceWhetherLinesOrPagesComeFirstOrAreMissing() {
        for (int round = 0; round < 4; round++) {
            starts.refused(at(100L * round));
            if (round != 1) {
                starts.scraped(at(100L * round + 5), false);
                starts.responded(at(100L * round + 5), false);
            }
            if (round != 2) {
                starts.logged(at(100L * round + 45));
            }
        }
        assertThat(count()).isEqualTo(4);
    }

    @Test
    void aLogWhoseClockIsAnHourBehindHidesNoStart() {
        for (int round = 0; round < 3; round++) {
            starts.responded(at(200L * round - 1), false);
            starts.logged(at(200L * round - 3600));
            starts.scraped(at(200L * round), false);
        }
        assertThat(starts.unplanned(at(-60).plus(StartHistory.WINDOW)).size()).isEqualTo(3);
    }

    @Test
    void aLateLineOfTheFirstProcessWhileItBootsIsNoStart() {
        StartHistory first = new StartHistory();
        for (int second = 0; second < 40; second++) {
            first.responded(at(second), true);
        }
        first.logged(at(40));
        first.logged(at(40).plusMillis(1));
        first.logged(at(42));
        assertThat(first.unplanned(Instant.EPOCH).size()).isZero();
        first.logged(at(80));
        assertThat(first.unplanned(Instant.EPOCH).size()).isEqualTo(1);
    }

    @Test
    void aLineIsOfANewProcessAfterARefusedLookAndWhenTheFirstHasJoinedOrIsOutOfSight() {
        StartHistory refused = new StartHistory();
        refused.responded(at(0), true);
        refused.refused(at(39));
        refused.logged(at(40));
        assertThat(refused.unplanned(Instant.EPOCH).size()).isEqualTo(1);
        StartHistory joined = new StartHistory();
        joined.responded(at(0), false);
        joined.responded(at(79), false);
        joined.logged(at(80));
        assertThat(joined.unplanned(Instant.EPOCH).size()).isEqualTo(1);
        StartHistory unseen = new StartHistory();
        unseen.responded(at(0), true);
        unseen.logged(at(40));
        assertThat(unseen.unplanned(Instant.EPOCH).size()).isEqualTo(1);
    }

    @Test
    void aMemberThatGoesOnBootingHasStartedAgainWhenItSaysSoOnceMore() {
        StartHistory first = new StartHistory();
        for (int second = 0; second < 90; second++) {
            first.responded(at(second), true);
        }
        first.logged(at(40));
        assertThat(first.unplanned(Instant.EPOCH).size()).isZero();
        first.logged(at(80));
        assertThat(first.unplanned(Instant.EPOCH).size()).isEqualTo(1);
    }

    /** The log is read behind the looks, and a process that has not joined yet writes its first line late. */
    @Test
    void theFirstLineOfAProcessThatHasEndedMeanwhileIsNoOtherStart() {
        StartHistory first = new StartHistory();
        for (int second = 0; second < 39; second++) {
            first.responded(at(second), true);
        }
        first.refused(at(39));
        first.logged(at(38));
        assertThat(first.unplanned(Instant.EPOCH).size()).isZero();
    }

    @Test
    void aLineIsOfANewProcessWhenALookWasRefusedWhileTheMemberBooted() {
        StartHistory refused = new StartHistory();
        refused.responded(at(0), true);
        refused.refused(at(20));
        refused.responded(at(25), true);
        refused.logged(at(35));
        assertThat(refused.unplanned(Instant.EPOCH).size()).isEqualTo(1);
    }

    @Test
    void theFirstProcessStartsWhenItFirstRespondsIfItsLineIsLate() {
        StartHistory first = new StartHistory();
        first.responded(at(0), true);
        first.responded(at(39), true);
        first.logged(at(40));

        assertThat(first.times()).containsExactly(at(0));
        assertThat(first.unplanned(at(40))).isEmpty();
    }

    @Test
    void aRestartJustAfterTheFirstScrapeIsOneStart() {
        StartHistory first = new StartHistory();
        first.responded(at(0), false);
        first.logged(at(10));
        first.scraped(at(11), false);

        assertThat(first.times()).containsExactly(at(11));
        assertThat(first.lastScrapeBeforeStart(at(5))).isEqualTo(at(0));
        assertThat(first.lastScrapeBeforeStart(at(11))).isNull();
    }

    @Test
    void anApprovalExcusesOneStartOfARunningMember() {
        List<Approval> approvals = List.of(new Approval("kv", "m1", at(0), at(600)));
        for (int second = 10; second <= 70; second += 30) {
            starts.expect(approvals, "m1", at(second));
            starts.scraped(at(second), false);
        }

        assertThat(starts.unplanned(at(80))).containsExactly(at(40), at(70));
    }

    @Test
    void aHostsApprovalExcusesItsStartsUntilTheyAreACrashLoop() {
        List<Approval> approvals = List.of(new Approval("kv", "m1", at(0), at(600), true));
        for (int second = 30; second <= 330; second += 30) {
            starts.expect(approvals, "m1", at(second));
            starts.scraped(at(second), false);
        }

        assertThat(starts.unplanned(at(340))).containsExactly(at(330));
    }

    @Test
    void anApprovalDoesNotExcuseTheCrashBeforeIt() {
        starts.refused(at(-5));
        starts.expect(List.of(new Approval("kv", "m1", at(0), at(600))), "m1", at(10));
        starts.scraped(at(10), false);

        assertThat(count()).isEqualTo(1);
    }

    @Test
    void theOrderlyRestartAfterACrashLoopIsNoFurtherCrash() {
        for (int second = 0; second < 100; second += 20) {
            starts.scraped(at(second), false);
        }
        starts.plannedStops().add(at(200));
        starts.scraped(at(202), false);

        assertThat(count()).isEqualTo(5);
    }
}
