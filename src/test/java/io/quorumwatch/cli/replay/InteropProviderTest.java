package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow, limited and faulty providers must neither hide a forged message nor incriminate a valid one. */
@Tag("simulation")
class InteropProviderTest {

    private final InteropWatch watch = new InteropWatch();

    private static Arguments provider(String name, Consumer<FakeNode> setUp) {
        return Arguments.of(name, setUp);
    }

    static Stream<Arguments> providers() {
        return Stream.of(
                provider("1 s latency", node -> node.latency = Duration.ofSeconds(1)),
                provider("batches of 3, HTTP 413", node -> node.batchLimit = 3),
                provider("no batches, HTTP 200", node -> {
                    node.batchLimit = 1;
                    node.batchStatus = 200;
                }),
                provider("reversed responses", node -> node.reversed = true),
                provider("ranges of 10", node -> node.rangeLimit = 10),
                provider("300 calls a minute", node -> {
                    node.batchLimit = 10;
                    node.callsPerMinute = 300;
                }),
                provider("no receipts", node -> node.receipts = false),
                provider(
                        "no logs by hash",
                        node -> node.fails = call -> call.argument().has("blockHash")),
                provider(
                        "no logs by range",
                        node -> node.fails = call -> call.argument().has("fromBlock")),
                provider("receipts only", node -> node.fails = FakeNode.Call::isLogs));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("providers")
    void findsExactlyTheForgedMessages(String name, Consumer<FakeNode> setUp) {
        List.of(watch.nodeA, watch.nodeB).forEach(setUp);
        String old = watch.forge();
        watch.passTime(Duration.ofMinutes(10));
        String valid = watch.b.execute(watch.sentByA());
        String recent = watch.forge();
        watch.watchFor(16);
        assertThat(watch.transactions(MessageStatus.INVALID)).as(name).contains(recent);
        watch.watchFor(100);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactlyInAnyOrder(old, recent);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.judge.fired()).containsExactly("cross-safety-violated", "message-invalid");
    }

    @Test
    void occasionalErrorsDoNotCollapseTheRangeSize() {
        watch.watchFor(10);
        watch.passTime(Duration.ofDays(7));
        watch.nodeB.fails = call -> call.argument().has("fromBlock") && watch.nodeB.requests % 10 == 0;
        watch.watchFor(240);
        assertThat(watch.progress("b").queuedBlocks()).isLessThan(5);
    }

    @Test
    void aYoungChainIsReadFromItsGenesis() {
        FakeChain young = new FakeChain(902, watch.wall().minusSeconds(600));
        CrossChainMessage sent = young.send("ten");
        List<String> valid = Stream.generate(() -> young.execute(sent)).limit(5).toList();
        young.mineUntil(watch.wall());
        watch.nodeB.chain = young;
        watch.nodeB.batchLimit = 3;
        watch.watchFor(10);
        assertThat(watch.transactions(MessageStatus.VALID))
                .as("%s", watch.progress("b"))
                .isEqualTo(valid);
    }

    @Test
    void reversedResponsesCostNoExtraCalls() {
        watch.nodeB.reversed = true;
        watch.watchFor(60);
        assertThat(watch.nodeB.calls).isEqualTo(watch.nodeA.calls).isLessThan(200);
    }

    @Test
    void retryAfterIsObservedAndTheRateLimitIsNamed() {
        watch.nodeB.callsPerMinute = 0;
        watch.watchFor(400);
        assertThat(watch.nodeB.requests).isLessThanOrEqualTo(8);
        assertThat(watch.judge.fired()).containsExactly("messages-unread", "rpc-rate-limited");
    }

