package io.quorumwatch.testing.process;

import static io.quorumwatch.testing.CrossChainMessage.EVENT;
import static io.quorumwatch.testing.CrossChainMessage.INBOX;
import static io.quorumwatch.testing.CrossChainMessage.SENDER;
import static io.quorumwatch.testing.CrossChainMessage.hash;
import static io.quorumwatch.testing.CrossChainMessage.hex;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A real chain of one node on loopback (anvil), which makes a block each second. At the inbox's address stands a contract that logs an
 * execution as the real one does, without checking it: so messages can be forged.
 */
public final class EthereumChain implements AutoCloseable {

    /** A block is called safe after so many others; replacing a safe one is another fault, which a slow test must not run into. */
    private static final int NEVER_SAFE = 10_000;

    /** Logs its input without a topic. */
    private static final String SENDER_CODE = "0x36600060003736" + "6000a000";

    /** Logs its input behind the first word, with the event and the first word as topics. */
    private static final String INBOX_CODE = "0x60a06020600037" + "600035" + "7f" + EVENT.substring(2) + "60a06000a200";

    private final long id;
    private final ChildProcess process;
    private final HttpProbe http;
    private final String account;

    private EthereumChain(long id, ChildProcess process, HttpProbe http) {
        this.id = id;
        this.process = process;
        this.http = http;
        this.account = ask("eth_accounts", "[]").get(0).asText();
    }

    /** Starts a chain of that number, and returns when it answers. */
    public static EthereumChain start(long id) {
        return start(id, NEVER_SAFE);
    }

    /** The same for a chain whose blocks are safe after one epoch and finalized after two. */
    public static EthereumChain start(long id, int epochBlocks) {
        Path program = Programs.require("anvil");
        int port = FreePorts.takeStable(1).get(0);
        HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + port));
        ChildProcess process = ChildProcess.start(
                "anvil",
                Path.of("").toAbsolutePath(),
                Map.of(),
                List.of(
                        program.toString(),
                        "--host=127.0.0.1",
                        "--port=" + port,
                        "--chain-id=" + id,
                        "--block-time=1",
                        "--slots-in-an-epoch=" + epochBlocks,
                        "--silent"));
        try {
            EthereumChain chain =
                    Eventually.found("the chain answers", Waiting.LIMIT, () -> new EthereumChain(id, process, http));
            chain.tell("anvil_setCode", "[\"%s\",\"%s\"]".formatted(INBOX, INBOX_CODE));
            chain.tell("anvil_setCode", "[\"%s\",\"%s\"]".formatted(SENDER, SENDER_CODE));
            return chain;
        } catch (RuntimeException | AssertionError e) {
            process.close();
            throw e;
        }
    }

    /** Mines empty blocks at once, without advancing the clock. */
    public void mine(int blocks) {
        tell("anvil_mine", "[" + blocks + "]");
    }

    public URI address() {
        return http.base();
    }

    public ChildProcess process() {
        return process;
    }

    /** Logs the text, and returns when that is in a block. */
    public CrossChainMessage send(String text) {
        JsonNode log = mined("{\"from\":\"%s\",\"to\":\"%s\",\"data\":\"%s\"}".formatted(account, SENDER, hex(text)));
        JsonNode block = ask("eth_getBlockByNumber", "[" + log.path("blockNumber") + ",false]");
        return new CrossChainMessage(
                id, number(log, "blockNumber"), number(log, "logIndex"), number(block, "timestamp"), hash(text));
    }

    /** Executes a message, its transaction declaring it; returns the number of the block. */
    public long execute(CrossChainMessage message) {
        String input = message.payloadHash() + message.identifier().substring(2);
        String declared = "[{\"address\":\"%s\",\"storageKeys\":[\"%s\"]}]".formatted(INBOX, message.checksum());
        return number(
                mined("{\"from\":\"%s\",\"to\":\"%s\",\"data\":\"%s\",\"accessList\":%s}"
                        .formatted(account, INBOX, input, declared)),
                "blockNumber");
    }

    /** Replaces all blocks from that one on by others without transactions. */
    public void replaceFrom(long block) {
        String parameters = "[\"0x" + Long.toHexString(block) + "\",false]";
        JsonNode before = ask("eth_getBlockByNumber", parameters).path("hash");
        // The depth counts from the head, so it is too small if a block is mined between the two calls.
        Eventually.passes("the block is replaced", Waiting.LIMIT, () -> {
            long head = Long.decode(ask("eth_blockNumber", "[]").asText());
            tell("anvil_reorg", "[" + (head - block + 1) + ",[]]");
            assertThat(ask("eth_getBlockByNumber", parameters).path("hash")).isNotEqualTo(before);
        });
    }

    /** The first log of the transaction, when it is in a block. */
    private JsonNode mined(String transaction) {
        JsonNode sent = ask("eth_sendTransaction", "[" + transaction + "]");
        return Eventually.found("the transaction is in a block", Waiting.LIMIT, () -> {
            JsonNode log = ask("eth_getTransactionReceipt", "[" + sent + "]").at("/logs/0");
            return log.isMissingNode() ? null : log;
        });
    }

    private void tell(String method, String parameters) {
        var unused = ask(method, parameters);
    }

    private JsonNode ask(String method, String parameters) {
        JsonNode answer = http.post(
                        "/",
                        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":" + parameters + "}")
                .json();
        if (answer.has("error")) {
            throw new AssertionError(method + ": " + answer);
        }
        return answer.path("result");
    }

    private static long number(JsonNode fields, String name) {
        return Long.decode(fields.path(name).asText());
    }

    @Override
    public void close() {
        process.close();
    }
}
