package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is proven and what is guessed, and how a guess gives way. */
class ProofTest {

    private final Case cluster = Case.of(3);

    /** Reviews once per second, as the agent does. */
    private RankedCause firstAfter(int seconds) {
        for (int second = 0; second < seconds; second++) {
            var unused = cluster.passes(1).ledger.evaluate(cluster.now());
        }
        return Objects.requireNonNull(cluster.ledger.open()).firstCause();
    }

    @Test
    void aSilentMemberIsRestartedOnlyOnceItIsProvenFrozen() {
        cluster.isSilent("m2").bonds(1, "m1", "m3").passes(3).firesFor("m2", "member-down");
        RankedCause guess = firstAfter(1);
        assertThat(guess.cause()).isEqualTo(Cause.MEMBER_FROZEN);
        assertThat(guess.guessed()).isTrue();
        assertThat(guess.next()).doesNotContain("restart");

        RankedCause proven = firstAfter(6);
        assertThat(proven.proven()).isTrue();
        assertThat(proven.restarts()).containsExactly("m2");

        cluster.answers("m2").bonds(2, "m1", "m3");
        assertThat(firstAfter(1).restarts()).as("withdrawn at once").isEmpty();
    }

    @Test
    void aRefusedPortProvesNoStopWhileThePeersKeepTheirLinks() {
        cluster.refuses("m2").passes(3).firesFor("m2", "member-down").ranking().guesses(Cause.MEMBER_STOPPED);
        cluster.bonds(1, "m1", "m3").passes(1).ranking().proves(Cause.MEMBER_STOPPED);
    }

    @Test
    void aProofSurvivesARestartOfTheAgent() {
        cluster.refuses("m2").bonds(1, "m1", "m3").passes(3).firesFor("m2", "member-down");
        assertThat(firstAfter(1).proven()).isTrue();

        cluster.agentRestarts();
        assertThat(firstAfter(1).proven()).isTrue();
        assertThat(firstAfter(20).proven()).isTrue();
    }

    @Test
    void aLostQuorumComesBeforeAnEarlierCrashLoop() {
        for (int start = 0; start < 3; start++) {
            cluster.refuses("aggregator").passes(3).restarts("aggregator").passes(5);
        }
        cluster.firesFor("aggregator", "crash-loop").fires("round-stall");
        assertThat(firstAfter(74).cause()).isEqualTo("aggregator-crash-loop");

        cluster.refuses("m1", "m2", "m3").passes(3).fires("quorum-lost");
        RankedCause first = firstAfter(1);
        assertThat(first.cause()).isEqualTo(Cause.MEMBER_STOPPED);
        assertThat(first.subjects()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void membersThatAllKeepLoggingAreHiddenAndNotShortOfCpu() {
        String[] all = {"m1", "m2", "m3", "aggregator"};
        cluster.logsAreRead().isSilent(all).passes(10);
        Stream.of(all)
                .forEach(member ->
                        cluster.logs(member, EventKind.ROUND_FINALIZED).firesFor(member, "member-down"));

        cluster.passes(2)
                .fires("watcher-blind")
                .ranking()
                .begins(Cause.WATCHER_CUT_OFF, Likelihood.VERY_LIKELY)
                .guesses(Cause.WATCHER_CUT_OFF);
    }

    @Test
    void aNodeThatForwardsWritesIsNotCutOffAndHidesNoOther() {
        Case netsy = Case.of("netsy", 3)
                .bonds(1, "m1", "m2")
                .bonds(0, "m3")
                .passes(30)
                .parts("m1, m2 | m3");
        netsy.ranking().guesses(Cause.NETWORK_PARTITION);

        ClientCheck passed =
                Records.clientCheck(ClientCheck.Kind.WRITE, ClientCheck.Outcome.PASSED, netsy.now(), 0.1, null, null);
        netsy.status(MemberStatus.NONE.withChecks(List.of(passed)), "m3").passes(1);
        netsy.fires("member-not-serving", "m2", Severity.WARNING, Map.of("reason", "unhealthy"))
                .ranking()
                .doesNotName(Cause.NETWORK_PARTITION)
                .advises(Cause.UNKNOWN, "log of m2");
    }

    @Test
    void aFormerPrimaryThatStillServesIsFencedAndNotKeptRunning() {
        Case patroni = Case.of("patroni", 3)
                .fails(ScrapeFailure.UNREACHABLE, "m1")
                .leads("m2")
                .passes(10);
        ClientCheck passed =
                Records.clientCheck(ClientCheck.Kind.WRITE, ClientCheck.Outcome.PASSED, patroni.now(), 0.1, null, null);
        patroni.status(MemberStatus.NONE.withChecks(List.of(passed)), "m1")
                .passes(1)
                .firesFor("m1", "member-down");
        patroni.ranking().guesses("monitoring-port-closed");

        patroni.fires("split-brain-risk", "m1", Severity.PAGE, Map.of())
                .ranking()
                .begins("split-brain-risk", Likelihood.LIKELY, "m1")
                .advises("split-brain-risk", "keep clients away")
                .saysNothingOf("do not restart");
    }

    @Test
    void twoStartsProveNoCrashLoopAndAnOldLoopExplainsNothingElse() {
        Instant now = cluster.now();
        List<String> two = List.of(now.minusSeconds(80).toString(), now.toString());
        cluster.fires("crash-loop", "m1", Severity.WARNING, Map.of(Figures.TIMES, two))
                .ranking()
                .guesses("crash-loop");

        List<String> three =
                List.of(now.minusSeconds(20).toString(), now.minusSeconds(10).toString(), now.toString());
        Ranking later = cluster.fires("crash-loop", "m1", Severity.WARNING, Map.of(Figures.TIMES, three))
                .passes(90)
                .fires("round-stall")
                .ranking();
        later.proves("crash-loop");
        assertThat(later.causes.get(0).cause()).isNotEqualTo("crash-loop");
    }

    @Test
    void repeatedOutagesAreASymptom() {
        cluster.fires("outages-repeated").ranking().guesses("outages-repeated");
    }

    @Test
    void aLongDestructiveStepIsANumberedList() {
        Ranking ranking =
                Case.of("etcd", 3).firesFor("m1", "database-full").ranking().proves("database-full");

        assertThat(ranking.causes.get(0).next().lines())
                .startsWith(
                        "If --quota-backend-bytes is lower on a full member than on its peers, raise it and disarm the alarm. Otherwise free space in the database first.")
                .extracting(line -> line.substring(0, 2))
                .containsExactly("If", "1.", "2.", "3.", "4.", "5.", "6.");
    }
}
