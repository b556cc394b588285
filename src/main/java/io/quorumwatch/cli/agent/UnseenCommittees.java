package io.quorumwatch.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.cli.console.Counted;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The clusters of which too little was seen to say how they are. An agent lets what it cannot see grow old before it says that
 * something is wrong; whoever looks for some seconds only cannot wait for that, and must not take it for health.
 */
public final class UnseenCommittees {

    /** Those who judge the committee as a whole; that a round is not seen yet says nothing of it. */
    private static final Set<String> WHOLE = Set.of(Concern.LEADER.word(), Concern.BOND.word());

    private UnseenCommittees() {}

    /** Asks the agent; answers why, for each cluster of which that is so, sorted. */
    public static Map<String, String> among(Collection<String> clusters, AgentAddress agent) {
        Map<String, String> unseen = new TreeMap<>();
        for (String cluster : clusters) {
            JsonNode whole = agent.get("/api/v1/clusters/" + AgentAddress.encode(cluster))
                    .body();
            for (JsonNode finding : whole.path("findings")) {
                if (hidesTheCommittee(finding)) {
                    unseen.put(cluster, why(whole, finding.path("reason").asText()));
                    break;
                }
            }
        }
        return unseen;
    }

    private static boolean hidesTheCommittee(JsonNode finding) {
        String reason = finding.path("reason").asText();
        return WHOLE.contains(finding.path("concern").asText())
                && finding.path("subject").isNull()
                && finding.path("state").asText().equals(VerdictState.UNKNOWN.word())
                && (UnknownReason.countsAgainstHealth(reason) || reason.equals(UnknownReason.BOOTING.word()));
    }

    private static String why(JsonNode cluster, String reason) {
        if (cluster.path("members").isEmpty()) {
            return reason + "  Status unknown: no members were discovered";
        }
        int up = 0;
        for (JsonNode member : cluster.path("members")) {
            up += member.path("up").asBoolean() ? 1 : 0;
        }
        return reason + "  Status unknown: "
                + up + " of " + Counted.of(cluster.path("members").size(), "member") + " responded, and "
                + (reason.equals(UnknownReason.LEADER_UNKNOWN.word())
                        ? "the leader could not be determined"
                        : "no majority was observed");
    }
}
