package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.CommandFailure;
import java.util.List;
import java.util.function.Supplier;

/** The answers that the demo's console prints: at first, and whenever the state of one changes. Used by one thread. */
final class DemoAnswers implements Supplier<List<String>> {

    private final AgentAddress agent;
    private final String cluster;
    private List<String> printedStates = List.of();

    DemoAnswers(AgentAddress agent, String cluster) {
        this.agent = agent;
        this.cluster = cluster;
    }

    @Override
    public List<String> get() {
        JsonNode details;
        try {
            details = AnswerText.request(agent, cluster).body();
        } catch (CommandFailure unreachable) {
            // The agent is stopping.
            return List.of();
        }
        List<String> states = details.path("answers").findValuesAsText("state");
        boolean starting =
                printedStates.isEmpty() && !states.stream().allMatch("yes"::equals) && !details.hasNonNull("incident");
        if (starting || states.equals(printedStates)) {
            return List.of();
        }
        printedStates = states;
        return AnswerText.lines(details, Colour.ofProcess());
    }
}
