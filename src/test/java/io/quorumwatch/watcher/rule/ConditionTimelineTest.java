package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** How a condition stands through time. */
class ConditionTimelineTest {

    private static final Instant BEGIN = Instant.parse("2026-01-01T12:00:00Z");

    /** The wall clock is set back by an hour while a condition fires as a warning. */
    @Test
    void aWarningGrowsLouderInTimeAlsoWhenTheClockWasSetBack() {
        Timing timing = new Timing(Duration.ofSeconds(8), Duration.ofSeconds(60), Severity.PAGE, Duration.ofSeconds(8));
        ConditionTimeline timeline = new ConditionTimeline(Condition.LEADER_ABSENT, timing, BEGIN);
        boolean unused = timeline.seenTrue(BEGIN, BEGIN, Severity.CRITICAL, AgentDoubt.NONE);
        unused = timeline.seenTrue(BEGIN.plusSeconds(10), BEGIN.plusSeconds(10), Severity.CRITICAL, AgentDoubt.NONE);
        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
        Instant back = BEGIN.minusSeconds(3600);
        AgentDoubt doubt = new AgentDoubt(back, back.plusSeconds(3), back.plusSeconds(30), "clock-jumped", 3_600_000);
        unused = timeline.unseen(back, UnknownReason.CLOCK_JUMPED, false);
        for (int second = 4; second < 1800; second++) {
            unused = timeline.seenTrue(back.plusSeconds(second), back.plusSeconds(second), Severity.CRITICAL, doubt);
        }
        assertThat(timeline.severity()).as("half an hour after the jump").isEqualTo(Severity.PAGE);
    }

