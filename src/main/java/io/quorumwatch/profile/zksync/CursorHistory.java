package io.quorumwatch.profile.zksync;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the components of one node that have work and make no progress. The node itself reports a deadlocked component as ready. */
final class CursorHistory {

    /** Batches reach L1 with a delay; without the committed batch, the consistency checker may trail by this many. */
    private static final int UNCOMMITTED_BATCHES = 100;

    /** A component at a position, and since when it has been there with work waiting. */
    record Stall(String component, Object position, Instant since) {}

    private Map<String, Stall> stalls = Map.of();

    /** Returns the components that are behind, longest first. */
    List<Stall> update(NodeHealth health, Instant now) {
        Map<String, Stall> next = new TreeMap<>();
        behind(health).forEach((component, position) -> {
            Stall previous = stalls.get(component);
            next.put(
                    component,
                    previous != null && previous.position().equals(position)
                            ? previous
                            : new Stall(component, position, now));
        });
        stalls = next;
        return next.values().stream().sorted(Comparator.comparing(Stall::since)).toList();
    }

    private static Map<String, Object> behind(NodeHealth health) {
        Map<String, Object> positions = new HashMap<>();
        if (health.isRecovering()) {
            return positions;
        }
        double committed = health.committedBatch();
        double openBatch = Double.isNaN(health.openBatch()) ? committed + 1 : health.openBatch();
        double tree = health.detail(NodeHealth.TREE, "next_l1_batch_number");
        record Cursor(String component, String name, double target) {}
        for (Cursor cursor : List.of(
                new Cursor(NodeHealth.TREE, "next_l1_batch_number", openBatch - 1),
                new Cursor("commitment_generator", "l1_batch_number", tree - 2),
                // Newer releases have renamed miniblocks to L2 blocks.
                new Cursor(NodeHealth.REORG_DETECTOR, "last_correct_miniblock", health.block() - 2),
                new Cursor(NodeHealth.REORG_DETECTOR, "last_correct_l2_block", health.block() - 2),
                new Cursor(
                        NodeHealth.CONSISTENCY_CHECKER,
                        "last_checked_batch",
                        Double.isNaN(committed) ? openBatch - UNCOMMITTED_BATCHES : committed - 1))) {
            double position = health.detail(cursor.component(), cursor.name());
            if (position < cursor.target()) {
                positions.put(cursor.component(), position);
            }
        }
        if (health.isAffected(NodeHealth.TREE)) {
            positions.put(NodeHealth.TREE, health.detailsOf(NodeHealth.TREE));
        }
        return positions;
    }
}
