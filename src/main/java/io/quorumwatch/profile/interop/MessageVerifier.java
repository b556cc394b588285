package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.profile.interop.TrackedMessage.Fetch;
import io.quorumwatch.profile.interop.TrackedMessage.Pass;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.ArrayList;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence for a message and decides its status. One pass is enough to call a message valid, because a matching hash cannot be
 * an accident. A failure counts only when a second pass, which fetches everything again, repeats it; further passes follow while it stands.
 */
record MessageVerifier(ChainRegistry chains, InteropSettings settings, MessageEvents events) {

    private static final long RECHECK_SECONDS = 20;

    /** Updates a message's status from its evidence, and lists what it still needs. */
    void evaluate(ChainFollower chain, TrackedMessage message, long now) {
        message.dirty = false;
        message.fetches = new ArrayList<>();
        if (message.declared == null) {
            Question call = Calls.transaction(message.execution.transaction());
            message.fetches.add(new Fetch(
                    chain,
                    message.undeclaredOnce ? Calls.fresh(call) : call,
                    response -> acceptTransaction(chain, message, response)));
        }
        if (message.pass != null) {
            verify(chain, message, message.pass, now);
        }
        if (message.pass == null && Boolean.TRUE.equals(message.declared)) {
            chain.messages.deactivate(message);
        }
    }

    private void verify(ChainFollower chain, TrackedMessage message, Pass pass, long now) {
        Execution execution = message.execution;
        if (pass.executing == null) {
            fetchHeader(message, pass, chain, execution.block(), block -> pass.executing = block);
        }
        Block block = pass.executing;
        if (execution.block() > chain.heads.height()
                || (block != null && !block.hash().equals(execution.blockHash()))) {
            setStatus(chain, message, message.hasFailed() ? MessageStatus.REPLACED : MessageStatus.ORPHANED, now);
            chain.messages.close(message);
            // If the header was the stale one of the two, the rescan finds the message again.
            chain.coverage.requeue(BlockRange.of(execution.block()));
            return;
        }
        if (block == null) {
            return;
        }
        message.executedAt = block.timestamp();
        Validity result = check(chain, message, pass);
        if (result.isInvalid()) {
            failed(chain, message, pass, result, now);
        } else if (result == Validity.VALID) {
            message.pass = null;
            message.impact = Impact.NONE;
            if (message.validity == Validity.VALID) {
                // Verified again after a reorg, and already counted.
                message.status = MessageStatus.VALID;
            }
            message.validity = result;
            setStatus(chain, message, MessageStatus.VALID, now);
        } else if (result != Validity.PENDING && !message.validity.dependsOnSource()) {
            message.validity = result;
            message.impact = Impact.NONE;
            setStatus(chain, message, MessageStatus.UNWATCHED, now);
        }
    }

    private void failed(ChainFollower chain, TrackedMessage message, Pass pass, Validity result, long now) {
        if (pass.failedAt == 0) {
            pass.failedAt = now;
            if (result == pass.suspected) {
                message.validity = result;
                message.impact = pass.impact.exceeds(message.impact) ? pass.impact : message.impact;
                setStatus(
                        chain,
                        message,
                        message.impact == Impact.DISPUTED ? MessageStatus.DISPUTED : MessageStatus.INVALID,
                        now);
            }
        }
        // The impact is taken before the confirming fetch, so the evidence is at least as new as the heads it relies
        // on.
        Impact impact = Impact.of(message, result, chain, chains);
        boolean credible = impact != Impact.DISPUTED && (!pass.unproven || message.impact != Impact.NONE);
        if ((credible && impact.exceeds(message.impact)) || Math.abs(now - pass.failedAt) >= RECHECK_SECONDS) {
            Pass next = new Pass(impact, result);
            message.pass = next;
            verify(chain, message, next, now);
        }
    }

