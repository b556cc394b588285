package io.quorumwatch.lab.interop;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One process of {@code src/test/go/op-geth-lab}. */
final class GethNode implements AutoCloseable {

    final int port = FreePorts.takeStable(1).get(0);

    /** Whether its chain sends it new blocks. */
    volatile boolean following = true;

    /** Whether it builds empty blocks of its own in place of those. */
    volatile boolean forking;

    private final WorkDirectory files = WorkDirectory.create("op-geth");
    private final HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + port), InteropLab.TIMEOUT);
    private final List<String> command = new ArrayList<>();
    private ChildProcess process;

    GethNode(long chain, long genesisTime, String... flags) {
        command.add(Programs.require("op-geth-lab").toString());
        command.addAll(List.of("--chain=" + chain, "--genesis-time=" + genesisTime, "--http.port=" + port));
        command.addAll(List.of(flags));
        process = start();
    }

    private ChildProcess start() {
        ChildProcess started = ChildProcess.start("op-geth", files.path(), Map.of(), command);
        var unused = Eventually.found("op-geth responds", Duration.ofMinutes(2), this::height);
        return started;
    }

    /** Kills the process and starts it again with the same data, and with any further flags. */
    void killAndRestart(String... flags) {
        process.kill();
        command.addAll(List.of(flags));
        process = start();
    }

    /** Replaces its data directory with an empty one. */
    void wipe() {
        killAndRestart("--datadir=data-" + Time.now());
    }

    String hash(long block) {
        return call("eth_getBlockByNumber", "0x" + Long.toHexString(block), false)
                .path("hash")
                .asText();
    }

    int height() {
        return Integer.decode(call("eth_blockNumber").asText());
    }

    void build(JsonObject block) {
        var unused = call("lab_build", block);
    }

    JsonNode call(String method, Object... parameters) {
        JsonObject request = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(parameters));
        JsonNode response = http.post("/", request.encode()).json();
        if (response.has("error")) {
            throw new IllegalStateException(method + ": " + response);
        }
        return response.path("result");
    }

    @Override
    public void close() {
        process.close();
        files.close();
    }
}
