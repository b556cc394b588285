package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Topic;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that a zksync node's overall status does not show. */
@Tag("simulation")
class ZksyncProgressTest {

    private Instant now = Instant.parse("2026-11-21T05:46:00Z");
    private final VirtualWatch watch = new VirtualWatch("""
            clusters:
              - name: era
                profile: zksync
                members:
                  - {name: main, role: main, metrics: "http://127.0.0.1:3071"}
                  - {name: external, metrics: "http://127.0.0.1:3081"}
            """, now, profile -> FamilyFilter.NONE);

    private long block = 60_000;
    private int blocksPerPoll = 10;
    private boolean mainDown;

    private static JsonObject component(String status, Map<String, Long> details) {
        return JsonObject.of("status", status, "details", details);
    }

    private static JsonObject keeper(long height) {
        return component("ready", Map.of("next_l2_block", height + 1, "l1_batch", height / 50));
    }

    private static JsonObject externalAt(long height) {
        return JsonObject.of(
                "state_keeper",
                keeper(height),
                "sync_state",
                component("ready", Map.of("local_block", height, "main_node_block", height)),
                "tree",
                component("ready", Map.of("next_l1_batch_number", height / 50)),
                "commitment_generator",
                component("ready", Map.of("l1_batch_number", height / 50 - 1)),
                "reorg_detector",
                component("ready", Map.of("last_correct_miniblock", height)),
                "consistency_checker",
                component("ready", Map.of("last_checked_batch", height / 50 - 20)));
    }

    private JsonObject externalWith(String name, String status) {
        return externalAt(block).put(name, component(status, Map.of()));
    }

    private void watchFor(int seconds, String status, Supplier<JsonObject> external) {
        for (Instant end = now.plusSeconds(seconds); now.isBefore(end); now = now.plusSeconds(10)) {
            block += blocksPerPoll;
            watch.look(
                    mainDown
                            ? RecordedLooks.of(1, now, now, "main", ScrapeFailure.REFUSED, 0, "", false)
                            : scrape("main", "ready", JsonObject.of("state_keeper", keeper(block))));
            watch.look(scrape("external", status, external.get()));
        }
    }

    private RecordedLook scrape(String member, String status, JsonObject components) {
        int code = Set.of("ready", "affected").contains(status) ? 200 : 503;
        return RecordedLooks.of(
                1,
                now,
                now,
                member,
                ScrapeFailure.ofStatus(code),
                code,
                JsonObject.of("status", status, "components", components).encode(),
                false);
    }

