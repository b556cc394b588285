package io.quorumwatch.lab.interop;

import static io.quorumwatch.testing.CrossChainMessage.INBOX;
import static io.quorumwatch.testing.CrossChainMessage.SENDER;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.CrossChainMessage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Stands in for a chain's rollup nodes: makes a block every two seconds, sends it to each node, and moves the safe and finalized tags. */
final class OpChain implements AutoCloseable {

    private static final int BLOCK_SECONDS = 2;
    private static final int SAFE_DEPTH = 8;
    private static final int FINALIZED_DEPTH = 30;
    private static final String VALIDATE_MESSAGE = "0xab4d6f75";

    final List<GethNode> nodes = new ArrayList<>();

    /** Whether blocks become safe and finalized. */
    volatile boolean promoting = true;

    private final long id;
    private final long genesisTime;

    /** The arguments of {@code lab_build} for each block from 1. */
    private final List<JsonObject> blocks = new ArrayList<>();

    private final Undo sequencer;
    private int safe;
    private int finalized;
    private int fork;

    OpChain(long id, long genesisTime, int nodeCount, String... flags) {
        this.id = id;
        this.genesisTime = genesisTime;
        for (int i = 0; i < nodeCount; i++) {
            nodes.add(new GethNode(id, genesisTime, flags));
        }
        advance();
        sequencer = Time.repeat(Duration.ofSeconds(1), this::advance);
    }

    private long timestamp(long block) {
        return genesisTime + BLOCK_SECONDS * block;
    }

    private synchronized void advance() {
        while (timestamp(blocks.size() + 1L) * 1000 <= Time.now()) {
            append(List.of());
        }
        for (GethNode node : nodes) {
            if (node.following) {
                blocks.subList(node.height(), blocks.size())
                        .forEach(block -> node.build(node.forking ? onWrongFork(block) : block));
            }
        }
    }

    private static JsonObject onWrongFork(JsonObject block) {
        return new JsonObject().mergeIn(block).put("fork", Integer.MAX_VALUE).put("calls", List.of());
    }

    /** Has the node sync the right chain from its genesis. */
    void resync(GethNode node) {
        stopFeeding(node);
        node.wipe();
        node.forking = false;
        node.following = true;
    }

    private void append(List<JsonObject> calls) {
        int number = blocks.size() + 1;
        if (promoting) {
            safe = Math.max(safe, number - SAFE_DEPTH);
            finalized = Math.max(finalized, number - FINALIZED_DEPTH);
        }
        blocks.add(JsonObject.of("number", number, "safe", safe, "finalized", finalized, "fork", fork, "calls", calls));
    }

    /** Builds the next block at once, and returns its number. */
    private synchronized int include(JsonObject call) {
        append(List.of(call));
        int number = blocks.size();
        advance();
        return number;
    }

    /** Logs the text so many times in one block, and returns the last log. */
    CrossChainMessage send(String text, int times) {
        long gas = 200_000 + times * (500L + 8L * text.length());
        int block = include(
                JsonObject.of("to", SENDER, "data", CrossChainMessage.hex(text), "value", times - 1, "gas", gas));
        return new CrossChainMessage(id, block, times - 1, timestamp(block), CrossChainMessage.hash(text));
    }

    /** Calls the inbox, which reverts unless the message is declared. Returns the number of the block. */
    @CanIgnoreReturnValue
    int execute(CrossChainMessage message, boolean declared) {
        Time.require(
                "the source block is in the past", InteropLab.TIMEOUT, () -> Time.now() > message.timestamp() * 1000);
        advance();
        String data = VALIDATE_MESSAGE
                + message.identifier().substring(2)
                + message.payloadHash().substring(2);
        List<?> accessList =
                declared ? List.of(Map.of("address", INBOX, "storageKeys", List.of(message.checksum()))) : List.of();
        return include(JsonObject.of("to", INBOX, "data", data, "gas", 200_000, "accessList", accessList));
    }

    /** Replaces this block and all later ones with deposit-only blocks. */
    synchronized void replaceFrom(long block) {
        int height = blocks.size();
        blocks.subList((int) block - 1, height).clear();
        fork++;
        while (blocks.size() < height) {
            append(List.of());
        }
        nodes.forEach(node -> blocks.subList((int) block - 1, height).forEach(node::build));
    }

    /** Returns once no block is on its way to the node. */
    synchronized void stopFeeding(GethNode node) {
        node.following = false;
    }

    @Override
    public void close() {
        try {
            sequencer.close();
        } finally {
            nodes.forEach(GethNode::close);
        }
    }
}