    private Validity check(ChainFollower chain, TrackedMessage message, Pass pass) {
        ExecutingMessage claim = message.execution.message();
        if (claim == null) {
            return Validity.MALFORMED;
        }
        Identifier id = claim.refersTo();
        Validity early = ValidityRules.beforeFetch(id, message.executedAt, chain, chains, settings);
        if (early != null) {
            return early;
        }
        ChainFollower source = Objects.requireNonNull(chains.source(id.chain()));
        if (pass.source == null) {
            message.sourceMember = source.member;
            fetchHeader(message, pass, source, id.block(), block -> pass.source = block);
        }
        Block block = pass.source;
        if (block == null) {
            return Validity.PENDING;
        }
        if (block.timestamp() != id.timestamp()) {
            return Validity.TIMESTAMP_MISMATCH;
        }
        if (pass.log == Validity.PENDING) {
            fetchLogs(message, claim, pass, source, block);
        }
        return pass.log;
    }

    private void fetchLogs(
            TrackedMessage message, ExecutingMessage claim, Pass pass, ChainFollower source, Block block) {
        String origin = claim.refersTo().origin();
        boolean receipts = pass.needsReceipts;
        Question call = receipts
                ? Calls.allLogs(block, origin, source.history.mayServeReceipts())
                : Calls.sourceLogs(block, origin);
        fetch(message, pass, source, call, response -> {
            if (receipts) {
                acceptReceipts(claim, pass, source, block, response);
            } else {
                acceptLogs(claim, pass, block, response);
            }
            message.sourceMisses = pass.log == Validity.PENDING ? message.sourceMisses + 1 : 0;
        });
        if (message.sourceKeepsFailing()) {
            SpareLogs spare = new SpareLogs(claim, pass, block);
            chains.peers(source).forEach(node -> spare.next(node).ifPresent(message.fetches::add));
        }
    }

    private static void acceptLogs(ExecutingMessage claim, Pass pass, Block block, RpcResponse logs) {
        if (!logs.results().isEmpty()
                || (!logs.failed() && !block.mayHaveLogsOf(claim.refersTo().origin()))) {
            block.requireOwnLogs(logs);
            pass.log = ValidityRules.compare(claim, logs.results());
        } else {
            pass.needsReceipts = true;
            pass.logsEmpty = !logs.failed();
        }
    }

    private static void acceptReceipts(
            ExecutingMessage claim, Pass pass, ChainFollower source, Block block, RpcResponse receipts) {
        pass.needsReceipts = false;
        if (block.isProvenBy(receipts)) {
            block.requireOwnLogs(receipts);
            pass.log = ValidityRules.compare(claim, receipts.results());
            return;
        }
        // If the header suggests that there are logs and the node returns none, the node is at fault and the message
        // stays pending.
        boolean plausible = !receipts.failed()
                && (source.history.mayServeReceipts()
                        ? !block.lacksReceipts(receipts)
                        : block.bloom().signum() == 0);
        if (pass.logsEmpty && plausible) {
            pass.log = Validity.LOG_MISSING;
            pass.unproven = true;
        }
    }

    private void acceptTransaction(ChainFollower chain, TrackedMessage message, RpcResponse response) {
        if (response.results().isEmpty()) {
            return;
        }
        if (message.execution.isDeclaredBy(response.results().get(0))) {
            message.declared = true;
        } else if (message.undeclaredOnce) {
            message.declared = false;
            events.undeclared(chain, message);
        } else {
            message.undeclaredOnce = true;
        }
    }

    private static void fetchHeader(
            TrackedMessage message, Pass pass, ChainFollower node, long number, Consumer<@Nullable Block> target) {
        Block cached = pass.impact == Impact.NONE ? node.heads.header(number) : null;
        if (cached == null) {
            fetch(
                    message,
                    pass,
                    node,
                    Calls.header(Calls.BLOCK, number),
                    response -> target.accept(Block.requested(response)));
        } else {
            target.accept(cached);
        }
    }

    private static void fetch(
            TrackedMessage message, Pass pass, ChainFollower node, Question call, Consumer<RpcResponse> handler) {
        message.fetches.add(new Fetch(node, pass.own(call), response -> {
            pass.responses++;
            message.error = response.failed() ? "node " + node.member + ": " + response.error() : message.error;
            handler.accept(response);
        }));
    }

    private void setStatus(ChainFollower chain, TrackedMessage message, MessageStatus status, long now) {
        MessageStatus previous = message.status;
        if (previous != status) {
            message.status = status;
            message.since = now;
            chain.messages.count(chains.label(message.identifier()), status);
            events.changed(chain, message, previous);
        }
    }
}
