package io.quorumwatch.lab.score;

import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.score.Truth.Write;
import java.util.List;
import java.util.Map;

/**
 * What a client, the agent and Prometheus saw of one fault or routine job. Times are epoch milliseconds.
 *
 * @param faultEndedAt when the repair began
 * @param writes by member, in order
 * @param grpcWrites how many writes the members' gRPC metrics showed at the end of the fault, by status code
 * @param pendingPages the pages that the agent would have sent if the fault had lasted, each at the end of its pending period
 * @param lagging seconds in which the agent reported its own lag
 */
public record ComparedTrial(
        String name,
        Injected fault,
        boolean routine,
        long injectedAt,
        long faultEndedAt,
        long endedAt,
        Map<String, List<Write>> writes,
        Map<String, Long> grpcWrites,
        List<Message> messages,
        List<Message> pendingPages,
        int lagging,
        List<Rule> rules,
        List<Alert> alerts) {

    public static final String FILE = "comparison.json";

    /** A Slack message of the agent, whose header is such as {@code Firing (page): kv is down}. */
    public record Message(long at, String header) {

        boolean pages() {
            return header.matches("(Firing|Updated) \\((page|critical)\\): .*");
        }
    }

    /** An alerting rule of Prometheus. */
    public record Rule(String name, String severity, long forMillis) {

        boolean pages() {
            return severity.equals("critical");
        }
    }

    /**
     * One period in which a rule was pending or firing for one set of labels.
     *
     * @param instance empty if the alert has no such label
     */
    public record Alert(Rule rule, String instance, long activeAt, boolean fired, boolean activeAtFaultEnd) {

        /** A pending alert is taken to fire after its {@code for}, as if the fault had lasted. */
        boolean counts() {
            return fired || activeAtFaultEnd;
        }
    }

    List<String> rulesActiveBeforeFault() {
        return alerts.stream()
                .filter(alert -> alert.activeAt() < injectedAt)
                .map(alert -> alert.rule().name())
                .distinct()
                .toList();
    }

    public ComparedTrial withAgent(List<Message> sent, List<Message> pending) {
        return new ComparedTrial(
                name,
                fault,
                routine,
                injectedAt,
                faultEndedAt,
                endedAt,
                writes,
                grpcWrites,
                sent,
                pending,
                lagging,
                rules,
                alerts);
    }
}
