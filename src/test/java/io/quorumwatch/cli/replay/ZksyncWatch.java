package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A mock zksync chain that seals a block a second and a batch a minute. Each member is named after its role. */
final class ZksyncWatch extends VirtualWatch {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int INTERVAL_SECONDS = 10;

    final Set<String> stopped = new HashSet<>();

    /** The components of the external node that are not ready, with their status. */
    final Map<String, String> statuses = new HashMap<>();

    /** How many blocks the external node trails by. Its height never falls. */
    int trail;

    private final List<String> members;
    private int second;
    private long localBlock;

    ZksyncWatch(String... members) {
        super(
                "clusters:\n- name: era\n  profile: zksync\n  members:\n"
                        + List.of(members).stream()
                                .map(name ->
                                        "  - {name: %1$s, role: %1$s, metrics: 'http://%1$s.test'}\n".formatted(name))
                                .collect(Collectors.joining()),
                START,
                profile -> FamilyFilter.NONE);
        this.members = List.of(members);
    }

    void run(int seconds) {
        for (int end = second + seconds; second < end; second += INTERVAL_SECONDS) {
            Instant now = START.plusSeconds(second);
            long head = 60_000L + second;
            localBlock = Math.max(localBlock, head - trail);
            for (String member : members) {
                JsonObject health = member.equals("main") ? mainNode(head) : externalNode(head);
                int code = Set.of("ready", "affected").contains(health.getString("status")) ? 200 : 503;
                look(
                        stopped.contains(member)
                                ? RecordedLooks.of(1, now, now, member, ScrapeFailure.REFUSED, 0, "", false)
                                : RecordedLooks.of(
                                        1,
                                        now,
                                        now,
                                        member,
                                        ScrapeFailure.ofStatus(code),
                                        code,
                                        health.encode(),
                                        false));
            }
        }
    }

    private static JsonObject mainNode(long head) {
        JsonObject transaction = JsonObject.of("created_at_timestamp", head);
        return JsonObject.of(
                "status",
                "ready",
                "components",
                JsonObject.of(
                        "state_keeper", ready(JsonObject.of("next_l2_block", head + 1, "l1_batch", head / 60)),
                        "eth_tx_aggregator", ready(JsonObject.of("last_saved_tx", transaction)),
                        "eth_tx_manager",
                                ready(JsonObject.of("last_finalized_tx", transaction, "finalized_block", head))));
    }

    private JsonObject externalNode(long head) {
        long batch = localBlock / 60;
        JsonObject components = JsonObject.of(
                "sync_state", ready(JsonObject.of("local_block", localBlock, "main_node_block", head)),
                "connection_pool", ready(JsonObject.of("max_size", 50, "pool_size", 10)),
                "tree", ready(JsonObject.of("next_l1_batch_number", batch)),
                "http_api", ready(new JsonObject()),
                "main_node_http_rpc", ready(new JsonObject()),
                "reorg_detector", ready(JsonObject.of("last_correct_miniblock", localBlock)),
                "batch_status_updater",
                        ready(JsonObject.of(
                                "last_committed_l1_batch", batch - 1,
                                "last_proven_l1_batch", batch - 1,
                                "last_executed_l1_batch", batch - 1)));
        statuses.forEach((name, status) -> components.getJsonObject(name).put("status", status));
        return JsonObject.of(
                "status", statuses.values().stream().findFirst().orElse("ready"), "components", components);
    }

    private static JsonObject ready(JsonObject details) {
        return JsonObject.of("status", "ready", "details", details);
    }
}
