package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.testing.chain.FakeNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts, downtime and the backfill. */
@Tag("simulation")
class InteropRestartTest {

    private final InteropWatch watch = new InteropWatch();

    private String forgeDuringDowntime(Duration downtime) {
        watch.watchFor(60);
        watch.passTime(downtime.dividedBy(2));
        String forged = watch.forge();
        watch.passTime(downtime.dividedBy(2));
        return forged;
    }

    private void assertOneIncidentThatNeverResolved() {
        assertThat(watch.judge.latest()).hasSize(1);
        assertThat(watch.judge.incidents()).noneMatch(Incident::resolved);
    }

    @ParameterizedTest
    @ValueSource(strings = {"current", "older than the message", "absent"})
    void aRestartKeepsThePageWhateverTheAgeOfTheCheckpoint(String age) {
        watch.b.safeDepth = 500;
        watch.watchFor(10);
        byte[] older = watch.checkpoint();
        watch.forge();
        watch.watchFor(60);
        watch.nodeA.latency = Duration.ofMillis(1500);
        watch.nodeB.latency = Duration.ofMillis(1500);
        watch.agentRestarts(Map.of("current", watch.checkpoint(), "older than the message", older)
                .get(age));
        watch.watchFor(60);
        assertThat(watch.judge.firing()).containsExactly("message-invalid");
        assertOneIncidentThatNeverResolved();
    }

    @Test
    void aSecondRestartKeepsWhatTheBackfillFound() {
        String forged = forgeDuringDowntime(Duration.ofHours(6));
        watch.agentRestarts();
        watch.watchFor(20);
        assertThat(watch.judge.firing()).contains("cross-safety-violated");
        watch.passTime(Duration.ofDays(2));
        watch.agentRestarts();
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
        watch.watchFor(60);
        assertThat(watch.judge.firing()).contains("cross-safety-violated");
    }

    @Test
    void aRestartDuringTheBackfillContinuesIt() {
        String forged = forgeDuringDowntime(Duration.ofDays(2));
        watch.nodeB.latency = Duration.ofSeconds(1);
        watch.agentRestarts();
        watch.watchFor(16);
        assertThat(watch.progress("b").queuedBlocks()).isGreaterThan(80_000);
        assertThat(watch.verdict("message-invalid", "b").reason()).isEqualTo("backfilling");
        watch.agentRestarts();
        watch.watchFor(180);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
        assertThat(watch.progress("b").queuedBlocks()).isLessThan(5);
    }

    @Test
    void theHeadIsCheckedWithinThreePollsDuringAMonthOfBackfill() {
        String old = forgeDuringDowntime(Duration.ofDays(30));
        watch.nodeB.latency = Duration.ofMillis(100);
        watch.agentRestarts();
        String recent = watch.forge();
        watch.watchFor(6);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(recent);
        assertThat(watch.checkpoint()).hasSizeLessThan(6000);
        watch.watchFor(120);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactlyInAnyOrder(old, recent);
    }

