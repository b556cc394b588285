package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.testing.CrossChainMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the agent says of messages between chains, and of the chains themselves (facts/op-interop.md 4.3 and 4.7). */
@Tag("simulation")
class InteropFaultsTest {

    private InteropWatch watch = new InteropWatch();

    private Incident incident() {
        assertThat(watch.judge.latest()).hasSize(1);
        return watch.judge.latest().values().iterator().next();
    }

    @Test
    void validMessagesAreQuietFromTheFirstLookUntilTheyAreFinal() {
        for (int i = 0; i < 20; i++) {
            CrossChainMessage sent = watch.a.send("message " + i);
            watch.watchFor(InteropWatch.BLOCK);
            watch.b.execute(sent);
            watch.watchFor(Duration.ofSeconds(10));
        }
        watch.b.finalizedDepth = 40;
        watch.a.finalizedDepth = 40;
        watch.watchFor(120);
        assertThat(watch.transactions(MessageStatus.VALID)).hasSize(20);
        assertThat(watch.readings.get(watch.readings.size() - 1).signals().get(Signal.MESSAGES_OPEN))
                .isZero();

        assertThat(watch.judge.fired()).isEmpty();
    }

    @Test
    void aMessageThatNobodySentWarnsAtOnceAndPagesWhenItIsSeenAgain() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withPayload("a thousand"));
        watch.watchFor(Duration.ofSeconds(4));

        assertThat(watch.judge.firing()).containsExactly("message-invalid");
        assertThat(incident().severity()).isEqualTo(Severity.WARNING);
        assertThat(watch.says("message-invalid", "b"))
                .contains("a different payload", "chain 901 block " + sent.block());
        watch.watchFor(Duration.ofSeconds(6));
        assertThat(incident().severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void anInvalidMessageStaysSoWhileTheChainThatItRefersToIsReadOn() {
        watch.b.execute(watch.sentByA().withPayload("a thousand"));
        watch.watchFor(Duration.ofSeconds(10));
        watch.nodeA.fails = call -> call.argument().asText().startsWith("0x");
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).contains("message-invalid");
        assertThat(watch.says("message-invalid", "b")).contains("a different payload");
    }

    @Test
    void anInvalidBlockThatIsReplacedIsOver() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withIndex(7));
        watch.watchFor(Duration.ofSeconds(10));
        assertThat(watch.judge.firing()).containsExactly("message-invalid");

        watch.b.reorganise(6);
        watch.watchFor(Duration.ofSeconds(20));
        assertThat(watch.judge.firing()).isEmpty();
        assertThat(watch.judge.fired()).containsExactly("message-invalid");
    }

    @Test
    void anInvalidBlockThatIsCalledSafeIsCritical() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withTimestamp(sent.timestamp() - 2));
        watch.watchFor(Duration.ofSeconds(58));
        assertThat(watch.judge.fired()).containsExactly("message-invalid");
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).containsExactly("cross-safety-violated", "message-invalid");
        assertThat(incident().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void aMessageBecomesInvalidWhenTheChainThatSentItIsReorganised() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent);
        watch.watchFor(Duration.ofSeconds(10));
        assertThat(watch.judge.fired()).isEmpty();

        watch.a.reorganise(12);
        watch.watchFor(Duration.ofSeconds(4));
        assertThat(watch.judge.firing()).containsExactly("message-invalid");
        assertThat(watch.says("message-invalid", "b")).contains("a log that does not exist");
    }

    @Test
    void whatIsOlderThanAWeekIsInvalid() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withTimestamp(sent.timestamp() - 604_900));
        watch.watchFor(4);
        assertThat(watch.says("message-invalid", "b")).contains("expired");
    }

    @Test
    void aMessageFromAChainThatNobodyKnowsCannotBeChecked() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withChain(903));
        watch.watchFor(Duration.ofSeconds(70));

        assertThat(watch.judge.fired()).containsExactly("message-unverified");
        assertThat(watch.says("message-unverified", "b")).contains("not watched (chain 903");
    }

    @Test
    void whereTheSetIsKnownAForeignMessageIsInvalidAndOneFromAnUnwatchedChainIsNotChecked() {
        watch = new InteropWatch("chains: [901, 902, 903]", false);
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withChain(903));
        watch.watchFor(Duration.ofMinutes(10));
        assertThat(watch.judge.fired()).isEmpty();

        watch.b.execute(sent.withChain(904));
        watch.watchFor(4);
        assertThat(watch.judge.firing()).containsExactly("message-invalid");
        assertThat(watch.says("message-invalid", "b")).contains("outside the dependency set");
    }

    @Test
    void aMessageThatItsTransactionDoesNotDeclareIsCriticalAlthoughItIsValid() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(
                sent, Map.of(CrossChainMessage.INBOX, List.of(sent.withIndex(3).checksum())));
        watch.watchFor(Duration.ofSeconds(4));

        assertThat(watch.judge.firing()).containsExactly("message-undeclared");
        assertThat(incident().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void messagesOfAChainWhoseNodeIsGoneCannotBeCheckedAndThatIsSaid() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.nodeA.down = true;
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent);
        watch.watchFor(Duration.ofSeconds(50));
        assertThat(watch.judge.firing()).doesNotContain("message-invalid", "message-unverified");
        watch.watchFor(Duration.ofSeconds(20));
        assertThat(watch.judge.firing()).contains("message-unverified", "member-down");

        watch.nodeA.down = false;
        watch.watchFor(Duration.ofMinutes(6));
        assertThat(watch.judge.firing()).isEmpty();
    }

    @Test
    void anAgentThatBeginsAnewFindsTheMessagesThatAreStillOpen() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withPayload("a thousand"));
        watch.watchFor(Duration.ofMinutes(2));
        String id = incident().id();
        watch.agentRestarts();
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).containsExactly("cross-safety-violated", "message-invalid");
        assertThat(incident().id()).isEqualTo(id);
    }

    @Test
    void whatHasBecomeFinalWhileThereWasNoAgentIsFoundByTheNext() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withPayload("a thousand"));
        watch.passTime(Duration.ofHours(2));
        watch.agentRestarts();
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).contains("cross-safety-violated");
    }

    @Test
    void whatWasExecutedWhileNobodyLookedIsFoundAfterwards() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.nodeB.down = true;
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(sent.withPayload("a thousand"));
        watch.watchFor(Duration.ofMinutes(2));
        watch.passTime(Duration.ofMinutes(90));
        watch.nodeB.down = false;
        watch.watchFor(10);

        assertThat(watch.judge.firing()).contains("cross-safety-violated");
    }

    @Test
    void aChainWithoutNewBlocksIsStalled() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.nodeA.syncedTo = watch.a.height();
        watch.watchFor(Duration.ofSeconds(56));
        assertThat(watch.judge.fired()).isEmpty();
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).containsExactly("chain-stalled");
        assertThat(watch.judge.firedAbout("chain-stalled")).containsExactly("a");
    }

    @Test
    void aFinalBlockThatIsReplacedIsCritical() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.a.reorganise(905);
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.judge.firing()).containsExactly("finality-violated");
        assertThat(incident().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void theEndOfAFinalityViolationIsNotCalledARecovery() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.a.reorganise(905);
        watch.watchFor(Duration.ofSeconds(10));

        Incident ended = incident().resolvedAs(Resolution.RECOVERED, watch.wall());

        assertThat(new MessageComposer(new IncidentSummary(
                                ended, watch.judge.clusterState().plan()))
                        .compose("")
                        .title())
                .endsWith("does not undo the replacement of a finalized block");
    }

    @Test
    void aChecksumUnderAnotherAddressDoesNotDeclareAMessage() {
        CrossChainMessage sent = watch.sentByA();
        watch.b.execute(
                sent, Map.of(CrossChainMessage.INBOX, List.of(), CrossChainMessage.SENDER, List.of(sent.checksum())));
        watch.watchFor(4);
        assertThat(watch.judge.firing()).containsExactly("message-undeclared");
    }

    @ParameterizedTest
    @ValueSource(ints = {3601, 3602})
    void aLogInTheActivationBlockCannotInitiateAMessage(int activation) {
        watch = new InteropWatch("activation-time: " + (InteropWatch.GENESIS.getEpochSecond() + activation), false);
        CrossChainMessage atActivation = watch.a.send("early");
        watch.watchFor(2);
        String valid = watch.b.execute(watch.sentByA());
        String invalid = watch.b.execute(atActivation);
        watch.watchFor(6);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(invalid);
        assertThat(watch.says("message-invalid", "b")).contains("activation block");
        assertThat(latestStep()).startsWith("Is parameters.activation-time still right?");
    }

    @Test
    void theExpiryIsInclusiveAndAtMostSevenDays() {
        assertThatThrownBy(() -> new InteropWatch("message-expiry: 8d", false))
                .hasMessageContaining("message-expiry")
                .hasMessageContaining("7d");
        watch = new InteropWatch("message-expiry: 4s", false);
        CrossChainMessage sent = watch.sentByA();
        String valid = watch.b.execute(sent);
        watch.watchFor(2);
        String expired = watch.b.execute(sent);
        watch.watchFor(4);
        assertThat(watch.transactions(MessageStatus.VALID)).containsExactly(valid);
        assertThat(watch.transactions(MessageStatus.INVALID)).containsExactly(expired);
        assertThat(latestStep()).startsWith("Is parameters.message-expiry still right?");
    }

    private String latestStep() {
        return watch.judge
                .incidents()
                .get(watch.judge.incidents().size() - 1)
                .situations()
                .get(0)
                .next();
    }

    @Test
    void aShortReorganisationIsNoNews() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.a.reorganise(25);
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.judge.fired()).isEmpty();
    }

    @Test
    void aMessageThatIsNotDeclaredIsToldAlsoWhereItCannotBeChecked() {
        CrossChainMessage sent = watch.sentByA().withChain(903);
        watch.b.execute(sent);
        watch.watchFor(Duration.ofSeconds(4));
        watch.b.execute(
                sent, Map.of(CrossChainMessage.INBOX, List.of(sent.withIndex(3).checksum())));
        watch.watchFor(Duration.ofSeconds(4));

        assertThat(watch.judge.firing()).containsExactly("message-undeclared");
    }

    @Test
    void aReplacedFinalBlockIsStillToldWhenTheAgentIsStartedAnew() {
        watch.watchFor(Duration.ofSeconds(10));
        watch.a.reorganise(905);
        watch.watchFor(Duration.ofSeconds(10));
        watch.agentRestarts();
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.judge.firing()).containsExactly("finality-violated");
    }
}
