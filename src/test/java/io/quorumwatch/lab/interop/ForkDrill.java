package io.quorumwatch.lab.interop;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.CrossChainMessage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * One node finalizes a wrong fork, which lacks the log of a valid message. The operator follows the step, and no step may stop the bridge.
 *
 * @param source has the members {@code a} and {@code spare}, and a third node that the agent does not know
 */
record ForkDrill(OpChain source, OpChain destination, Reports reports) {

    private static final List<String> MEMBERS = List.of("a", "spare");

    /** The agent checks messages against another node once this one trails it for so long. */
    private static final Duration FAILOVER = Duration.ofSeconds(20);

    private static final Duration UNTIL_FINALIZED = Duration.ofSeconds(80);

    void run() {
        source.stopFeeding(node("spare"));
        Time.sleep(FAILOVER);
        node("spare").following = true;
        reports.neverPagesFor(FAILOVER);

        node("a").forking = true;
        CrossChainMessage sent = source.send("ten", 1);
        destination.execute(sent, true);
        reports.awaitMessages("disputed");
        reports.neverPagesFor(UNTIL_FINALIZED);
        reports.await(
                "the step names both nodes",
                () -> steps().anyMatch(step -> step.path("text").asText().contains("a and spare disagree")));

        steps().forEach(step -> follow(step, sent.block()));
        reports.awaitMessages("valid");
        reports.neverPagesFor(FAILOVER);
        reports.awaitHealth("ready");
    }

    private Stream<JsonNode> steps() {
        return reports.incidents().stream().map(incident -> incident.path("step"));
    }

    /** Comparing the block finds the fork only on a member whose data the step inspects. */
    private void follow(JsonNode step, long block) {
        String independent = source.nodes.get(2).hash(block);
        for (JsonNode action : step.path("actions")) {
            if (!action.path("kind").asText().equals("inspect")
                    || !action.at("/aspects/0").asText().equals("data")) {
                throw new AssertionError("the step does not compare the nodes: " + step);
            }
            action.path("members")
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(MEMBERS::contains)
                    .map(this::node)
                    .filter(node -> !node.hash(block).equals(independent))
                    .forEach(source::resync);
        }
    }

    private GethNode node(String member) {
        return source.nodes.get(MEMBERS.indexOf(member));
    }
}