    @Test
    void aRateLimitedBackfillLeavesQuotaForTheHead() {
        watch.watchFor(10);
        watch.passTime(Duration.ofDays(2));
        watch.nodeB.rangeLimit = 10;
        watch.nodeB.callsPerMinute = 300;
        watch.agentRestarts();
        watch.watchFor(180);
        long queued = watch.progress("b").queuedBlocks();
        for (int i = 0; i < 8; i++) {
            String forged = watch.forge();
            watch.watchFor(6);
            assertThat(watch.transactions(MessageStatus.INVALID)).contains(forged);
            watch.b.reorganise(3);
            watch.watchFor(16);
        }
        assertThat(watch.progress("b").queuedBlocks()).isLessThan(queued);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void brieflyEmptyResponsesNeitherAccuseNorHide(boolean receipts) {
        String old = watch.forge();
        watch.passTime(Duration.ofMinutes(10));
        Instant start = watch.wall();
        watch.nodeA.receipts = receipts;
        watch.nodeB.receipts = receipts;
        watch.nodeB.returnsEmpty = call -> call.isLogs() && watch.wall().isBefore(start.plusSeconds(15));
        watch.nodeA.returnsEmpty =
                call -> (call.isLogs() || call.isReceipts()) && watch.wall().isBefore(start.plusSeconds(55));
        String valid = watch.b.execute(watch.sentByA());
        String recent = watch.forge();
        watch.watchFor(50);
        assertThat(watch.judge.fired()).doesNotContain("message-invalid", "nodes-disagree");
        watch.watchFor(60);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactlyInAnyOrder(old, recent);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
    }

    @Test
    void aSourceNodeOnAnAbandonedForkMeansThatNodesDisagree() {
        watch.watchFor(10);
        FakeChain fork = new FakeChain(901, InteropWatch.GENESIS);
        fork.mineUntil(watch.wall().plusSeconds(4));
        fork.reorganise(2);
        watch.nodeA.chain = fork;
        String valid = watch.b.execute(watch.sentByA());
        watch.watchFor(120);
        assertThat(watch.says("nodes-disagree", "b")).startsWith("a and b disagree");
        assertThat(watch.judge.incidents().toString()).doesNotContain("pause the bridge");
        watch.nodeA.chain = watch.a;
        watch.watchFor(30);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.judge.fired()).containsExactly("chain-stalled", "nodes-disagree");
    }

