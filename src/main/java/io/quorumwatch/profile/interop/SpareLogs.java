package io.quorumwatch.profile.interop;

import io.quorumwatch.profile.interop.TrackedMessage.Fetch;
import io.quorumwatch.profile.interop.TrackedMessage.Pass;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.Optional;

/**
 * Asks another node of the source chain for the logs that the source node does not return. The source node still chooses the block, and the
 * hash fixes its logs, so any node that has that block can supply them. A node that lags or prunes returns nothing, so only logs count.
 *
 * @param block the source node's header
 */
record SpareLogs(ExecutingMessage claim, Pass pass, Block block) {

    /** The next call to that node; empty if it does not have the block. */
    Optional<Fetch> next(ChainFollower node) {
        if (node.heads.height() < block.number()) {
            return Optional.empty();
        }
        Block own = node.heads.header(block.number());
        if (own == null) {
            // The node's follower caches the response.
            return Optional.of(new Fetch(node, Calls.header(Calls.BLOCK, block.number()), response -> {}));
        }
        if (!own.hash().equals(block.hash())) {
            return Optional.empty();
        }
        String origin = claim.refersTo().origin();
        Question call = pass.sparesForReceipts.contains(node.member)
                ? Calls.allLogs(block, origin, node.history.mayServeReceipts())
                : Calls.sourceLogs(block, origin);
        return Optional.of(new Fetch(node, pass.own(call), response -> accept(node, response)));
    }

    private void accept(ChainFollower node, RpcResponse response) {
        if (!response.results().isEmpty()) {
            block.requireOwnLogs(response);
            pass.log = ValidityRules.compare(claim, response.results());
        } else if (!pass.sparesForReceipts.remove(node.member)) {
            pass.sparesForReceipts.add(node.member);
        }
    }
}
