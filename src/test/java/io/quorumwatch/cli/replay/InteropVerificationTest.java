package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.testing.CrossChainMessage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spare nodes, filtered logs, and messages that become safe before they are verified. */
@Tag("simulation")
class InteropVerificationTest {

    private static final String UNVERIFIED = "safe-message-unverified";

    private InteropWatch watch = new InteropWatch();

    private Incident incident() {
        assertThat(watch.judge.latest()).hasSize(1);
        return watch.judge.latest().values().iterator().next();
    }

    private void assertNoPage() {
        assertThat(watch.judge.incidents())
                .noneMatch(incident -> incident.severity().pages());
    }

    private Serving.Reason serving(String member) {
        return watch.judge.clusterState().serving(member, watch.wall()).reason();
    }

    @Test
    void aStalledSpareWarnsAndOnlyItIsUnready() {
        watch = InteropWatch.withSpare();
        watch.watchFor(10);
        watch.spare.syncedTo = watch.a.height();
        String valid = watch.b.execute(watch.sentByA());
        watch.watchFor(Duration.ofMinutes(6));

        assertThat(watch.judge.fired()).containsExactly("node-behind");
        assertThat(watch.judge.firedAbout("node-behind")).containsExactly("spare");
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertNoPage();
        assertThat(serving("spare")).isEqualTo(Serving.Reason.LAGGING);
        assertThat(serving("a")).isEqualTo(serving("b")).isNotEqualTo(Serving.Reason.LAGGING);
    }

    @Test
    void aSpareThatStalledBeforeTheStartAndRespondsFirstIsNoOutage() {
        watch = InteropWatch.withSpare();
        watch.spare.syncedTo = watch.a.height() - 300;
        watch.nodeA.latency = Duration.ofMillis(1500);
        watch.watchFor(60);

        assertThat(watch.judge.fired()).containsExactly("node-behind");
    }

    @Test
    void theChainIsStalledOnceItsCurrentNodeIsGoneToo() {
        watch = InteropWatch.withSpare();
        watch.spare.syncedTo = watch.a.height();
        watch.watchFor(80);
        watch.nodeA.down = true;
        watch.watchFor(70);

        assertThat(watch.judge.firedAbout("chain-stalled")).containsExactly("spare");
    }

    @Test
    void aLogThatWasFilteredOutForAnotherMessageIsNotTakenForMissing() {
        watch.nodeA.latency = Duration.ofMillis(1900);
        watch.watchFor(20);
        List<CrossChainMessage> sent =
                Stream.generate(() -> watch.a.send("ten")).limit(8).toList();
        watch.watchFor(4);
        for (CrossChainMessage message : sent) {
            watch.b.execute(message);
            watch.watchFor(2);
        }
        watch.watchFor(20);

        assertThat(watch.transactions(MessageStatus.VALID)).hasSize(8);
        assertThat(watch.judge.fired()).isEmpty();
    }

    @Test
    void aMessageThatBecomesSafeWhileItsSourceLogIsRefusedPagesUntilItIsVerified() {
        CrossChainMessage sent = watch.sentByA();
        watch.watchFor(10);
        watch.nodeA.fails = call -> call.reads(sent.block());
        watch.b.execute(sent);
        watch.watchFor(58);
        assertNoPage();
        watch.watchFor(50);

        assertThat(incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(incident().firstCause().next()).contains("safe or final without being verified");
        assertThat(watch.says(UNVERIFIED, "b")).contains("is safe but unverified", watch.nodeA.error);

        watch.b.finalizedDepth = 30;
        int before = watch.judge.incidents().size();
        watch.agentRestarts();
        watch.watchFor(60);
        assertThat(watch.judge.firing()).contains(UNVERIFIED);
        assertThat(watch.judge.incidents().stream().skip(before))
                .allMatch(
                        later -> later.resolvedAt() == null && later.severity().pages());
        assertThat(watch.says(UNVERIFIED, "b")).contains("is finalized but unverified");

        watch.nodeA.fails = call -> false;
        watch.watchFor(120);
        assertThat(watch.judge.firing()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {180, 320})
    void aSourceNodeHasFiveMinutesToCatchUp(int seconds) {
        watch.watchFor(10);
        watch.nodeA.down = true;
        watch.b.execute(watch.sentByA());
        watch.watchFor(seconds);
        watch.nodeA.down = false;
        watch.watchFor(60);

        assertThat(watch.judge.fired().contains(UNVERIFIED)).isEqualTo(seconds > 300);
        assertThat(watch.transactions(MessageStatus.VALID)).hasSize(1);
    }

    @Test
    void aBacklogOfSafeMessagesAfterAStartIsNotReported() {
        for (int i = 0; i < 100; i++) {
            watch.b.execute(watch.a.send("message " + i));
            watch.passTime(Duration.ofSeconds(10));
        }
        watch.nodeA.latency = Duration.ofMillis(900);
        watch.nodeA.batchLimit = 2;
        watch.watchFor(240);

        assertThat(watch.transactions(MessageStatus.VALID)).hasSize(100);
        assertThat(watch.judge.fired()).doesNotContain(UNVERIFIED);
    }

    @Test
    void aStallThatTwoNodesConfirmIsDatedFromTheLastBlock() {
        watch = InteropWatch.withSpare();
        watch.watchFor(10);
        watch.nodeA.syncedTo = watch.a.height();
        watch.spare.syncedTo = watch.a.height();
        watch.watchFor(56);
        assertNoPage();
        watch.watchFor(52);

        assertThat(incident().severity().pages()).isTrue();
        assertThat(incident().impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(watch.judge.clusterState().timeline().downtimes())
                .singleElement()
                .satisfies(outage -> assertThat(
                                Duration.between(outage.from(), watch.wall()).toSeconds())
                        .isBetween(107L, 111L));
    }
}