    @Test
    void crossSafetyIsViolatedOnlyOnceTheSourceBlockIsSafeToo() {
        watch.a.safeDepth = 60;
        watch.forge();
        watch.watchFor(100);
        assertThat(watch.judge.fired()).containsExactly("message-invalid", "nodes-disagree");
        watch.watchFor(60);
        assertThat(watch.judge.firing()).containsExactly("cross-safety-violated", "message-invalid");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 600})
    void aBlockWhoseLogsAreRefusedStaysUncheckedAndHidesNothingElse(int ageSeconds) {
        String before = watch.forge();
        watch.passTime(InteropWatch.BLOCK);
        String hidden = watch.forge();
        long block = watch.b.height() + 1;
        watch.nodeB.fails = call -> call.reads(block);
        watch.passTime(Duration.ofSeconds(ageSeconds));
        watch.watchFor(400);
        assertThat(watch.progress("b").unchecked())
                .containsExactly(new ChainProgress.UncheckedRange(block, block, ChainProgress.Reason.REFUSED));
        assertThat(watch.judge.firing()).contains("blocks-unchecked");
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(before);
        watch.nodeB.fails = call -> false;
        watch.watchFor(160);
        assertThat(watch.transactions(MessageStatus.INVALID)).contains(hidden);
    }

    @Test
    void refusedLogsAreReportedWithTheNodesErrorAndWithoutItsKey() {
        watch.nodeB.receipts = false;
        watch.nodeB.fails = FakeNode.Call::isLogs;
        watch.nodeB.error = "eth_getLogs is disabled for provider-key";
        watch.watchFor(80);
        assertThat(watch.judge.firing()).contains("messages-unread");
        assertThat(watch.says("messages-unread", "b")).contains("eth_getLogs is disabled for REDACTED");
    }

    @Test
    void aNodeThatOnlyReturnsItsHeadIsNotHealthy() {
        watch.nodeB.fails = call -> !call.argument().asText().equals("latest");
        watch.watchFor(130);
        assertThat(watch.judge.firing()).containsExactly("messages-unread");
    }

    @Test
    void nullTransactionsAreABlindSpotAndStarveNothing() {
        watch.nodeB.returnsNull = call -> call.method().equals("eth_getTransactionByHash");
        CrossChainMessage sent = watch.sentByA();
        IntStream.range(0, 120).forEach(i -> watch.b.execute(sent));
        watch.watchFor(100);
        assertThat(watch.verdict("message-undeclared", "b").reason()).isEqualTo(UnknownReason.NO_SIGNAL.word());
        assertThat(watch.judge.firing()).containsExactly("transactions-missing");
        String forged = watch.a.execute(watch.b.send("ten").withPayload("a thousand"));
        watch.watchFor(6);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void aPrunedSourceLogIsUnverifiedAndFinallyAnUncheckedBlock() {
        CrossChainMessage sent = watch.sentByA();
        watch.watchFor(60);
        watch.nodeA.receiptsFrom = sent.block() + 1;
        watch.b.execute(sent);
        watch.watchFor(80);
        assertThat(watch.judge.fired()).containsExactly("message-unverified");
        watch.passTime(Duration.ofHours(25));
        watch.watchFor(30);
        assertThat(watch.progress("b").unchecked())
                .extracting(ChainProgress.UncheckedRange::reason)
                .containsExactly(ChainProgress.Reason.UNVERIFIABLE);
    }

    @Test
    void missingTagsAreBlindSpotsAndDepthMakesNoBlockSafe() {
        watch.nodeB.fails =
                call -> Set.of("safe", "finalized").contains(call.argument().asText());
        watch.forge();
        watch.watchFor(20);
        watch.passTime(Duration.ofHours(13));
        watch.watchFor(60);
        assertThat(watch.verdict("safe-head-stale", "b").reason()).isEqualTo(UnknownReason.NO_SIGNAL.word());
        assertThat(watch.judge.firing()).containsExactly("message-invalid");
    }

    @Test
    void aSafeHeadThatStopsIsReported() {
        watch.b.safeDepth = 100_000;
        watch.b.finalizedDepth = 100_000;
        watch.passTime(Duration.ofHours(2));
        watch.watchFor(60);
        assertThat(watch.judge.firing()).containsExactly("finalized-head-stale", "safe-head-stale");
    }

    @Test
    void aNodeThatReturnsOnlyErrorsIsUnreadyRatherThanStalled() {
        watch.watchFor(10);
        watch.nodeA.fails = call -> true;
        watch.watchFor(130);
        assertThat(watch.judge.firing()).containsExactly("member-unready");
        assertThat(watch.says("member-unready", "a")).isEqualTo(watch.nodeA.error);
    }

    @Test
    void anUnreachableNodePages() {
        watch.watchFor(10);
        watch.nodeA.down = true;
        watch.watchFor(360);
        assertThat(watch.verdict("messages-unread", "a").severity()).isEqualTo(Severity.PAGE);
        assertThat(watch.progress("a").scanLagSeconds()).isEqualTo(360);
    }

    @Test
    void aNodeThatSyncsAgainHasReplacedNothing() {
        watch.watchFor(10);
        watch.nodeA.syncedTo = 100;
        watch.watchFor(60);
        watch.nodeA.syncedTo = Long.MAX_VALUE;
        watch.watchFor(60);
        assertThat(watch.judge.fired()).containsExactly("chain-stalled", "endpoint-inconsistent");
        assertThat(watch.judge.firing()).containsExactly("endpoint-inconsistent");
        watch.watchFor(100);
        assertThat(watch.judge.firing()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {901, 903})
    void aNewGenesisViolatesFinalityOnlyUnderTheSameChainId(long id) {
        watch.watchFor(10);
        watch.nodeA.chain = new FakeChain(id, watch.wall());
        watch.nodeA.chain.mineUntil(watch.wall().plusSeconds(4));
        watch.watchFor(10);
        assertThat(watch.judge.fired()).isEqualTo(id == 901 ? Set.of("finality-violated") : Set.of());
        assertThat(watch.progress("a").scanLagSeconds()).isZero();
    }
}
