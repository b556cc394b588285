package io.quorumwatch.lab;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The components of a chain's nodes at one moment. Names and details follow zksync-era; the chain seals a block a second.
 *
 * @param genesis the time of block {@link #FIRST_BLOCK}, in epoch seconds
 * @param head the chain's height without a fault
 * @param faultAt the height at which the fault began; the head until then
 */
record ZksyncChain(long genesis, long head, long faultAt) {

    static final long FIRST_BLOCK = 600_000;

    private static final int BLOCKS_PER_BATCH = 20;

    /**
     * One fault, and what the agent must report.
     *
     * @param cause the first cause; empty if nothing may be reported
     * @param nodes the components of each running node
     * @param thresholds replaces the limits that are longer than a run
     */
    record Situation(
            String name,
            String cause,
            List<String> subjects,
            boolean pages,
            String thresholds,
            Function<ZksyncChain, Map<String, JsonObject>> nodes) {

        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Situation> SITUATIONS = List.of(
            new Situation("healthy", "", List.of(), false, "", chain -> chain.withSecond(chain.synced(chain.head))),
            new Situation(
                    "one-diverged",
                    "data-diverged",
                    List.of("e2"),
                    true,
                    "",
                    chain -> chain.withSecond(chain.diverged())),
            new Situation(
                    "recovering",
                    "snapshot-recovery",
                    List.of("e2"),
                    false,
                    "member-booting: {warning: 3m}",
                    chain -> Map.of("e1", chain.synced(chain.head), "e2", recovering())),
            new Situation("crash-loop", "crash-loop", List.of("e2"), true, "", ZksyncChain::crashLoop),
            new Situation(
                    "sequencer-stuck",
                    "blocks-stopped",
                    List.of(),
                    false,
                    "",
                    chain -> Map.of("main", chain.core(chain.faultAt), "e1", chain.synced(chain.faultAt))),
            new Situation(
                    "l1-commits-stop",
                    "batches-uncommitted",
                    List.of("e1"),
                    false,
                    "batches-uncommitted: {warning: 1m}",
                    chain -> Map.of(
                            "main",
                            chain.core(chain.head),
                            "e1",
                            chain.external(chain.head, chain.head, chain.faultAt))),
            new Situation(
                    "main-unreachable",
                    "main-node-unreachable",
                    List.of("e1", "e2"),
                    true,
                    "",
                    chain -> both(chain.withoutMain("affected"))),
            new Situation(
                    "main-hangs",
                    "main-node-unreachable",
                    List.of("e1", "e2"),
                    true,
                    "",
                    chain -> both(chain.withoutMain("hang"))),
            new Situation("all-behind", "sync-behind", List.of("e1", "e2"), true, "", chain -> both(chain.frozen())));

    private static Map<String, JsonObject> both(JsonObject node) {
        return Map.of("e1", node, "e2", node);
    }

    private Map<String, JsonObject> withSecond(JsonObject node) {
        return Map.of("main", core(head), "e1", synced(head), "e2", node);
    }

    /** The node runs for 21 s, panics, takes 6 s to stop, and is down for 9 s. */
    private Map<String, JsonObject> crashLoop() {
        long second = (head - faultAt) % 36;
        if (second >= 27) {
            return Map.of("main", core(head), "e1", synced(head));
        }
        return withSecond(
                second < 21
                        ? frozen()
                        : JsonObject.of("state_keeper", is("panic"), "http_api", is("exit"), "tree", is("exit")));
    }

    private JsonObject diverged() {
        JsonObject checker = is("affected", "inconsistent_batches", List.of(faultAt / BLOCKS_PER_BATCH - 1));
        return head > faultAt ? synced(head).put("consistency_checker", checker) : synced(head);
    }

    private JsonObject withoutMain(String status) {
        return synced(faultAt).put("main_node_http_rpc", is(head > faultAt ? status : "ready"));
    }

    private static JsonObject recovering() {
        return JsonObject.of(
                "snapshot_recovery", is("affected", "storage_logs_chunks_left_to_process", 900),
                "main_node_http_rpc", is("ready"),
                "sync_state", is("affected"),
                "http_api", is("not_ready"),
                "tree", is("not_ready"));
    }

    private JsonObject frozen() {
        return external(faultAt, head, faultAt);
    }

    private JsonObject synced(long block) {
        return external(block, block, block);
    }

    private JsonObject external(long block, long mainBlock, long blockOnL1) {
        long committed = blockOnL1 / BLOCKS_PER_BATCH - 1;
        return core(block)
                .put(
                        "sync_state",
                        is(
                                mainBlock - block <= 10 ? "ready" : "affected",
                                "local_block",
                                block,
                                "main_node_block",
                                mainBlock))
                .put("main_node_http_rpc", is("ready"))
                .put("reorg_detector", is("ready", "last_correct_l2_block", block))
                .put("consistency_checker", is("ready", "last_checked_batch", committed))
                .put(
                        "batch_transaction_fetcher",
                        is(
                                "ready",
                                "last_committed_l1_batch",
                                committed,
                                "last_proven_l1_batch",
                                committed - 100,
                                "last_executed_l1_batch",
                                committed - 600));
    }

    /** The components that the main node has too. */
    private JsonObject core(long block) {
        long batch = block / BLOCKS_PER_BATCH;
        long timestamp = genesis + block - FIRST_BLOCK;
        return JsonObject.of(
                "state_keeper",
                        is(
                                "ready",
                                "next_l2_block",
                                block + 1,
                                "l1_batch",
                                batch,
                                "prev_l2_block_timestamp",
                                timestamp),
                "tree", is("ready", "stage", "main_loop", "next_l1_batch_number", batch),
                "commitment_generator", is("ready", "l1_batch_number", batch - 1),
                "http_api", is("ready"),
                "database", is("ready"));
    }

    private static JsonObject is(String status, Object... namesAndValues) {
        JsonObject details = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            details.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return details.isEmpty()
                ? JsonObject.of("status", status)
                : JsonObject.of("status", status, "details", details);
    }
}
