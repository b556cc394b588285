package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.internal.JsonStreams;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The watched clusters as an agent's API describes them, a line each: its status, who answers, who leads, how many more may fail. */
record ClusterText(PrintWriter out, Colour colour) {

    /** With more of them, those that are well are only counted. */
    private static final int MANY = 20;

    private static final String WELL = "ready";

    /** Prints {@code clusters}, an array; prints nothing of anything else. */
    void all(JsonNode clusters) {
        int counted = 0;
        for (JsonNode cluster : clusters) {
            if (clusters.size() > MANY && status(cluster).equals(WELL)) {
                counted++;
            } else {
                line(cluster);
            }
        }
        if (counted > 0) {
            out.println("  " + colour.of(WELL) + "  " + counted + " other clusters");
        }
    }

    private void line(JsonNode cluster) {
        JsonNode members = cluster.path("members");
        List<String> facts = new ArrayList<>();
        facts.add(
                cluster.path("stale").asBoolean()
                        ? "no agent has current data"
                        : members.path("up").asInt() + " of "
                                + members.path("total").asInt() + " members up");
        int unwatched = cluster.path("unwatched_voters").asInt();
        if (unwatched > 0) {
            int votes = cluster.path("votes").asInt();
            facts.add((votes - unwatched) + " of " + votes + " voters watched");
        }
        List<String> leaders = new ArrayList<>();
        cluster.path("leaders").forEach(leader -> leaders.add(leader.asText()));
        if (!leaders.isEmpty()) {
            facts.add((leaders.size() == 1 ? "leader " : "leaders ") + String.join(" and ", leaders));
        }
        if (cluster.path("failure_tolerance").isNumber()) {
            margin(cluster).ifPresent(facts::add);
        }
        out.println("  " + colour.of(status(cluster)) + "  "
                + cluster.path("name").asText() + "  " + String.join(", ", facts));
        cluster.path("serving").properties().forEach(member -> {
            String state = member.getValue().path("state").asText();
            if (JsonStreams.values(cluster.path("removed"))
                    .anyMatch(name -> name.asText().equals(member.getKey()))) {
                out.println("    " + member.getKey() + " was removed from the cluster");
            } else if (!state.equals("serving")) {
                out.println("    " + member.getKey()
                        + (state.equals("unknown")
                                ? " may not be serving"
                                : " is not serving: "
                                        + member.getValue()
                                                .path("reason")
                                                .asText()
                                                .replace('-', ' ')));
            }
        });
    }

    private static Optional<String> margin(JsonNode cluster) {
        String needs = cluster.path("service_needs").asText("majority");
        if (cluster.path("quorum_lost").asBoolean()) {
            return Optional.of(needs.equals("primary") ? "failover is impossible" : "quorum lost");
        }
        // Spare voters do not help a cluster that fails for another reason.
        if (status(cluster).equals("not_ready")) {
            return Optional.empty();
        }
        int tolerance = cluster.path("failure_tolerance").asInt();
        if (tolerance > 0) {
            return Optional.of("tolerates " + Counted.of(tolerance, "failure"));
        }
        return Optional.of(needs.equals("majority") ? "one more failure will lose quorum" : "tolerates no failure");
    }

    private static String status(JsonNode cluster) {
        return cluster.path("status").asText();
    }
}
