package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.rpc.RpcResponse;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A block header.
 *
 * @param timestamp epoch seconds
 * @param bloom the log bloom filter; zero if the block has no logs, or if the chain does not fill it in
 * @param gasUsed negative if the node does not report it
 */
record Block(long number, String hash, String parent, long timestamp, BigInteger bloom, long gasUsed) {

    private static final int BLOOM_BYTES = 256;
    private static final int BITS_PER_ITEM = 3;

    /** Leaves room for arithmetic on numbers and timestamps. */
    private static final int MAX_BITS = 53;

    private static final BigInteger EXECUTION = bits(ExecutingMessage.INBOX).or(bits(ExecutingMessage.EVENT));

    /** Returns null if the call failed or its result is not a header. */
    static @Nullable Block of(RpcResponse response) {
        try {
            return response.results().isEmpty() ? null : of(response.results().get(0));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    /** Like {@link #of(RpcResponse)}, and null if the header does not have the requested number. */
    static @Nullable Block requested(RpcResponse response) {
        Block block = of(response);
        return block != null && block.number() == Calls.number(response.id()) ? block : null;
    }

    static Block of(Labels fields) {
        long number = Hex.number(text(fields, "number"));
        long timestamp = Hex.number(text(fields, "timestamp"));
        if ((number | timestamp) >>> MAX_BITS != 0) {
            throw new IllegalArgumentException("number or timestamp out of range");
        }
        String bloom = fields.get("logsBloom");
        String gas = fields.get("gasUsed");
        return new Block(
                number,
                Hex.hash(text(fields, "hash")),
                Hex.hash(text(fields, "parentHash")),
                timestamp,
                bloom != null && bloom.length() == 2 + 2 * BLOOM_BYTES
                        ? new BigInteger(1, Hex.bytes(bloom))
                        : BigInteger.ZERO,
                gas == null ? -1 : Hex.number(gas));
    }

    static String text(Labels fields, String name) {
        String text = fields.get(name);
        if (text == null) {
            throw new IllegalArgumentException("missing field " + name);
        }
        return text;
    }

    /** Whether the header leaves open that the block contains executing messages. */
    boolean mayExecute() {
        return mayContain(EXECUTION);
    }

    /** Whether the header leaves open that an address emitted logs. */
    boolean mayHaveLogsOf(String address) {
        return mayContain(bits(address));
    }

    private boolean mayContain(BigInteger bits) {
        return bloom.signum() == 0 || bloom.and(bits).equals(bits);
    }

    /** Whether a response to {@code eth_getBlockReceipts} shows that the node has lost this block's receipts. */
    boolean lacksReceipts(RpcResponse receipts) {
        return receipts.isNull() || (!receipts.failed() && receipts.results().isEmpty() && gasUsed > 0);
    }

    /** Whether a response to {@code eth_getBlockReceipts} proves which logs this block has. */
    boolean isProvenBy(RpcResponse receipts) {
        return !receipts.results().isEmpty() || (!receipts.failed() && gasUsed == 0 && bloom.signum() == 0);
    }

    /** Rejects a response that is not a list of this block's logs or receipts. */
    void requireOwnLogs(RpcResponse response) {
        for (Labels result : response.results()) {
            String owner = result.get("blockHash");
            boolean incomplete = result.get("logIndex") != null && result.get("address") == null;
            if (incomplete || result.get("value") != null || (owner != null && !owner.equalsIgnoreCase(hash))) {
                throw new IllegalArgumentException("not the logs of the requested block");
            }
        }
    }

    /** A smaller copy for checkpoints. */
    Block withoutBloom() {
        return new Block(number, hash, parent, timestamp, BigInteger.ZERO, -1);
    }

    private static BigInteger bits(String item) {
        ByteBuffer hash = ByteBuffer.wrap(MessageHash.keccak(Hex.bytes(item)));
        BigInteger bits = BigInteger.ZERO;
        for (int i = 0; i < BITS_PER_ITEM; i++) {
            bits = bits.setBit(hash.getShort() & (8 * BLOOM_BYTES - 1));
        }
        return bits;
    }
}