    @Test
    void aRestartWithValidMessagesInFlightRaisesNothing() {
        watch.nodeA.latency = Duration.ofSeconds(1);
        watch.watchFor(60);
        String valid = watch.b.execute(watch.a.send("ten"));
        watch.watchFor(2);
        watch.passTime(Duration.ofMinutes(20));
        watch.agentRestarts();
        assertThat(watch.transactions(MessageStatus.PENDING)).containsExactly(valid);
        watch.watchFor(90);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.judge.fired()).isEmpty();
    }

    @Test
    void anUpgradeBackfillsFromTheTimeInTheJournal() {
        String forged = forgeDuringDowntime(Duration.ofHours(6));
        watch.agentRestarts(null);
        watch.watchFor(20);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void aNodeThatWasDownFromTheStartIsReadFromWhenMonitoringBegan() {
        watch.nodeB.down = true;
        String forged = forgeDuringDowntime(Duration.ofHours(6));
        watch.agentRestarts();
        watch.nodeB.down = false;
        watch.watchFor(20);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void theFirstStartReadsFromTheOldestFinalizedTimeInTheSet() {
        watch.b.finalizedDepth = 100;
        watch.watchFor(6);
        assertThat(watch.progress("b").firstBlock()).isBetween(890L, 901L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{\"version\":1",
                "{\"version\":2}",
                "{\"version\":1,\"chains\":[null],\"detached\":[]}"
            })
    void anUnreadableCheckpointIsReportedAndTheChainsAreReadAgain(String content) {
        watch.agentRestarts(content.getBytes(StandardCharsets.UTF_8));
        watch.watchFor(20);
        assertThat(watch.judge.firing()).containsExactly("checkpoint-failing");
        assertThat(watch.progress("b").firstBlock()).isZero();
    }

    @Test
    void aRenamedMemberKeepsTheProgressOfItsChain() {
        String forged = forgeDuringDowntime(Duration.ofHours(6));
        long first = watch.progress("b").firstBlock();
        watch.yaml = watch.yaml.replace("name: b", "name: renamed");
        watch.agentRestarts();
        watch.watchFor(20);
        assertThat(watch.progress("renamed").firstBlock()).isEqualTo(first);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void aBlockThatWasReplacedDuringDowntimeIsNoViolation() {
        String forged = watch.forge();
        watch.watchFor(10);
        watch.b.reorganise(6);
        watch.passTime(Duration.ofMinutes(40));
        watch.agentRestarts();
        watch.watchFor(30);
        assertThat(watch.transactions(MessageStatus.REPLACED)).containsExactly(forged);
        assertThat(watch.judge.fired()).containsExactly("message-invalid");
        assertThat(watch.judge.firing()).isEmpty();
    }

    @Test
    void aSourceReorgDuringDowntimeInvalidatesAValidMessage() {
        String executed = watch.b.execute(watch.sentByA());
        watch.watchFor(6);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(executed);
        watch.a.reorganise(8);
        watch.passTime(Duration.ofMinutes(40));
        watch.agentRestarts();
        watch.watchFor(20);
        assertThat(watch.judge.firing()).contains("cross-safety-violated");
    }

    @Test
    void aPageSurvivesTheLossOfEitherNode() {
        watch.forge();
        watch.watchFor(20);
        watch.nodeA.down = true;
        watch.watchFor(20);
        assertThat(watch.judge.latest().values())
                .allSatisfy(incident -> assertThat(incident.firstCause().next()).contains("failsafe"));
        watch.agentRestarts();
        watch.watchFor(120);
        assertThat(watch.judge.firing()).contains("message-invalid");
        watch.nodeA.down = false;
        watch.nodeB.fails = call -> true;
        watch.watchFor(120);
        assertOneIncidentThatNeverResolved();
    }

    @ParameterizedTest
    @ValueSource(strings = {"error", "null", "receipts"})
    void prunedHistoryIsReportedUntilANodeServesIt(String style) {
        String forged = forgeDuringDowntime(Duration.ofHours(6));
        long oldest = watch.b.height() - 2000;
        Predicate<FakeNode.Call> pruned = call -> call.from() >= 0 && call.from() < watch.nodeB.receiptsFrom;
        watch.nodeB.receiptsFrom = oldest;
        watch.nodeB.fails = pruned.and(call -> style.equals("error"));
        watch.nodeB.returnsNull = pruned.and(call -> style.equals("null") && !call.isLogs());
        watch.agentRestarts();
        watch.watchFor(100);
        watch.agentRestarts();
        watch.watchFor(200);
        assertThat(watch.judge.firing()).containsExactly("blocks-unchecked");
        assertThat(watch.progress("b").unchecked())
                .singleElement()
                .returns(oldest - 1, ChainProgress.UncheckedRange::to)
                .returns(ChainProgress.Reason.PRUNED, ChainProgress.UncheckedRange::reason);
        watch.nodeB.receiptsFrom = 0;
        watch.watchFor(200);
        assertThat(watch.progress("b").unchecked()).isEmpty();
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void anAcknowledgedRangeStopsAlertingAndStaysListed() {
        watch.nodeB.receiptsFrom = 1500;
        watch.watchFor(60);
        assertThat(watch.judge.firing()).containsExactly("blocks-unchecked");
        watch.yaml =
                watch.yaml.replace("{}", "{acknowledged-until: " + watch.wall().getEpochSecond() + "}");
        watch.agentRestarts();
        watch.watchFor(60);
        assertThat(watch.judge.firing()).isEmpty();
        assertThat(watch.progress("b").unchecked())
                .containsExactly(new ChainProgress.UncheckedRange(900, 1499, ChainProgress.Reason.ACKNOWLEDGED));
    }
}
