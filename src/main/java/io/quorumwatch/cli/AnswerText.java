package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.internal.JsonStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The answers to a cluster's questions, as aligned lines. */
final class AnswerText {

    private static final int STATE_WIDTH = "unknown".length();

    private AnswerText() {}

    /** Requests the details of a cluster, which contain its answers. */
    static AgentAddress.Reply request(AgentAddress agent, String cluster) {
        return agent.get("/api/v1/clusters/" + AgentAddress.encode(cluster));
    }

    static List<String> lines(JsonNode details, Colour colour) {
        JsonNode cluster = TerminalText.escape(details);
        JsonNode answers = cluster.path("answers");
        if (answers.isEmpty()) {
            return List.of("  No answers: " + cluster.path("error").asText("its profile declares no questions") + ".");
        }
        int width = JsonStreams.values(answers)
                .mapToInt(answer -> answer.path("question").asText().length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        for (JsonNode answer : answers) {
            String question = answer.path("question").asText();
            String state = answer.path("state").asText();
            List<String> texts = Stream.concat(
                            Stream.of(answer.path("figure")), JsonStreams.values(answer.path("reasons")))
                    .map(JsonNode::asText)
                    .filter(text -> !text.isEmpty())
                    .toList();
            String head = "  " + question + gap(question, width) + colour.of(state);
            lines.add(texts.isEmpty() ? head : head + gap(state, STATE_WIDTH) + texts.get(0));
            texts.stream().skip(1).forEach(text -> lines.add("  " + gap("", width) + gap("", STATE_WIDTH) + text));
        }
        return lines;
    }

    private static String gap(String text, int width) {
        return " ".repeat(Math.max(0, width - text.length()) + 2);
    }
}
