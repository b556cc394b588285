package io.quorumwatch.testing.chain;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.CrossChainMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A JSON-RPC provider for a {@link FakeChain}, with the limits and faults of real ones. Every block has a saturated bloom filter. */
public final class FakeNode {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BLOOM = "0x" + "ff".repeat(256);

    /** An HTTP response. */
    public record Reply(int status, @Nullable String retryAfter, String body) {}

    /** A call and the blocks that it concerns; -1 if it concerns none. */
    public record Call(String method, JsonNode argument, long from, long to) {
        public boolean isLogs() {
            return method.equals("eth_getLogs");
        }

        public boolean isReceipts() {
            return method.equals("eth_getBlockReceipts");
        }

        public boolean reads(long block) {
            return (isLogs() || isReceipts()) && from <= block && block <= to;
        }
    }

    public FakeChain chain;
    public boolean down;
    public Duration latency = Duration.ofMillis(20);
    public int batchLimit = Integer.MAX_VALUE;
    public int batchStatus = 413;
    public long rangeLimit = Long.MAX_VALUE;
    public int callsPerMinute = Integer.MAX_VALUE;
    public boolean reversed;
    public boolean receipts = true;

    /** The node has synced no further than this. */
    public long syncedTo = Long.MAX_VALUE;

    /** Below this block, log queries come back empty and receipts are null. */
    public long receiptsFrom;

    public Predicate<Call> fails = call -> false;
    public String error = "backend response too large";
    public Predicate<Call> returnsNull = call -> false;
    public Predicate<Call> returnsEmpty = call -> false;

    public int requests;
    public int calls;

    /** The blocks whose executing messages the node has returned truthfully. */
    public final BitSet served = new BitSet();

    private long minute;
    private int callsThisMinute;

    public FakeNode(FakeChain chain) {
        this.chain = chain;
    }

    public Reply handle(String body, Instant now) {
        JsonNode request;
        try {
            request = JSON.readTree(body);
        } catch (JsonProcessingException invalid) {
            throw new AssertionError(invalid);
        }
        int size = request.isArray() ? request.size() : 1;
        requests++;
        calls += size;
        if (size > batchLimit) {
            return new Reply(
                    batchStatus,
                    null,
                    failure(JSON.createObjectNode().putNull("id"), -32014, "too many RPC calls in batch request")
                            .toString());
        }
        callsThisMinute = size + (minute == now.getEpochSecond() / 60 ? callsThisMinute : 0);
        minute = now.getEpochSecond() / 60;
        if (callsThisMinute > callsPerMinute) {
            return new Reply(429, Long.toString(60 - now.getEpochSecond() % 60), "");
        }
        if (!request.isArray()) {
            return new Reply(200, null, respond(request).toString());
        }
        ArrayNode responses = JSON.createArrayNode();
        request.forEach(call -> responses.insert(reversed ? 0 : responses.size(), respond(call)));
        return new Reply(200, null, responses.toString());
    }

    private ObjectNode respond(JsonNode request) {
        ObjectNode response = JSON.createObjectNode().put("jsonrpc", "2.0").set("id", request.get("id"));
        String method = request.get("method").asText();
        JsonNode argument = request.path("params").path(0);
        String hash = method.equals("eth_getBlockReceipts")
                ? argument.asText()
                : argument.path("blockHash").asText();
        long from = method.equals("eth_getBlockByNumber")
                ? number(argument.asText())
                : hash.isEmpty()
                        ? Long.decode(argument.path("fromBlock").asText("-1"))
                        : Long.parseLong(hash.substring(50), 16);
        Call call = new Call(
                method,
                argument,
                from,
                argument.has("toBlock") ? Long.decode(argument.get("toBlock").asText()) : from);
        if (call.isReceipts() && !receipts) {
            return failure(response, -32601, "method not found");
        }
        if (fails.test(call)) {
            return failure(response, -32000, error);
        }
        if (call.to() - from >= rangeLimit) {
            return failure(response, -32005, "block range is too wide");
        }
        if (!hash.isEmpty() && (from > head() || !hash.equals(chain.hash(from)))) {
            return failure(response, -32000, "unknown block");
        }
        return response.set(
                "result",
                returnsNull.test(call) ? null : returnsEmpty.test(call) ? JSON.createArrayNode() : result(call));
    }

    private static ObjectNode failure(ObjectNode response, int code, String message) {
        return response.set("error", JSON.createObjectNode().put("code", code).put("message", message));
    }

    private long head() {
        return Math.min(syncedTo, chain.height());
    }

    private long number(String tag) {
        return switch (tag) {
            case "latest" -> head();
            case "safe" -> Math.min(head(), chain.safe());
            case "finalized" -> Math.min(head(), chain.finalized());
            default -> Long.decode(tag);
        };
    }

    private @Nullable JsonNode result(Call call) {
        return switch (call.method()) {
            case "eth_chainId" -> JSON.getNodeFactory().textNode(hex(chain.id));
            case "eth_getBlockByNumber" -> call.from() > head() ? null : header(call.from());
            case "eth_getLogs" -> logs(call);
            case "eth_getBlockReceipts" ->
                call.from() < receiptsFrom
                        ? null
                        : JSON.createArrayNode()
                                .add(JSON.createObjectNode()
                                        .<ObjectNode>set("logs", logs(call))
                                        .put("blockHash", chain.hash(call.from())));
            case "eth_getTransactionByHash" ->
                transaction(chain.transactions.get(call.argument().asText()));
            default -> throw new AssertionError(call);
        };
    }

    private JsonNode header(long number) {
        return JSON.createObjectNode()
                .put("number", hex(number))
                .put("hash", chain.hash(number))
                .put("parentHash", chain.hash(number - 1))
                .put("timestamp", hex(chain.timestamp(number)))
                .put("gasUsed", "0xb000")
                .put("logsBloom", BLOOM);
    }

    /** Cuts a range down to what the node has, without an error. */
    private ArrayNode logs(Call call) {
        ArrayNode result = JSON.createArrayNode();
        long from = Math.max(receiptsFrom, call.from());
        long end = Math.max(from, Math.min(head(), call.to()) + 1);
        String address = call.argument().path("address").asText();
        if (!address.equals(CrossChainMessage.SENDER)) {
            served.set((int) from, (int) end);
        }
        if (address.isEmpty() && from < end) {
            // The unrelated traffic that fills the bloom filter.
            result.addObject()
                    .put("address", "0x" + "11".repeat(20))
                    .put("logIndex", "0xffff")
                    .put("data", "0x");
        }
        chain.logs.subMap(from, end).forEach((number, logs) -> {
            for (int i = 0; i < logs.size(); i++) {
                FakeChain.Log log = logs.get(i);
                if (address.isEmpty() || address.equals(log.address())) {
                    ArrayNode topics = result.addObject()
                            .put("address", log.address())
                            .put("blockNumber", hex(number))
                            .put("blockHash", chain.hash(number))
                            .put("logIndex", hex(i))
                            .put("transactionHash", log.transaction())
                            .put("data", log.data())
                            .putArray("topics");
                    log.topics().forEach(topics::add);
                }
            }
        });
        return result;
    }

    private static @Nullable JsonNode transaction(FakeChain.@Nullable Log log) {
        if (log == null) {
            return null;
        }
        ObjectNode result = JSON.createObjectNode().put("hash", log.transaction());
        ArrayNode accessList = result.putArray("accessList");
        log.accessList()
                .forEach((address, keys) -> keys.forEach(
                        accessList.addObject().put("address", address).putArray("storageKeys")::add));
        return result;
    }

    private static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }
}
