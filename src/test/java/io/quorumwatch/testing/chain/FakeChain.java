package io.quorumwatch.testing.chain;

import static io.quorumwatch.testing.CrossChainMessage.EVENT;
import static io.quorumwatch.testing.CrossChainMessage.INBOX;
import static io.quorumwatch.testing.CrossChainMessage.SENDER;

import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.CrossChainMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** An in-memory chain with two-second blocks. Only logs and fork points are stored, so days of history cost almost nothing. */
public final class FakeChain {

    public static final int BLOCK_SECONDS = 2;

    /** A log, with the access list of its transaction. */
    record Log(
            String address,
            List<String> topics,
            String data,
            String transaction,
            Map<String, List<String>> accessList) {}

    public final long id;

    /** How far the tags trail the head. They never move back. */
    public long safeDepth = 30;

    public long finalizedDepth = 900;

    final NavigableMap<Long, List<Log>> logs = new TreeMap<>();
    final Map<String, Log> transactions = new HashMap<>();

    private final NavigableMap<Long, Long> forks = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
    private final long genesisTime;
    private long height;
    private long safe;
    private long finalized;
    private long serial;

    public FakeChain(long id, Instant genesis) {
        this.id = id;
        genesisTime = genesis.getEpochSecond();
    }

    public long height() {
        return height;
    }

    public long safe() {
        return safe;
    }

    public long finalized() {
        return finalized;
    }

    public long timestamp(long block) {
        return genesisTime + BLOCK_SECONDS * block;
    }

    /** Ends in the block number. */
    public String hash(long block) {
        return word(0, Objects.requireNonNull(forks.floorEntry(block)).getValue(), block);
    }

    private String word(long kind, long high, long low) {
        HexFormat hex = HexFormat.of();
        return "0x" + hex.toHexDigits(kind) + hex.toHexDigits(id) + hex.toHexDigits(high) + hex.toHexDigits(low);
    }

    public void mineUntil(Instant time) {
        height = Math.max(height, (time.getEpochSecond() - genesisTime) / BLOCK_SECONDS);
        safe = Math.max(safe, height - safeDepth);
        finalized = Math.max(finalized, height - finalizedDepth);
    }

    /** Emits a log in the next block. */
    public CrossChainMessage send(String payload) {
        int index = add(new Log(SENDER, List.of(), CrossChainMessage.hex(payload), word(1, 0, ++serial), Map.of()));
        return new CrossChainMessage(id, height + 1, index, timestamp(height + 1), CrossChainMessage.hash(payload));
    }

    /** Repeats the last log of the next block. */
    public void repeatLastLog(int times) {
        List<Log> block = Objects.requireNonNull(logs.get(height + 1));
        block.addAll(Collections.nCopies(times, block.get(block.size() - 1)));
    }

    /** Executes a message in the next block, and returns the transaction hash. */
    @CanIgnoreReturnValue
    public String execute(CrossChainMessage message) {
        return execute(message, Map.of(INBOX, List.of(message.checksum())));
    }

    @CanIgnoreReturnValue
    public String execute(CrossChainMessage message, Map<String, List<String>> accessList) {
        Log log = new Log(
                INBOX, List.of(EVENT, message.payloadHash()), message.identifier(), word(1, 0, ++serial), accessList);
        add(log);
        return log.transaction();
    }

    @CanIgnoreReturnValue
    private int add(Log log) {
        List<Log> block = logs.computeIfAbsent(height + 1, number -> new ArrayList<>());
        block.add(log);
        transactions.put(log.transaction(), log);
        return block.size() - 1;
    }

    /** Replaces the newest blocks with empty ones. */
    public void reorganise(long depth) {
        long from = height - depth + 1;
        logs.tailMap(from).values().forEach(block -> block.forEach(log -> transactions.remove(log.transaction())));
        logs.tailMap(from).clear();
        forks.tailMap(from).clear();
        forks.put(from, ++serial);
    }

    public boolean contains(String transaction) {
        return transactions.containsKey(transaction);
    }
}
