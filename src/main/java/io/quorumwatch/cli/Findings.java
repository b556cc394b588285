package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.catalogue.Condition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an incident consists of, from its JSON form, in the agent's order: the loudest first.
 *
 * @param standing what is wrong now
 * @param over what was wrong and is not any more; the agent does not say since when
 */
record Findings(List<JsonNode> standing, List<JsonNode> over) {

    /** A line stays a line where hundreds of members have the same. */
    private static final int MOST_NAMED = 5;

    static Findings of(JsonNode incident) {
        List<JsonNode> standing = new ArrayList<>();
        List<JsonNode> over = new ArrayList<>();
        incident.path("findings")
                .forEach(finding -> (finding.path("firing").asBoolean() ? standing : over).add(finding));
        if (standing.stream().anyMatch(finding -> isOf(Condition.QUORUM_LOST, finding))) {
            // It has not been resolved, but has got worse.
            over.removeIf(finding -> isOf(Condition.QUORUM_MARGIN, finding));
        }
        return new Findings(standing, over);
    }

    private static boolean isOf(Condition condition, JsonNode finding) {
        return finding.path("condition").asText().equals(condition.key());
    }

    /** In the order in which they began. */
    static List<JsonNode> byTime(List<JsonNode> findings) {
        return findings.stream()
                .sorted((one, other) -> since(one).compareTo(since(other)))
                .toList();
    }

    static String since(JsonNode finding) {
        return finding.path("since").asText();
    }

    /** Each condition once, with those that have it: {@code round-stall; member-down of m2, m3}. */
    static String inShort(List<JsonNode> findings) {
        Map<String, List<JsonNode>> byCondition = new LinkedHashMap<>();
        findings.forEach(finding -> byCondition
                .computeIfAbsent(finding.path("condition").asText(), condition -> new ArrayList<>())
                .add(finding));
        return byCondition.entrySet().stream()
                .map(each -> each.getKey() + ofWhom(each.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static String ofWhom(List<JsonNode> findings) {
        List<String> subjects = findings.stream()
                .flatMap(finding -> Stream.ofNullable(finding.path("subject").textValue()))
                .sorted()
                .toList();
        if (subjects.isEmpty()) {
            return "";
        }
        int unnamed = subjects.size() - MOST_NAMED;
        return " on " + subjects.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (unnamed > 0 ? " and " + unnamed + " more" : "");
    }
}
