package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.question.FigureText;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Chains that stop, and nodes that keep failing, in virtual time. */
@Tag("simulation")
class ZksyncOutagesTest {

    private enum Node {
        READY,
        UNREADY,
        BEHIND,
        RECOVERING,
        CUT_OFF,
        DOWN
    }

    private static final int MINUTES = 60;

    private Instant now = Instant.parse("2026-11-21T05:46:00Z");
    private VirtualWatch watch = watch("");
    private long block = 60_000;
    private Instant sealedAt = now;
    private int blocksPerPoll = 10;
    private boolean mainDown;
    private JsonObject extra = JsonObject.of();

    private VirtualWatch watch(String thresholds) {
        return new VirtualWatch("""
                clusters:
                  - name: era
                    profile: zksync
                    thresholds: {%s}
                    members:
                      - {name: main, role: main, metrics: "http://127.0.0.1:3071"}
                      - {name: external, metrics: "http://127.0.0.1:3081"}
                """.formatted(thresholds), now, profile -> FamilyFilter.NONE);
    }

    private static JsonObject ready(Map<String, Number> details) {
        return JsonObject.of("status", "ready", "details", details);
    }

    private void run(int seconds, Node external) {
        run(seconds, second -> external);
    }

    private void run(int seconds, IntFunction<Node> external) {
        for (int second = 0; second < seconds; second += 10, now = now.plusSeconds(10)) {
            block += blocksPerPoll;
            sealedAt = blocksPerPoll > 0 ? now : sealedAt;
            scrape("main", mainDown ? Node.DOWN : Node.READY);
            scrape("external", external.apply(second));
        }
    }

    private void scrape(String member, Node node) {
        if (node == Node.DOWN) {
            watch.look(RecordedLooks.of(1, now, now, member, ScrapeFailure.REFUSED, 0, "", false));
            return;
        }
        long height = node == Node.BEHIND ? block - 30 : block;
        JsonObject components = extra.copy()
                .put(
                        "state_keeper",
                        ready(Map.of(
                                "next_l2_block",
                                height + 1,
                                "l1_batch",
                                1000,
                                "prev_l2_block_timestamp",
                                sealedAt.getEpochSecond())));
        if (member.equals("main")) {
            components.remove("snapshot_recovery");
        }
        switch (node) {
            case UNREADY -> components.put("database", JsonObject.of("status", "not_ready"));
            case RECOVERING -> components.put("snapshot_recovery", JsonObject.of("status", "affected"));
            case CUT_OFF -> components.put("main_node_http_rpc", JsonObject.of("status", "affected"));
            default -> {}
        }
        int code = node == Node.UNREADY ? 503 : 200;
        String body = JsonObject.of("status", code == 200 ? "ready" : "not_ready", "components", components)
                .encode();
        watch.look(RecordedLooks.of(1, now, now, member, ScrapeFailure.ofStatus(code), code, body, false));
    }

    private Incident incident() {
        assertThat(watch.latest()).hasSize(1);
        return watch.latest().values().iterator().next();
    }

    private void onL1(int committed, int proven, int executed) {
        extra = JsonObject.of(
                "batch_transaction_fetcher",
                ready(Map.of(
                        "last_committed_l1_batch", committed,
                        "last_proven_l1_batch", proven,
                        "last_executed_l1_batch", executed)));
    }

