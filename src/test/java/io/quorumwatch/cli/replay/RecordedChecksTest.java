package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.Records;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class RecordedChecksTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String PROFILE =
            "{extends: raft, checks: {write: {path: /kv, blind-spot: a full disk goes unnoticed}}}";
    private static final List<ClientCheck> CHECKS = List.of(
            Records.clientCheck(Kind.READ, Outcome.PASSED, NOW, 0.25, null),
            Records.clientCheck(Kind.WRITE, Outcome.DENIED, NOW, 0.5, "status 403"));

    private static VirtualWatch replay(String profile, String keys, List<ClientCheck> checks) throws Exception {
        return replay(profile, keys, checks, ScrapeFailure.TLS, "its certificate has expired");
    }

    private static VirtualWatch replay(
            String profile, String keys, List<ClientCheck> checks, ScrapeFailure failure, String error)
            throws Exception {
        ClusterConfig cluster =
                CustomProfiles.cluster(profile, keys + " members: [{name: a, metrics: 'https://a.test'}]");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (PagesWriter writer = new PagesWriter(file)) {
            writer.write(new Look(
                            "c",
                            cluster.members().get(0),
                            NOW,
                            NOW,
                            failure,
                            error,
                            Page.EMPTY,
                            false,
                            null,
                            null,
                            Map.of())
                    .withChecks(checks));
        }
        String line = new String(
                new GZIPInputStream(new ByteArrayInputStream(file.toByteArray())).readAllBytes(),
                StandardCharsets.UTF_8);
        VirtualWatch watch = new VirtualWatch(cluster, NOW, unused -> FamilyFilter.NONE) {};
        watch.look(new LookParser(Path.of("pages.jsonl")).parse(line, 1));
        return watch;
    }

    private static List<String> blindSpots(String profile, String keys, List<ClientCheck> checks) throws Exception {
        return CheckBlindSpots.of(replay(profile, keys, checks).clusterState()).stream()
                .map(BlindSpot::reason)
                .toList();
    }

    @Test
    void aFailedScrapeKeepsItsChecksAndItsTlsError() throws Exception {
        var member =
                replay(PROFILE, "write-check: true,", CHECKS).clusterState().member("a");

        assertThat(member.checks()).isEqualTo(CHECKS);
        assertThat(member.latest().error()).isEqualTo("its certificate has expired");
    }

    @Test
    void aTimeoutWithoutAConnectionStaysOne() throws Exception {
        VirtualWatch watch = replay(PROFILE, "", List.of(), ScrapeFailure.TIMEOUT, MemberReading.NO_CONNECTION);
        assertThat(watch.clusterState().member("a").latest().reachesNobody()).isTrue();
    }

    @Test
    void aCheckThatNeverRunsIsABlindSpot() {
        ClusterConfig cluster = CustomProfiles.cluster(
                "{extends: raft, checks: {write: {path: /kv, when: leads}}}",
                "write-check: true, members: [{name: a, metrics: 'https://a.test'}]");
        ClusterState state =
                ClusterState.initial(Profiles.load().profile(cluster).plan(cluster));
        for (Instant at : List.of(NOW, NOW.plusSeconds(31))) {
            assertThat(CheckBlindSpots.of(state)).isEmpty();
            state = state.with(MemberReading.failed("c", "a", "member", at, at, null, false));
        }

        assertThat(CheckBlindSpots.of(state))
                .extracting(BlindSpot::reason)
                .containsExactly("the write check has never run");
        assertThat(CheckBlindSpots.of(
                        state.with(state.reading().with(Signals.NONE, MemberStatus.NONE.withChecks(CHECKS)))))
                .extracting(BlindSpot::reason)
                .doesNotContain("the write check has never run");
    }

    @Test
    void aCheckThatIsOffDeniedOrUndeclaredIsABlindSpot() throws Exception {
        assertThat(blindSpots(PROFILE, "write-check: true,", List.of())).isEmpty();
        assertThat(blindSpots(PROFILE, "", List.of()))
                .containsExactly("writes are not checked: a full disk goes unnoticed");
        assertThat(blindSpots(PROFILE, "write-check: true,", CHECKS))
                .containsExactly("the write check is denied: status 403");
        assertThat(blindSpots("extends: raft", "write-check: true,", List.of()))
                .containsExactly("the profile has no write check");
    }
}
