package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The source node of chain a returns headers but no logs, and the chain has a second node. */
@Tag("simulation")
class InteropSourceLogsTest {

    private static final Predicate<FakeNode.Call> LOGS = call -> call.isLogs() || call.isReceipts();

    private final InteropWatch watch = started(InteropWatch.withSpare());

    private static InteropWatch started(InteropWatch watch) {
        watch.watchFor(30);
        return watch;
    }

    private static Arguments fault(String name, Consumer<FakeNode> setUp) {
        return Arguments.of(name, setUp);
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                fault("errors", node -> node.fails = LOGS),
                fault("empty results", node -> node.returnsEmpty = LOGS),
                fault("null results", node -> node.returnsNull = LOGS));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void aForgeryIsFoundBeforeItIsSafe(String name, Consumer<FakeNode> fault) {
        fault.accept(watch.nodeA);
        String valid = watch.b.execute(watch.sentByA());
        String forged = watch.forge();

        watch.watchFor(20);
        assertThat(watch.transactions(MessageStatus.INVALID)).as(name).containsExactly(forged);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.judge.fired()).containsExactly("message-invalid");

        watch.watchFor(56);
        assertThat(watch.judge.fired()).contains("cross-safety-violated").doesNotContain("safe-message-unverified");
    }

    @Test
    void theSecondNodeMayServeOnlyReceipts() {
        watch.nodeA.fails = LOGS;
        watch.spare.fails = FakeNode.Call::isLogs;
        String forged = watch.forge();

        watch.watchFor(30);

        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(forged);
    }

    @Test
    void aWorkingSourceIsTheOnlyOneAsked() {
        watch.spare.fails = call -> {
            assertThat(call.argument().path("address").asText()).isIn("", CrossChainMessage.INBOX);
            return false;
        };
        String valid = watch.b.execute(watch.sentByA());

        watch.watchFor(30);

        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
    }

    @Test
    void decidedMessagesAreNotVerifiedAgain() {
        String earlier = watch.b.execute(watch.sentByA());
        watch.watchFor(80);
        long boundary = watch.a.height();
        watch.nodeA.fails = LOGS;
        watch.spare.fails = LOGS.and(call -> call.from() < boundary);
        String later = watch.b.execute(watch.sentByA());

        watch.watchFor(400);

        assertThat(watch.transactions(MessageStatus.VALID)).containsExactlyInAnyOrder(earlier, later);
        assertThat(watch.judge.fired()).containsExactly("blocks-unchecked", "messages-unread");
        assertThat(watch.judge.firedAbout("blocks-unchecked")).containsExactly("a");
        assertThat(watch.judge.firedAbout("messages-unread")).containsExactly("a");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void aSecondNodeWithoutLogsProvesNothingAndDelaysNoPage(String name, Consumer<FakeNode> fault) {
        InteropWatch alone = started(new InteropWatch());
        fault.accept(watch.spare);

        assertThat(secondsUntilPage(watch)).as(name).isEqualTo(secondsUntilPage(alone));
        assertThat(watch.transactions(MessageStatus.PENDING)).hasSize(1);
        assertThat(watch.judge.fired()).doesNotContain("message-invalid");
    }

    @Test
    void theWarningAndThePageNameTheFailingNode() {
        watch.spare.fails = LOGS;

        assertThat(secondsUntilPage(watch)).isLessThan(120);

        assertThat(watch.judge.incidents())
                .flatMap(Situation::of)
                .filteredOn(situation -> situation.cause().equals("safe-message-unverified"))
                .hasSizeGreaterThan(1)
                .allMatch(situation -> situation.firstStep().text().contains("node a: " + watch.nodeA.error));
    }

    @Test
    void anErrorWithARequestIdDoesNotReviseTheIncidentAtEachCall() {
        InteropWatch constant = started(new InteropWatch());
        InteropWatch changing = started(new InteropWatch());
        assertThat(secondsUntilPage(changing)).isEqualTo(secondsUntilPage(constant));

        for (int request = 0; request < 60; request++) {
            changing.nodeA.error = "internal error in request " + request;
            changing.watchFor(4);
            constant.watchFor(4);
        }

        assertThat(changing.judge.incidents()).hasSameSizeAs(constant.judge.incidents());
    }

    @Test
    void aNodeOnAnotherForkIsNotAskedForLogs() {
        FakeChain fork = new FakeChain(watch.a.id, InteropWatch.GENESIS);
        fork.mineUntil(watch.wall());
        fork.reorganise(5);
        fork.mineUntil(watch.wall().plusSeconds(10));
        watch.watchFor(10);
        watch.nodeA.fails = LOGS;
        watch.spare.chain = fork;
        String valid = watch.b.execute(watch.sentByA());
        fork.mineUntil(watch.wall());
        watch.spare.fails = call -> {
            assertThat(call.argument().path("address").asText()).isIn("", CrossChainMessage.INBOX);
            return false;
        };

        watch.watchFor(30);

        assertThat(watch.transactions(MessageStatus.PENDING)).containsExactly(valid);
    }

    /** Makes the source fail, and executes a valid message. */
    private static int secondsUntilPage(InteropWatch watch) {
        watch.nodeA.fails = LOGS;
        var unused = watch.b.execute(watch.sentByA());
        int seconds = 0;
        while (!watch.judge.firing().contains("safe-message-unverified")) {
            watch.watchFor(2);
            seconds += 2;
            assertThat(seconds).isLessThan(600);
        }
        return seconds;
    }
}
