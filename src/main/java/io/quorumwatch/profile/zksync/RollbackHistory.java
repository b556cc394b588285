package io.quorumwatch.profile.zksync;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Detects that a node has reverted blocks. Its reorg detector exits as soon as it has located a reorg, so the lower height is all that remains. */
final class RollbackHistory {

    private static final Duration REPORT_FOR = Duration.ofMinutes(30);

    /** A restart re-executes the open batch, which also lowers the height. Without batch numbers, only a larger drop counts. */
    private static final int RESTART_BLOCKS = 1000;

    private double block = Double.NaN;
    private double batch = Double.NaN;
    private boolean reorgDetected;
    private @Nullable String rollback;
    private Instant reportUntil = Instant.MIN;

    /** The height before the latest rollback, if the main node still had it and no reorg was detected; otherwise NaN. */
    private double intactHeight = Double.NaN;

    /** Describes a recent rollback; null if there was none. */
    @Nullable
    String update(NodeHealth health, Instant now) {
        double drop = block - health.block();
        double batchDrop = batch - health.openBatch();
        if (drop > 0 && (reorgDetected || (Double.isNaN(batchDrop) ? drop > RESTART_BLOCKS : batchDrop > 1))) {
            report("rolled back from block " + (long) block + " to " + (long) health.block(), now);
            boolean intact = !reorgDetected && health.detail(NodeHealth.SYNC, "main_node_block") >= block;
            intactHeight = intact ? block : Double.NaN;
        }
        if (!Double.isNaN(health.block())) {
            block = health.block();
            batch = health.openBatch();
            reorgDetected &= !NodeHealth.READY.equals(health.components().get(NodeHealth.REORG_DETECTOR));
        }
        reorgDetected |= health.isAffected(NodeHealth.REORG_DETECTOR);
        return now.isBefore(reportUntil) ? rollback : null;
    }

    /** Whether the main node and this peer have both kept the blocks that this node lost. */
    boolean lostBlocksKeptBy(RollbackHistory peer, Instant now) {
        return now.isBefore(reportUntil)
                && !now.isBefore(peer.reportUntil)
                && !peer.reorgDetected
                && peer.block >= intactHeight;
    }

    void report(String text, Instant at) {
        rollback = text;
        reportUntil = at.plus(REPORT_FOR);
    }
}
