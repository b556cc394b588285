package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageReport;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An open message: its last confirmed result, and the evidence that {@link MessageVerifier} is collecting. */
final class TrackedMessage {

    /** An immutable snapshot, for checkpoints and the API. */
    record State(
            Execution execution,
            MessageStatus status,
            Validity validity,
            Impact impact,
            @Nullable Boolean declared,
            @Nullable String sourceMember,
            long since) {

        MessageReport report(String member, String chain) {
            ExecutingMessage message = execution.message();
            MessageReport.SourceLog source = null;
            if (message != null) {
                Identifier id = message.refersTo();
                source = new MessageReport.SourceLog(
                        Hex.decimal(id.chain()),
                        id.block(),
                        id.logIndex(),
                        id.timestamp(),
                        id.origin(),
                        message.payloadHash());
            }
            return new MessageReport(
                    member,
                    chain,
                    execution.block(),
                    execution.blockHash(),
                    execution.logIndex(),
                    execution.transaction(),
                    status,
                    validity.isInvalid() ? validity.word() : null,
                    declared,
                    impact == Impact.CROSS_SAFE,
                    Instant.ofEpochSecond(since),
                    source);
        }
    }

    /** An outstanding call, and how its response becomes evidence. */
    record Fetch(ChainFollower node, Question call, Consumer<RpcResponse> handler) {}

    /** The evidence of one verification pass. */
    static final class Pass {
        /** What this pass proves if it repeats {@link #suspected}; {@code NONE} for a first pass, which may use cached headers. */
        final Impact impact;

        final Validity suspected;

        @Nullable
        Block executing;

        @Nullable
        Block source;

        Validity log = Validity.PENDING;
        boolean needsReceipts;
        boolean logsEmpty;

        /** How many responses the executing node and the source node have given. */
        int responses;

        /** The other nodes of the source chain whose next call is for all logs of the block. */
        final Set<String> sparesForReceipts = new HashSet<>();

        /** The log appears to be missing, but only empty responses say so. */
        boolean unproven;

        /** When the pass ended with a failure; 0 before. */
        long failedAt;

        Pass(Impact impact, Validity suspected) {
            this.impact = impact;
            this.suspected = suspected;
        }

        /** The call under the ID that this pass uses. */
        Question own(Question call) {
            return impact == Impact.NONE ? call : Calls.fresh(call);
        }
    }

    /** The calls for logs and for receipts, and one retry. */
    private static final int MAX_SOURCE_MISSES = 3;

    final Execution execution;

    /** When this process first had the message, so that downtime does not count towards retention. */
    final long loadedAt;

    MessageStatus status = MessageStatus.PENDING;
    Validity validity = Validity.PENDING;
    Impact impact = Impact.NONE;
    long since;
    long executedAt;

    @Nullable
    Boolean declared;

    boolean undeclaredOnce;

    /** The member whose responses the result rests on. */
    @Nullable
    String sourceMember;

    /** Null while the result stands and there is nothing to verify. */
    @Nullable
    Pass pass = new Pass(Impact.NONE, Validity.PENDING);

    List<Fetch> fetches = List.of();

    /** The latest error of a call for its headers or logs, with the name of the node. */
    @Nullable
    String error;

    /** Consecutive responses of the source node that lacked the logs. It outlasts a pass, because failing calls are retried ever more slowly. */
    int sourceMisses;

    /** Whether the evidence has changed since the message was last evaluated. */
    boolean dirty = true;

    TrackedMessage(Execution execution, long now) {
        this.execution = execution;
        loadedAt = now;
        since = now;
    }

    TrackedMessage(State state, long now) {
        this(state.execution(), now);
        status = state.status();
        validity = state.validity();
        impact = state.impact();
        declared = state.declared();
        sourceMember = state.sourceMember();
        since = state.since();
        if (status == MessageStatus.VALID && Boolean.TRUE.equals(declared)) {
            pass = null;
        }
    }

    State state() {
        return new State(execution, status, validity, impact, declared, sourceMember, since);
    }

    @Nullable
    Identifier identifier() {
        ExecutingMessage message = execution.message();
        return message == null ? null : message.refersTo();
    }

    /** Discards the evidence. A failure stands until new evidence refutes it; a success does not. */
    void reverify(long now) {
        pass = new Pass(Impact.NONE, Validity.PENDING);
        fetches = List.of();
        dirty = true;
        if (status == MessageStatus.VALID) {
            status = MessageStatus.PENDING;
            since = now;
        }
    }

    /** Takes the responses that this message was waiting for. */
    void accept(ChainFollower node, Map<String, RpcResponse> responses) {
        for (Fetch fetch : fetches) {
            RpcResponse response =
                    fetch.node().equals(node) ? responses.get(fetch.call().id()) : null;
            if (response != null) {
                dirty = true;
                try {
                    fetch.handler().accept(response);
                } catch (IllegalArgumentException malformed) {
                    fetch.handler().accept(RpcResponse.failure(response.id(), "malformed response", 0));
                }
            }
        }
    }

    boolean sourceKeepsFailing() {
        return sourceMisses >= MAX_SOURCE_MISSES;
    }

    boolean isUndeclared() {
        return Boolean.FALSE.equals(declared);
    }

    boolean hasFailed() {
        return impact != Impact.NONE || isUndeclared();
    }

    boolean isUndecided() {
        return !hasFailed() && (status == MessageStatus.PENDING || declared == null);
    }

    /** Seconds in the current status while this process was running. */
    long age(long now) {
        return now - Math.max(since, loadedAt);
    }
}
