package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.internal.JsonStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the response of {@code /api/v1/fleet} for {@code status}. */
final class FleetText {

    private static final int MAX_NAMES = 5;

    private FleetText() {}

    /** A summary and a line for each kind of problem; nothing for an agent without a fleet. */
    static List<String> lines(JsonNode fleet) {
        List<String> lines = new ArrayList<>();
        if (fleet.path("enabled").asBoolean()) {
            lines.add(fleet.path("agents").size() + " of "
                    + Counted.of(fleet.path("expected_agents").asInt(), "agent") + " live, "
                    + Counted.of(fleet.path("replicas").asInt(), "replica") + " per cluster, as seen by "
                    + fleet.path("agent").asText() + (fleet.path("joining").asBoolean() ? " (joining)" : ""));
            fleet.path("problems").forEach(problem -> lines.add(problem.asText()));
            add(
                    lines,
                    "cut off: ",
                    fleet.path("cut_off"),
                    item -> item.path("agent").asText() + " from "
                            + item.path("cluster").asText());
            add(
                    lines,
                    "agents disagree about: ",
                    fleet.path("disagreements"),
                    item -> item.path("cluster").asText());
            add(lines, "configuration differs on: ", fleet.path("differing_configurations"), JsonNode::asText);
        }
        return lines;
    }

    private static void add(List<String> lines, String label, JsonNode items, Function<JsonNode, String> name) {
        if (!items.isEmpty()) {
            String more = items.size() > MAX_NAMES ? " and " + (items.size() - MAX_NAMES) + " more" : "";
            lines.add(JsonStreams.values(items)
                    .limit(MAX_NAMES)
                    .map(name)
                    .collect(Collectors.joining(", ", label, more)));
        }
    }
}
