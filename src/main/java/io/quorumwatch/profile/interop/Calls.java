package io.quorumwatch.profile.interop;

import io.quorumwatch.source.rpc.Question;
import java.util.List;
import java.util.Map;

/** The JSON-RPC calls. Each ID consists of a kind and its arguments, so a recorded response can be understood without its request. */
final class Calls {

    static final String HEAD = "head";
    static final String CHAIN = "chain";
    static final String SAFE = "safe";
    static final String FINALIZED = "finalized";
    static final String BLOCK = "block";
    static final String ANCHOR = "anchor";
    static final String RANGE = "range";
    static final String INBOX_LOGS = "executed";
    static final String INBOX_RECEIPTS = "executed-receipts";
    static final String SOURCE_LOGS = "logs";
    static final String SOURCE_RECEIPTS = "logs-receipts";
    static final String TRANSACTION = "transaction";
    static final String PROBE = "probe";
    static final String PROBE_RECEIPTS = "probe-receipts";
    static final String RECEIPT_SUPPORT = "receipt-support";

    /** The result fields that are read. */
    static final List<String> FIELDS = List.of(
            "value",
            "number",
            "hash",
            "parentHash",
            "timestamp",
            "logsBloom",
            "gasUsed",
            "address",
            "blockNumber",
            "blockHash",
            "logIndex",
            "transactionHash",
            "topics",
            "data",
            "accessList",
            LogFilter.KEPT,
            LogFilter.PAYLOAD_HASH);

    private Calls() {}

    static Question head() {
        return header(HEAD, "latest");
    }

    static Question chainId() {
        return new Question(CHAIN, "eth_chainId", List.of());
    }

    static Question header(String id, String tag) {
        return new Question(id, "eth_getBlockByNumber", List.of(tag, false));
    }

    static Question header(String kind, long number) {
        return header(kind + " " + Hex.of(number), Hex.of(number));
    }

    static Question range(BlockRange range) {
        String from = Hex.of(range.from());
        String to = Hex.of(range.to());
        return logs(
                RANGE + " " + from + " " + to,
                Map.of(
                        "fromBlock",
                        from,
                        "toBlock",
                        to,
                        "address",
                        ExecutingMessage.INBOX,
                        "topics",
                        List.of(ExecutingMessage.EVENT)));
    }

    static Question inboxLogs(Block block) {
        return logs(
                id(INBOX_LOGS, block),
                Map.of(
                        "blockHash",
                        block.hash(),
                        "address",
                        ExecutingMessage.INBOX,
                        "topics",
                        List.of(ExecutingMessage.EVENT)));
    }

    static Question sourceLogs(Block block, String origin) {
        return logs(id(SOURCE_LOGS, block) + " " + origin, Map.of("blockHash", block.hash(), "address", origin));
    }

    /** Every log of a block: from its receipts, or from an unfiltered query on a node without them. */
    static Question allLogs(Block block, String origin, boolean receipts) {
        return withSuffix(
                receipts
                        ? receipts(SOURCE_RECEIPTS, block)
                        : logs(id(SOURCE_RECEIPTS, block), Map.of("blockHash", block.hash())),
                origin);
    }

    static Question receipts(String kind, Block block) {
        return new Question(id(kind, block), "eth_getBlockReceipts", List.of(block.hash()));
    }

    static Question transaction(String hash) {
        return new Question(TRANSACTION + " " + hash, "eth_getTransactionByHash", List.of(hash));
    }

    /** The same call under another ID, so that the response to the first fetch cannot confirm itself. */
    static Question fresh(Question call) {
        return withSuffix(call, "fresh");
    }

    static String kind(String id) {
        int end = id.indexOf(' ');
        return end < 0 ? id : id.substring(0, end);
    }

    /** An argument of an ID, counted from 1; empty if there is none. */
    static String argument(String id, int index) {
        String[] words = id.split(" ", -1);
        return index < words.length ? words[index] : "";
    }

    /** The block number that is an ID's first argument. */
    static long number(String id) {
        return Hex.number(argument(id, 1));
    }

    private static String id(String kind, Block block) {
        return kind + " " + Hex.of(block.number()) + " " + block.hash();
    }

    private static Question logs(String id, Map<String, Object> filter) {
        return new Question(id, "eth_getLogs", List.of(filter));
    }

    private static Question withSuffix(Question call, String suffix) {
        return new Question(call.id() + " " + suffix, call.method(), call.params());
    }
}