    /** One edge was missing for twenty seconds, came back for seven, and another is missing now. */
    @Test
    void whatWasCalmForAWhileMustHoldAnewBeforeItPages() {
        ConditionTimeline timeline = warned();
        Instant calm = BEGIN.plusSeconds(20);
        for (int second = 0; second < 7; second++) {
            assertThat(timeline.seenFalse(calm.plusSeconds(second)))
                    .as("only the start of the recovery is reported")
                    .isEqualTo(second == 0);
        }

        seenTrue(timeline, 27, 50);
        assertThat(timeline.severity()).isEqualTo(Severity.WARNING);
        assertThat(timeline.since()).isEqualTo(BEGIN);

        seenTrue(timeline, 51, 57);
        assertThat(timeline.severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void aMomentOfCalmDoesNotPutOffAPage() {
        ConditionTimeline timeline = warned();
        assertThat(timeline.seenFalse(BEGIN.plusSeconds(20))).isTrue();

        seenTrue(timeline, 22, 30);

        assertThat(timeline.severity()).isEqualTo(Severity.PAGE);
    }

    /** A follower lags, and for some seconds there is no leader to hold it against. */
    @Test
    void anElectionTakesNoFindingAway() {
        ConditionTimeline timeline = warned();
        seenTrue(timeline, 20, 40);
        seenNoLeader(timeline, 41, 46);
        assertThat(timeline.state()).isEqualTo(VerdictState.UNKNOWN);

        seenTrue(timeline, 47, 47);

        assertThat(timeline.severity()).isEqualTo(Severity.PAGE);
        assertThat(timeline.since()).isEqualTo(BEGIN);
    }

    @Test
    void whoHasNoLeaderForLongIsJudgedAnewByTheNext() {
        ConditionTimeline timeline = warned();
        seenNoLeader(timeline, 20, 40);

        seenTrue(timeline, 41, 42);

        assertThat(timeline.state()).isEqualTo(VerdictState.PENDING);
        assertThat(timeline.since()).isEqualTo(BEGIN.plusSeconds(41));
    }

    @Test
    void failedScrapesPauseAPendingPeriod() {
        ConditionTimeline timeline = partition();
        seenTrue(timeline, 0, 5);
        assertThat(timeline.unseen(BEGIN.plusSeconds(6), UnknownReason.STALE, false))
                .isTrue();

        seenTrue(timeline, 20, 22);
        assertThat(timeline.state()).isEqualTo(VerdictState.PENDING);
        seenTrue(timeline, 23, 25);
        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
    }

    @Test
    void scrapesThatFailForOverTwoMinutesRestartAPendingPeriod() {
        ConditionTimeline timeline = partition();
        seenTrue(timeline, 0, 5);
        for (int second = 6; second < 130; second++) {
            boolean unused = timeline.unseen(BEGIN.plusSeconds(second), UnknownReason.STALE, false);
        }

        seenTrue(timeline, 130, 139);

        assertThat(timeline.state()).isEqualTo(VerdictState.PENDING);
        assertThat(timeline.since()).isEqualTo(BEGIN.plusSeconds(130));
    }

    /** It holds for ten seconds, and twice for five somebody hides. */
    @Test
    void aHoldStandsStillEachTimeThatSomebodyHides() {
        ConditionTimeline timeline = partition();
        seenTrue(timeline, 0, 2);
        isHidden(timeline, 3, 7);
        seenTrue(timeline, 8, 9);
        isHidden(timeline, 10, 14);
        seenTrue(timeline, 15, 19);
        assertThat(timeline.state()).isEqualTo(VerdictState.PENDING);
        assertThat(timeline.next(BEGIN.plusSeconds(19), AgentDoubt.NONE)).isEqualTo(BEGIN.plusSeconds(20));

        seenTrue(timeline, 20, 20);

        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
    }

    @Test
    void timeInWhichSomebodyHidPutsNothingOffThatBeginsLater() {
        ConditionTimeline timeline = partition();
        seenTrue(timeline, 0, 2);
        isHidden(timeline, 3, 60);
        seenTrue(timeline, 61, 61);
        assertThat(timeline.seenFalse(BEGIN.plusSeconds(62))).isTrue();

        seenTrue(timeline, 70, 80);

        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
    }

    @Test
    void calmThatWasNotSeenToTheEndBeginsAnew() {
        ConditionTimeline timeline = warned();
        seenFalse(timeline, 20, 28);
        assertThat(timeline.unseen(BEGIN.plusSeconds(29), UnknownReason.STALE, false))
                .isTrue();

        seenFalse(timeline, 30, 39);
        assertThat(timeline.state()).isEqualTo(VerdictState.UNKNOWN);

        seenFalse(timeline, 40, 40);
        assertThat(timeline.state()).isEqualTo(VerdictState.OK);
    }

    @Test
    void whatFiresNeverGrowsQuieter() {
        ConditionTimeline timeline = warned();
        seenTrue(timeline, 20, 30);
        assertThat(timeline.severity()).isEqualTo(Severity.PAGE);

        Instant now = BEGIN.plusSeconds(31);
        assertThat(timeline.seenTrue(now, now, Severity.WARNING, AgentDoubt.NONE))
                .isFalse();

        assertThat(timeline.severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void whatMerelyInformsIsNoLouderAfterAPauseOfTheAgent() {
        ConditionTimeline timeline = partition();
        AgentDoubt doubt = new AgentDoubt(BEGIN, BEGIN.plusSeconds(3), BEGIN.plusSeconds(30), "paused", 10_000);

        assertThat(timeline.seenTrue(BEGIN.plusSeconds(10), BEGIN, Severity.INFO, doubt))
                .isTrue();

        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
        assertThat(timeline.severity()).isEqualTo(Severity.INFO);
    }

    private static void isHidden(ConditionTimeline timeline, int fromSecond, int toSecond) {
        for (int second = fromSecond; second <= toSecond; second++) {
            boolean unused = timeline.unseen(BEGIN.plusSeconds(second), UnknownReason.MEMBER_HIDDEN, false);
        }
    }

    private static void seenFalse(ConditionTimeline timeline, int fromSecond, int toSecond) {
        for (int second = fromSecond; second <= toSecond; second++) {
            boolean unused = timeline.seenFalse(BEGIN.plusSeconds(second));
        }
    }

    private static void seenNoLeader(ConditionTimeline timeline, int fromSecond, int toSecond) {
        for (int second = fromSecond; second <= toSecond; second++) {
            boolean unused = timeline.unseen(BEGIN.plusSeconds(second), UnknownReason.NO_SINGLE_LEADER, false);
        }
    }

    /** A partition that has been true for 19 seconds, and warns. */
    private static ConditionTimeline warned() {
        ConditionTimeline timeline = partition();
        seenTrue(timeline, 0, 19);
        assertThat(timeline.severity()).isEqualTo(Severity.WARNING);
        assertThat(timeline.state()).isEqualTo(VerdictState.FIRING);
        return timeline;
    }

    /** Warns after ten seconds, and pages after thirty. */
    private static ConditionTimeline partition() {
        Timing timing =
                new Timing(Duration.ofSeconds(10), Duration.ofSeconds(30), Severity.PAGE, Duration.ofSeconds(10));
        return new ConditionTimeline(Condition.PARTITION, timing, BEGIN);
    }

    private static void seenTrue(ConditionTimeline timeline, int fromSecond, int toSecond) {
        for (int second = fromSecond; second <= toSecond; second++) {
            Instant now = BEGIN.plusSeconds(second);
            boolean unused = timeline.seenTrue(now, now, Severity.CRITICAL, AgentDoubt.NONE);
        }
    }
}