    private void assertOnly(String condition, String evidence) {
        assertThat(watch.firing()).containsExactly(condition);
        assertThat(Objects.requireNonNull(watch.last(new Topic(condition, "external")))
                        .evidence()
                        .toString())
                .contains(evidence);
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch_status_updater", "batch_transaction_fetcher"})
    void theCheckerMustReachTheCommittedBatchAndNoFurther(String reporter) {
        blocksPerPoll = 0;
        LongFunction<JsonObject> committed = batch -> externalAt(block)
                .put("consistency_checker", component("ready", Map.of("last_checked_batch", 1000L)))
                .put(reporter, component("ready", Map.of("last_committed_l1_batch", batch)));

        watchFor(400, "ready", () -> committed.apply(1000));
        assertThat(watch.fired()).isEmpty();

        watchFor(400, "ready", () -> committed.apply(1010));
        assertOnly("component-stalled", "consistency_checker");
    }

    @Test
    void thePrunerMayWaitWhileTheTreeRecovers() {
        watchFor(
                400,
                "affected",
                () -> externalWith("tree_pruner", "affected")
                        .put("tree", component("affected", Map.of("recovered_chunk_count", block))));
        assertThat(watch.fired()).isEmpty();

        watchFor(200, "affected", () -> externalWith("tree_pruner", "affected"));
        assertOnly("component-affected", "tree_pruner");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void idleAndBusyChainsAreQuiet(int speed) {
        blocksPerPoll = speed;
        watchFor(600, "ready", () -> externalAt(block));
        assertThat(watch.fired()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tree", "reorg_detector", "consistency_checker", "commitment_generator"})
    void aStuckCursorWarns(String name) {
        watchFor(
                400, "ready", () -> externalAt(block).put(name, externalAt(5000).getValue(name)));
        assertOnly("component-stalled", name + " is not advancing");
    }

    @Test
    void theMainNodeRevealsAFrozenExternalNode() {
        watchFor(200, "ready", () -> externalAt(5000));
        assertOnly("sync-behind", "external");
    }

    @ParameterizedTest
    @ValueSource(strings = {"panicked", "shut_down"})
    void aCrashedRecoveryIsNotBooting(String status) {
        watchFor(700, status, () -> externalWith("snapshot_recovery", status));
        assertOnly("member-unready", "snapshot_recovery " + status);
    }

    @ParameterizedTest
    @CsvSource({"affected, 5000", "affected, 20", "ready, 5000"})
    void aRollbackIsReportedAndSurvivesARestartOfTheAgent(String detector, int depth) {
        watchFor(20, detector, () -> externalWith("reorg_detector", detector));
        watchFor(20, "shut_down", () -> externalWith("reorg_detector", "shut_down"));
        watchFor(10, "ready", () -> externalAt(block - depth));
        watch.agentRestarts();
        watchFor(200, "ready", () -> externalAt(block));
        assertOnly("node-rolled-back", "rolled back from block 60040 to " + (60_050 - depth));
    }

    @ParameterizedTest
    @CsvSource({"0, node-data-outdated, external", "5000, node-rolled-back, main"})
    void aNodeIsBlamedOnlyIfItWentBackAlone(int reverted, String cause, String node) {
        watchFor(40, "ready", () -> externalAt(block));
        block -= reverted;
        watchFor(200, "ready", () -> {
            long height = block + reverted - 5000;
            return externalAt(height)
                    .put("sync_state", component("ready", Map.of("local_block", height, "main_node_block", block)));
        });

        RankedCause first = watch.incidents().get(watch.incidents().size() - 1).firstCause();
        assertThat(first.cause()).isEqualTo(cause);
        assertThat(first.subjects()).contains(node);
        assertThat(watch.incidents().stream()
                        .flatMap(incident -> incident.causes().stream())
                        .anyMatch(each -> each.cause().equals("node-data-outdated")))
                .isEqualTo(reverted == 0);
    }

    @Test
    void reExecutingTheOpenBatchIsNoRollback() {
        watchFor(40, "ready", () -> externalAt(block));
        watchFor(10, "ready", () -> externalAt(60_000));
        watchFor(60, "ready", () -> externalAt(block));
        assertThat(watch.fired()).isEmpty();
    }

    @Test
    void anAffectedTreeWarnsOnlyWithoutProgress() {
        watchFor(
                600,
                "affected",
                () -> externalAt(block)
                        .put("tree", component("affected", Map.of("recovered_chunk_count", block / 100))));
        assertThat(watch.fired()).isEmpty();
        watchFor(
                400,
                "affected",
                () -> externalAt(block).put("tree", component("affected", Map.of("recovered_chunk_count", 700L))));
        assertOnly("component-stalled", "tree is not advancing");
    }

    @Test
    void anAffectedSyncStateWithoutDetailsIsAffected() {
        watchFor(200, "affected", () -> JsonObject.of("sync_state", JsonObject.of("status", "affected")));
        assertOnly("component-affected", "sync_state affected");
    }

    @Test
    void theChainIsUnavailableWithoutItsMainNode() {
        watchFor(60, "ready", () -> externalAt(block));
        mainDown = true;
        watchFor(120, "ready", () -> externalAt(block));
        assertThat(watch.firing()).contains("chain-unavailable", "member-down");
    }
}
