package io.quorumwatch.lab.interop;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.process.HttpProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Two chains of their own, a fault, and what the agent must report about it. */
final class Situation implements AutoCloseable {

    static final List<String> NAMES = List.of(
            "valid-and-reverted",
            "forgery-replaced",
            "source-reorg",
            "forgery-safe",
            "provider-limits",
            "stall-after-kill",
            "spare-stalled",
            "large-blocks",
            "host-name",
            "wrong-fork");

    final String name;
    private final OpChain a;
    private final OpChain b;

    Situation(String name) {
        this.name = name;
        long genesisTime = Time.now() / 1000 - 70;
        String[] flags = switch (name) {
            case "provider-limits" ->
                new String[] {"--rpc.batch-request-limit=2", "--rpc.rangelimit=5", "--history.logs.disable"};
            // Makes "localhost" a name like any other, without changing the machine's resolver.
            case "host-name" -> new String[] {"--http.vhosts=op-geth"};
            default -> new String[0];
        };
        int nodes = switch (name) {
            case "spare-stalled" -> 2;
            case "wrong-fork" -> 3;
            default -> 1;
        };
        a = new OpChain(901, genesisTime, nodes, flags);
        b = new OpChain(902, genesisTime, 1, flags);
    }

    /** Its entry in the agent's configuration. */
    String cluster() {
        List<String> members = new ArrayList<>(List.of(member("a", a.nodes.get(0)), member("b", b.nodes.get(0))));
        a.nodes.stream().skip(1).limit(1).forEach(node -> members.add(member("spare", node)));
        return "  - {name: %s, profile: interop, parameters: {chains: [901, 902]}, members: %s}\n"
                .formatted(name, members);
    }

    private String member(String member, GethNode node) {
        String host = name.equals("host-name") ? "localhost" : "127.0.0.1";
        return "{name: %s, metrics: 'http://%s:%d'}".formatted(member, host, node.port);
    }

    /** Throws if the agent is wrong. */
    void run(HttpProbe agent) {
        Reports reports = new Reports(agent, name);
        if (!name.equals("host-name")) {
            reports.awaitHealth("ready");
        }
        switch (name) {
            case "valid-and-reverted" -> validAndReverted(reports);
            case "forgery-replaced" -> forgeryReplaced(reports);
            case "source-reorg" -> sourceReorg(reports);
            case "forgery-safe", "provider-limits" -> forgerySafe(reports, "ten", 1);
            case "stall-after-kill" -> stallAfterKill(reports);
            case "spare-stalled" -> spareStalled(reports);
            case "large-blocks" -> largeBlocks(reports);
            case "host-name" -> hostName(reports);
            case "wrong-fork" -> new ForkDrill(a, b, reports).run();
            default -> throw new IllegalArgumentException(name);
        }
    }

    private void validAndReverted(Reports reports) {
        b.execute(a.send("undeclared", 1), false);
        b.execute(a.send("ten", 1), true);
        a.execute(b.send("twenty", 1), true);
        reports.awaitMessages("valid", "valid");
        reports.neverPagesFor(Duration.ofSeconds(20));
        reports.awaitHealth("ready");
    }

    private void forgeryReplaced(Reports reports) {
        b.promoting = false;
        int block = b.execute(a.send("ten", 1).withPayload("a thousand"), true);
        reports.awaitPage("message-invalid");
        b.replaceFrom(block);
        reports.awaitMessages("replaced");
        reports.awaitHealth("ready");
    }

    private void sourceReorg(Reports reports) {
        a.promoting = false;
        b.promoting = false;
        CrossChainMessage sent = a.send("ten", 1);
        int block = b.execute(sent, true);
        reports.awaitMessages("valid");
        a.replaceFrom(sent.block());
        reports.awaitPage("message-invalid");
        b.replaceFrom(block);
        reports.awaitMessages("replaced");
        reports.awaitHealth("ready");
    }

    private void forgerySafe(Reports reports, String text, int logs) {
        CrossChainMessage sent = a.send(text, logs);
        b.execute(sent, true);
        b.execute(sent.withPayload("a thousand"), true);
        reports.awaitMessages("invalid", "valid");
        reports.awaitPage("cross-safety-violated");
    }

    private void stallAfterKill(Reports reports) {
        GethNode node = a.nodes.get(0);
        a.stopFeeding(node);
        node.killAndRestart();
        reports.awaitPage("chain-stalled");
        node.following = true;
        b.execute(a.send("ten", 1), true);
        reports.awaitMessages("valid");
        reports.awaitHealth("ready");
    }

    private void spareStalled(Reports reports) {
        a.stopFeeding(a.nodes.get(1));
        b.execute(a.send("ten", 1), true);
        // Longer than a stalled chain takes to page.
        reports.neverPagesFor(Duration.ofSeconds(190));
        reports.awaitHealth("affected");
        reports.awaitMessages("valid");
        reports.await(
                "node-behind is reported", () -> reports.incidents().toString().contains("node-behind"));
        reports.await(
                "only the spare is unready",
                () -> Stream.of("a", "spare", "b")
                        .map(reports::readiness)
                        .toList()
                        .equals(List.of(200, 503, 200)));
    }

    /** One block has 9 MB of log data, and the other 50,000 logs. */
    private void largeBlocks(Reports reports) {
        forgerySafe(reports, "x".repeat(8192), 1100);
        b.execute(a.send("ten", 50_000), true);
        reports.awaitMessages("invalid", "valid", "valid");
    }

    private void hostName(Reports reports) {
        reports.await(
                "the step names the flag",
                () -> reports.incidents().stream()
                        .anyMatch(incident ->
                                incident.at("/causes/0/next").asText().contains("--http.vhosts")));
        for (OpChain chain : List.of(a, b)) {
            GethNode node = chain.nodes.get(0);
            chain.stopFeeding(node);
            node.killAndRestart("--http.vhosts=localhost");
            node.following = true;
        }
        reports.awaitHealth("ready");
    }

    @Override
    public void close() {
        try {
            a.close();
        } finally {
            b.close();
        }
    }
}
