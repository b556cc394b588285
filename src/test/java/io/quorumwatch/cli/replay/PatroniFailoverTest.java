package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts of the primary, on made-up responses that follow the timeline of a rollout on Kubernetes. */
@Tag("simulation")
class PatroniFailoverTest {

    private static final String PRIMARY = "'state': 'running', 'role': 'primary', 'xlog': {'location': 9}";
    private static final String REPLICA =
            "'state': 'running', 'role': 'replica', 'replication_state': 'streaming', 'xlog': {'received_location': 9, 'replayed_location': 9}";
    private static final String STARTING = "'state': 'starting', 'role': 'replica'";

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Instant dcsLostAt = Instant.MAX;
    private ScrapeFailure failure = ScrapeFailure.REFUSED;
    private final VirtualWatch watch = new VirtualWatch(
            CustomProfiles.cluster(
                    "extends: patroni",
                    "members: [{name: a, metrics: 'http://a:1'}, {name: b, metrics: 'http://b:1'}]"),
            now,
            any -> FamilyFilter.NONE);

    @Test
    void anApprovedFailoverIsSilent() {
        watch.declare(List.of(new Maintenance(
                Set.of(), Set.of("a"), now.plusSeconds(20), now.plusSeconds(300), false, "planned restart", true)));
        failOver();

        assertThat(watch.fired()).contains("member-down");
        assertThat(watch.incidents())
                .flatMap(Incident::conditions)
                .isNotEmpty()
                .noneMatch(IncidentCondition::unplanned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sync-standby-lost", "quorum-standby-lost"})
    void anAbsentSynchronousStandbyIsNamedBeforeAFailover(String recording) {
        List<RankedCause> withFailover = Replayed.of("recordings/patroni/" + recording).incidents().stream()
                .flatMap(incident -> incident.causes().stream())
                .filter(cause -> cause.next().contains("quorumwatch recover"))
                .toList();

        assertThat(withFailover).isNotEmpty().allSatisfy(cause -> {
            assertThat(cause.firstStep().text()).contains("start pg-2 (it was a synchronous standby)");
            assertThat(cause.next()).containsSubsequence("start pg-2", "quorumwatch recover");
            assertThat(cause.next()).containsOnlyOnce("quorumwatch recover");
        });
    }

    @Test
    void aFailoverIsNeitherASplitBrainNorAMemberThatNeverJoined() {
        failOver();

        assertThat(watch.incidents())
                .flatMap(Incident::causes)
                .map(RankedCause::cause)
                .contains("member-stopped")
                .doesNotContain("split-brain", "member-never-joined");
    }

    @ParameterizedTest
    @CsvSource({"true, false, NOT_SERVING", "false, false, UNKNOWN", "true, true, UNKNOWN"})
    void onlyAnUnpausedReplicaThatReachesTheDcsProvesThatThereIsNoPrimary(
            boolean reachesDcs, boolean paused, Impact.Service expected) {
        run(21, PRIMARY, REPLICA, "a");
        failure = ScrapeFailure.TIMEOUT;
        dcsLostAt = reachesDcs ? Instant.MAX : now;
        run(40, null, REPLICA + ", 'cluster_unlocked': true, 'pause': " + paused, "");

        assertThat(watch.incidents())
                .last()
                .extracting(incident -> incident.impact().service())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"50331648, 50339000, 50339000", "9, 5, 9", "null, 5, 5", "0, 5, 5"})
    void aReplicaIsAtTheGreaterOfItsPositions(String received, long replayed, double expected) {
        String xlog = "{'received_location': %s, 'replayed_location': %d}".formatted(received, replayed);
        run(1, null, "'state': 'running', 'role': 'replica', 'xlog': " + xlog, "a");

        assertThat(watch.clusterState().member("b").signals().get("commit-index"))
                .isEqualTo(expected);
    }

    private void failOver() {
        run(21, PRIMARY, REPLICA, "a");
        run(2, null, REPLICA, "a");
        // The response to /leader is older than the promotion.
        run(2, null, PRIMARY, "a");
        run(8, null, PRIMARY, "b");
        run(70, STARTING, PRIMARY, "b");
        run(60, REPLICA, PRIMARY, "b");
    }

    private void run(int seconds, @Nullable String a, String b, String lockHolder) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            scrape("a", a, lockHolder);
            scrape("b", b, lockHolder);
        }
    }

    private void scrape(String node, @Nullable String status, String lockHolder) {
        if (status == null) {
            watch.look(RecordedLooks.of(1, now, now, node, failure, 0, "", false, null, Map.of()));
            return;
        }
        Map<String, JsonResponse> responses = Map.of(
                "status",
                        json(
                                200,
                                status + ", 'patroni': {'name': '" + node + "'}, 'dcs_last_seen': "
                                        + Instants.earlier(now, dcsLostAt).getEpochSecond()),
                "lock", json(node.equals(lockHolder) ? 200 : 503, ""),
                "config", json(200, "'ttl': 30"),
                "liveness", json(200, ""));
        watch.look(RecordedLooks.of(1, now, now, node, null, 200, "", false, null, responses));
    }

    private static JsonResponse json(int status, String fields) {
        return JsonResponse.of(status, ByteBuffer.wrap(("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8)));
    }
}
