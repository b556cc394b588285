package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.testing.Records;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

/** Replicas keep streaming from a primary whose Patroni does not respond. It is either shutting down, or unsupervised. */
@Tag("simulation")
class SlowShutdownTest {

    private static final Topic RISK = new Topic("split-brain-risk", "m0");

    private final SignalCluster cluster = new SignalCluster("profile: patroni", 3);

    @Test
    void aRecordedLongCheckpointOnlyWarns() {
        Replayed replayed = Replayed.of("recordings/patroni/long-shutdown-checkpoint");

        assertThat(replayed.firstFiring("split-brain-risk").severity()).isEqualTo(Severity.WARNING);
        assertThat(replayed.incidents()).noneMatch(each -> each.severity().pages());
    }

    @Test
    void aShutdownOnlyWarnsAlsoOnceItsHostIsOff() {
        failOver(ScrapeFailure.TIMEOUT, Fault.UNAVAILABLE, 0);
        assertThat(severity()).isEqualTo(Severity.WARNING);

        check(Fault.FILTERED);
        cluster.run(60);
        assertThat(severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void itPagesOnceTheServerAcceptsClientsAgain() {
        failOver(ScrapeFailure.TIMEOUT, Fault.UNAVAILABLE, 0);
        check(null);
        cluster.run(1);

        assertThat(severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void aCrashRecoveryPagesBeforeItEnds() {
        cluster.run(20);
        cluster.member(0).failure = ScrapeFailure.TIMEOUT;
        cluster.members.forEach(member -> member.set("hears-leader", 0));
        cluster.run(5);
        check(Fault.UNAVAILABLE);
        cluster.run(20);
        promote();

        assertThat(severity()).isEqualTo(Severity.PAGE);
    }

    /** A smart shutdown rejects only new clients. */
    @ParameterizedTest
    @CsvSource({"TIMEOUT, 1", "REFUSED, 0"})
    void aShutdownThatWritesOrHasNoPatroniPages(ScrapeFailure failure, int bytesPerSecond) {
        failOver(failure, Fault.UNAVAILABLE, bytesPerSecond);

        assertThat(severity()).isEqualTo(Severity.PAGE);
    }

    /** A port that refuses the agent while replicas stream from it is the wrong one, or is behind a firewall. */
    @ParameterizedTest
    @NullSource
    @EnumSource(names = {"REFUSED", "FILTERED", "CONNECTION_LIMIT"})
    void anyOtherResultOfTheCheckPages(@Nullable Fault fault) {
        failOver(ScrapeFailure.TIMEOUT, fault, 0);

        assertThat(severity()).isEqualTo(Severity.PAGE);
    }

    private void failOver(ScrapeFailure failure, @Nullable Fault fault, int bytesPerSecond) {
        cluster.run(20);
        cluster.member(0).failure = failure;
        for (int second = 1; second < 25; second++) {
            if (second == 3) {
                check(fault);
            }
            cluster.member(1).set("commit-index", 100 + second * bytesPerSecond);
            cluster.run(1);
        }
        promote();
    }

    private void promote() {
        cluster.member(1).set("leads", 1).set("hears-leader", 1).set("term", 2);
        cluster.run(2);
    }

    private void check(@Nullable Fault fault) {
        Outcome outcome = fault == null ? Outcome.PASSED : fault.outcome();
        String error = fault == null ? null : fault.word();
        cluster.member(0).checksWhileDown =
                List.of(Records.clientCheck(ClientCheck.Kind.CONNECT, outcome, cluster.now, 0.01, error, fault));
    }

    private Severity severity() {
        return cluster.watch.last(RISK).severity();
    }
}