    @Test
    void aChainThatSealsBlocksOnDemandIsQuiet() {
        for (int burst = 0; burst < 6; burst++) {
            blocksPerPoll = 3;
            run(20, Node.READY);
            blocksPerPoll = 0;
            run(3 * MINUTES, Node.READY);
        }
        assertThat(watch.fired()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', WARNING", "'block-too-old: {above: 90s}', PAGE"})
    void aBusyChainThatStopsIsReportedUntilItsNextBlock(String thresholds, Severity severity) {
        watch = watch(thresholds);
        run(MINUTES, Node.READY);
        blocksPerPoll = 0;
        run(3 * MINUTES, Node.READY);
        assertThat(incident().severity()).isEqualTo(severity);
        assertThat(incident().firstCause().cause()).isEqualTo("blocks-stopped");

        run(10, Node.DOWN);
        watch.agentRestarts();
        run(10 * MINUTES, Node.READY);
        assertThat(watch.incidents()).noneMatch(Incident::resolved);
        assertThat(incident().severity()).isEqualTo(severity);

        blocksPerPoll = 1;
        run(MINUTES, Node.READY);
        assertThat(watch.firing()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "batches-uncommitted, 998, 998, 998",
        "batches-unproven, 999, 998, 998",
        "batches-unexecuted, 999, 999, 998"
    })
    void aStalledL1StageSurvivesRestartsOfTheNodeAndTheAgent(
            String condition, int committed, int proven, int executed) {
        watch = watch(condition + ": 10m");
        onL1(committed, proven, executed);
        run(5 * MINUTES, Node.READY);
        run(20, Node.DOWN);
        run(4 * MINUTES, Node.READY);
        assertThat(watch.incidents()).isEmpty();
        run(5 * MINUTES, Node.READY);
        assertThat(watch.firing()).containsExactly(condition);

        watch.agentRestarts();
        run(5 * MINUTES, Node.READY);
        assertThat(watch.firing()).containsExactly(condition);
        assertThat(watch.incidents()).noneMatch(Incident::resolved);

        onL1(999, 999, 999);
        run(2 * MINUTES, Node.READY);
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void aBacklogThatMovesIsQuiet() {
        watch = watch("batches-uncommitted: 5m");
        for (int batch = 990; batch < 994; batch++) {
            onL1(batch, batch, batch);
            run(4 * MINUTES, Node.READY);
        }
        assertThat(watch.fired()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"49, 50, 36, ''", "50, 50, 31, ''", "1, 1, 36, ''", "50, 50, 36, connection-pool-full"})
    void aPoolThatStaysAtItsLimitLongerThanOneBurstExplainsWarns(int size, int limit, int minutes, String fired) {
        extra = JsonObject.of("connection_pool", ready(Map.of("pool_size", size, "max_size", limit)));
        run(minutes * MINUTES, Node.READY);
        assertThat(String.join("", watch.fired())).isEqualTo(fired);
    }

    @Test
    void aStoppedMainNodeExplainsWhatTheExternalNodeReports() {
        run(MINUTES, Node.READY);
        mainDown = true;
        blocksPerPoll = 0;
        run(5 * MINUTES, Node.CUT_OFF);
        assertThat(incident().firstCause())
                .returns("member-stopped", RankedCause::cause)
                .returns(List.of("main"), RankedCause::subjects);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 50, 70, 130})
    void aNodeThatKeepsBecomingUnreadyIsNotifiedUntilItServesForAMinute(int period) {
        IntFunction<Node> flapping = second -> second % period < Math.max(20, period - 50) ? Node.UNREADY : Node.READY;
        run(MINUTES, Node.READY);
        run(3 * MINUTES, flapping);
        assertThat(watch.firing()).containsExactly("member-unstable");
        assertThat(incident().firstCause().subjects()).containsExactly("external");

        watch.agentRestarts();
        run(5 * MINUTES, second -> flapping.apply(3 * MINUTES + second));
        assertThat(watch.incidents()).noneMatch(Incident::resolved);
        run(2 * MINUTES, Node.READY);
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void aNodeWhoseFaultChangesIsNotified() {
        run(MINUTES, Node.READY);
        run(100, Node.UNREADY);
        run(80, Node.BEHIND);
        assertThat(watch.firing()).containsExactly("member-unstable");
    }

    @Test
    void aFailedScrapeOnlyPausesAPendingPeriod() {
        run(MINUTES, Node.READY);
        run(100, Node.BEHIND);
        run(10, Node.DOWN);
        run(20, Node.BEHIND);
        assertThat(watch.fired()).isEmpty();
        run(10, Node.BEHIND);
        assertThat(watch.firing()).contains("sync-behind");
    }

    @Test
    void aRestartAndASnapshotRecoveryGetTheirTime() {
        run(MINUTES, Node.READY);
        run(10, Node.UNREADY);
        run(20, Node.DOWN);
        run(60, Node.UNREADY);
        run(40, Node.BEHIND);
        run(15 * MINUTES, Node.READY);
        run(20, Node.DOWN);
        run(40, Node.UNREADY);
        run(9 * MINUTES, Node.RECOVERING);
        assertThat(watch.fired()).isEmpty();
        run(2 * MINUTES, Node.RECOVERING);
        assertThat(watch.fired()).containsExactly("recovery-stalled");
    }

    @Test
    void aSnapshotRecoveryShowsItsProgressAndWarnsOnlyWhenThatStops() {
        run(MINUTES, Node.READY);
        for (int left = 20; left > 12; left--) {
            Map<String, Integer> chunks =
                    Map.of("storage_logs_chunk_count", 20, "storage_logs_chunks_left_to_process", left);
            extra = JsonObject.of("snapshot_recovery", JsonObject.of("status", "affected", "details", chunks));
            run(8 * MINUTES, Node.READY);
        }
        assertThat(watch.fired()).isEmpty();
        Question members = Question.of(watch.clusterState().plan().catalogue()).get(1);
        assertThat(new FigureText(watch.snapshot(), now).of(members))
                .contains("external recovering", "13 of 20 chunks left");

        run(3 * MINUTES, Node.READY);
        assertThat(watch.firing()).containsExactly("recovery-stalled");

        extra = JsonObject.of();
        run(2 * MINUTES, Node.READY);
        assertThat(watch.firing()).isEmpty();
    }
}
