package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Modelled metrics of etcd, in which m0 comes back as the only member of its cluster. All members were at revision 100. */
@Tag("slow")
class EmptyLeaderTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final VirtualWatch watch = new VirtualWatch(
            "clusters: [{name: kv, profile: etcd, members: [{name: m0, metrics: 'http://m0:1'}, {name: m1, metrics: 'http://m1:1'}]}]",
            now,
            any -> FamilyFilter.NONE);

    @BeforeEach
    void serveAndThenStop() {
        run(() -> responds(0, 100, 2, true), () -> responds(1, 100, 2, true));
        run(() -> fails(0, ScrapeFailure.REFUSED), () -> fails(1, ScrapeFailure.REFUSED));
    }

    @ParameterizedTest
    @CsvSource({"1, TIMEOUT, true", "1, REFUSED, false", "1, UNREACHABLE, false", "90, TIMEOUT, false"})
    void itPagesOnlyBesideARunningMemberWithFarMoreData(int revision, ScrapeFailure other, boolean pages) {
        run(() -> responds(0, revision, 1, true), () -> fails(1, other));

        assertThat(watch.fired().contains("empty-leader")).isEqualTo(pages);
    }

    @Test
    void itOutlastsWritesAndARestartOfTheAgentAndEndsWithTheOldMember() {
        run(() -> responds(0, 1, 1, true), () -> responds(1, 100, 2, false));
        watch.agentRestarts();
        run(() -> responds(0, 500, 1, true), () -> fails(1, ScrapeFailure.TIMEOUT));
        assertThat(watch.firing()).contains("empty-leader");
        assertThat(watch.clusterState().readiness("m0", now).ready()).isFalse();

        run(() -> responds(0, 500, 1, true), () -> fails(1, ScrapeFailure.REFUSED));
        assertThat(watch.firing()).doesNotContain("empty-leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"m0", "m1"})
    void noRefusalAsksToWaitUntilItHasCaughtUp(String member) {
        run(() -> responds(0, 1, 1, true), () -> responds(1, 100, 2, true));

        RestartAdvice advice = RestartAdvice.of(watch.snapshot(), member, now, Instant.MIN, DcsHealth.UNKNOWN, null);

        assertThat(advice.reason()).isEqualTo(RestartAdvice.Reason.CONDITION_TRUE);
        assertThat(advice.blocking()).contains("empty-leader");
    }

    @Test
    void onceStoppedItIsNotStartedAgain() {
        run(() -> responds(0, 1, 1, true), () -> fails(1, ScrapeFailure.TIMEOUT));
        run(() -> fails(0, ScrapeFailure.REFUSED), () -> fails(1, ScrapeFailure.TIMEOUT));

        List<Incident> incidents = watch.incidents();
        Incident incident = incidents.get(incidents.size() - 1);
        assertThat(Situation.leading(incident.situations(), incident.conditions())
                        .next())
                .startsWith("Copy the data of m0, and do not start it");
        assertThat(RestartAdvice.of(watch.snapshot(), "m0", now, Instant.MIN, DcsHealth.UNKNOWN, incident)
                        .reason())
                .isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
    }

    private void run(Runnable first, Runnable second) {
        for (int scrape = 0; scrape < 30; scrape++) {
            now = now.plusSeconds(1);
            first.run();
            second.run();
        }
    }

    private void responds(int member, int revision, int size, boolean hasLeader) {
        StringBuilder metrics =
                new StringBuilder("""
            etcd_server_id{server_id="a%d"} 1
            etcd_server_is_leader %d
            etcd_server_has_leader %d
            etcd_debugging_mvcc_current_revision %d
            """.formatted(member, member == 0 ? 1 : 0, hasLeader ? 1 : 0, revision));
        for (int peer = 0; peer < size; peer++) {
            metrics.append("etcd_network_known_peers{Local=\"a" + member + "\",Remote=\"a" + peer + "\"} 1\n");
        }
        watch.look(RecordedLooks.of(1, now, now, "m" + member, null, 200, metrics.toString(), false));
    }

    private void fails(int member, ScrapeFailure failure) {
        watch.look(RecordedLooks.of(1, now, now, "m" + member, failure, 0, "", false));
    }
}
