package io.quorumwatch.source.rpc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a profile that sends JSON-RPC calls between scrapes. A session does no I/O and changes only when it receives responses, so
 * replaying the responses reproduces it. Used from one event loop.
 */
public interface RpcSession {

    /** Separates a call's ID from the {@link #epoch} at which it was sent. */
    String EPOCH_SEPARATOR = " @";

    /** The outstanding calls for a member, most urgent first. The stream is lazy, may be very long and may contain duplicates. */
    Stream<Question> calls(String member, Lane lane);

    /** Whether a call is too expensive to share a batch. */
    boolean needsOwnRequest(Question call);

    /** Reduces each result of the response to a request that is sent now; see {@link AnswerParser}. */
    default UnaryOperator<Map<String, String>> resultFilter() {
        return result -> result;
    }

    /** A token that is appended to each call's ID, by which the session recognises responses that became obsolete in flight. */
    String epoch(String member);

    void accept(String member, List<RpcResponse> responses);

    /** Where the checkpoint is stored; null if it is not. */
    @Nullable
    Path checkpointFile();

    /** Marks the start of monitoring, which may be long before a node first responds. Not called in a replay. */
    void begin(Instant now);

    /**
     * Restores the state before the first scrape. May be called on a worker thread.
     *
     * @throws IOException if the checkpoint is damaged or of an unknown version; the state is then unchanged
     */
    void restore(byte[] checkpoint) throws IOException;

    /** Starts without the checkpoint, which exists but cannot be read. */
    void checkpointLost();

    /** Takes a snapshot, which any thread may then serialise. */
    Callable<byte[]> checkpoint();

    /** Reports the outcome of the latest write. */
    void checkpointWritten(boolean succeeded);
}
