package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.internal.JsonStreams;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the maintenance windows of an API response. */
final class MaintenanceText {

    private MaintenanceText() {}

    /** One line for each window and storage problem. */
    static List<String> lines(JsonNode response) {
        return Stream.concat(
                        JsonStreams.values(response.path("windows")).map(MaintenanceText::line),
                        JsonStreams.values(response.path("problems")).map(problem -> "Warning: " + problem.asText()))
                .toList();
    }

    /** One line for each reservation, which names all the clusters of a host's. */
    static List<String> reservations(JsonNode reservations) {
        Map<String, List<String>> clusters = JsonStreams.values(reservations)
                .collect(Collectors.groupingBy(
                        each -> each.path("message").asText(),
                        LinkedHashMap::new,
                        Collectors.mapping(each -> each.path("cluster").asText(), Collectors.toList())));
        return clusters.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + "  " + each.getKey())
                .toList();
    }

    static String line(JsonNode window) {
        boolean active = window.path("state").asText().equals("active");
        return window.path("id").asText() + "  " + names(window, "clusters") + " (" + names(window, "members")
                + (window.path("outage").asBoolean() ? "; outage" : "") + ")  "
                + (active ? "active" : "scheduled from " + window.path("from").asText()) + " until "
                + window.path("until").asText()
                + (window.has("suspended_in") ? ", suspended by the outage of " + names(window, "suspended_in") : "")
                + (window.hasNonNull("author") ? "  by " + window.path("author").asText() : "")
                + (window.hasNonNull("reason") ? "  \"" + window.path("reason").asText() + "\"" : "");
    }

    private static String names(JsonNode window, String field) {
        JsonNode names = window.path(field);
        return names.isEmpty()
                ? "all " + field
                : JsonStreams.values(names).map(JsonNode::asText).collect(Collectors.joining(", "));
    }
}
