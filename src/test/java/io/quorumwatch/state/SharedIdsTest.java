package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two addresses report one id, and are scraped in turn. */
class SharedIdsTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private ClusterState state = ClusterState.initial(Committee.of(2));

    @ParameterizedTest
    @CsvSource({"START_TIME, 100, 100.01", "COMMIT_INDEX, 7, 9", "COMMIT_INDEX, 9, 7", "CPU_SECONDS, 1.5, 1.2"})
    void threeRoundsOfDifferencesProveTwoLeadersWithOneVote(Signal signal, double first, double second) {
        // The first round has no earlier reading to rule out a restart.
        rounds(3, signal, first, second);
        assertThat(state.leaders(now)).containsExactly("server-1");

        rounds(1, signal, first, second);
        assertThat(state.leaders(now)).containsExactly("server-1", "server-2");
        assertThat(state.membership().votes()).isOne();
    }

    @Test
    void aBusyLeaderWithTwoAddressesIsOneProcess() {
        for (int index = 0; index < 20; index += 2) {
            rounds(1, Signal.COMMIT_INDEX, index, index + 1);
        }
        assertThat(state.leaders(now)).containsExactly("server-1");
    }

    @Test
    void restartsBetweenScrapesAndRoundedStartsProveNothing() {
        for (int start = 0; start < 100; start += 10) {
            rounds(1, Signal.START_TIME, start, start + 5);
        }
        rounds(10, Signal.START_TIME, 100, 101);

        assertThat(state.leaders(now)).containsExactly("server-1");
    }

    @Test
    void anOldReadingProvesNothing() {
        rounds(2, Signal.START_TIME, 100, 100);
        for (int scrape = 0; scrape < 10; scrape++) {
            scrape("server-1", "a", Signal.START_TIME, 200);
        }
        assertThat(state.leadsUnderSharedId("server-1")).isFalse();
    }

    @Test
    void aLoadBalancerProvesNothing() {
        List.of("a", "b", "a").forEach(id -> scrape("server-2", id, Signal.START_TIME, 200));
        rounds(10, Signal.START_TIME, 100, 200);

        assertThat(state.leaders(now)).containsExactly("server-1");
    }

    @Test
    void theProofOutlastsLevelCountersAndATimeoutButNotAStop() {
        rounds(4, Signal.COMMIT_INDEX, 7, 9);
        state = state.with(Reading.of("server-2").at(now).failed(ScrapeFailure.TIMEOUT));
        rounds(10, Signal.COMMIT_INDEX, 9, 9);
        assertThat(state.leaders(now)).hasSize(2);

        state = state.with(Reading.of("server-2").at(now).failed(ScrapeFailure.REFUSED));
        assertThat(state.leadsUnderSharedId("server-1")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, server-2 server-3", "0, ''"})
    void aCloneOfAFollowerCountsOnlyAsASecondLeader(int otherLeads, String leaders) {
        state = ClusterState.initial(Committee.of(3));
        for (int round = 0; round < 5; round++) {
            scrape("server-1", "a", 0, Signal.START_TIME, 100);
            scrape("server-2", "b", otherLeads, Signal.START_TIME, 100);
            scrape("server-3", "a", 1, Signal.START_TIME, 200);
        }

        assertThat(String.join(" ", state.leaders(now))).isEqualTo(leaders);
        assertThat(state.leadsUnderSharedId("server-1")).isFalse();
    }

    private void rounds(int count, Signal signal, double first, double second) {
        for (int round = 0; round < count; round++) {
            scrape("server-1", "a", signal, first);
            scrape("server-2", "a", signal, second);
        }
    }

    private void scrape(String member, String id, Signal signal, double value) {
        scrape(member, id, 1, signal, value);
    }

    private void scrape(String member, String id, int leads, Signal signal, double value) {
        now = now.plusMillis(500);
        Signals signals =
                Reading.of(member).with(Signal.LEADS, leads).with(signal, value).signals();
        MemberStatus status = Records.memberStatus(
                null, null, null, List.of(new Peer(id, "default", false)), List.of(), false, null, null);
        state = state.with(Records.reading(
                        "acme", member, "committee", now, now, null, false, false, signals, Map.of(), id, null, null)
                .with(signals, status));
    }
}
