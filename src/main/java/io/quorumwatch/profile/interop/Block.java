package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import java.util.Arrays;

/**
 * The head of a block.
 *
 * @param number its height
 * @param parent the hash of the block below it
 * @param timestamp its time in epoch seconds
 * @param mayExecute whether it may hold messages that are executed
 */
record Block(long number, String hash, String parent, long timestamp, boolean mayExecute) {

    private static final int BLOOM_BYTES = 256;

    /** The bits of each item that a bloom filter of logs has. */
    private static final int PAIRS = 3;

    private static final int BIT_MASK = 8 * BLOOM_BYTES - 1;

    /** What the bloom filter of a block has where the inbox has logged an execution. */
    private static final byte[] EXECUTION = bloom(ExecutingMessage.INBOX, ExecutingMessage.EVENT);

    /** Reads one from an answer; throws when it is none. */
    static Block of(Labels fields) {
        long number = Hex.number(text(fields, "number"));
        long timestamp = Hex.number(text(fields, "timestamp"));
        if (number < 0 || timestamp < 0) {
            throw new IllegalArgumentException("too large");
        }
        String bloom = fields.get("logsBloom");
        return new Block(
                number,
                Hex.hash(text(fields, "hash")),
                Hex.hash(text(fields, "parentHash")),
                timestamp,
                bloom == null || mayExecute(Hex.bytes(bloom)));
    }

    static String text(Labels fields, String name) {
        String text = fields.get(name);
        if (text == null) {
            throw new IllegalArgumentException("without " + name);
        }
        return text;
    }

    /** An empty filter says nothing: some chains do not fill it in. */
    private static boolean mayExecute(byte[] bloom) {
        if (bloom.length != BLOOM_BYTES || Arrays.equals(bloom, new byte[BLOOM_BYTES])) {
            return true;
        }
        for (int i = 0; i < BLOOM_BYTES; i++) {
            if ((bloom[i] & EXECUTION[i]) != EXECUTION[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte[] bloom(String... items) {
        byte[] bloom = new byte[BLOOM_BYTES];
        for (String item : items) {
            byte[] hash = MessageHash.keccak(Hex.bytes(item));
            for (int pair = 0; pair < PAIRS; pair++) {
                int bit = ((hash[2 * pair] & 0xff) << 8 | (hash[2 * pair + 1] & 0xff)) & BIT_MASK;
                bloom[BLOOM_BYTES - 1 - bit / 8] |= (byte) (1 << bit % 8);
            }
        }
        return bloom;
    }
}
