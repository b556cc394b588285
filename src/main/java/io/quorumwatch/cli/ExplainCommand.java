package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.internal.JsonStreams;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code explain}: why an incident is there, with the evidence for and against each cause, and what to do next. */
@Command(
        description =
                "Explain an incident: timeline, proven causes, evidence and next steps. Without one, answer the profile's questions.",
        exitCodeList = {
            ExitCode.OK_HELP,
            "1:The agent is unreachable, or the incident or cluster was not found",
            ExitCode.USAGE_HELP
        })
final class ExplainCommand implements Callable<Integer> {

    /** Each takes a request, and more would not fit on a screen. */
    private static final int MAX_ANSWERED_CLUSTERS = 10;

    /** For each, the agent scrapes the cluster again, which takes up to a second. */
    private static final int MAX_RECOVERY_HINTS = 3;

    private final Console console;

    @Parameters(
            arity = "0..1",
            paramLabel = "INCIDENT",
            description = "Incident ID or cluster name; default: all open incidents")
    private @Nullable String incident;

    @Option(names = "--all-causes", description = "Also show the causes that are not proven")
    private boolean allCauses;

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Mixin
    private OutputFormat format = new OutputFormat();

    ExplainCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String wanted = incident;
        AgentAddress.Reply reply = agent.get("/api/v1/incidents");
        JsonNode incidents = reply.body().path("incidents");
        if (!incidents.isArray()) {
            throw agent.noAgent("/api/v1/incidents", reply.status());
        }
        List<JsonNode> selected = JsonStreams.values(incidents)
                .filter(each -> wanted == null ? open(each) : named(each, wanted))
                .toList();
        print(selected);
        boolean found = !selected.isEmpty();
        if (!found && wanted != null) {
            if (answer(wanted, incidents)) {
                return ExitCode.OK;
            }

            // In a fleet, an alert can carry an ID that another one has superseded.
            AgentAddress.Reply superseding = agent.get("/api/v1/incidents/" + AgentAddress.encode(wanted));
            if (!superseding.body().has("id")) {
                throw CommandFailure.failed(
                        "no incident or cluster matches '" + wanted + "'; known incidents: " + known(incidents));
            }
            print(List.of(superseding.body()));
        } else if (!found && !format.isJson()) {
            console.out().println("No open incidents.");
            answerAll(incidents);
        }
        return ExitCode.OK;
    }

    /** Prints the answers of a cluster without an incident, and returns whether there is such a cluster. */
    private boolean answer(String cluster, JsonNode incidents) {
        AgentAddress.Reply reply = AnswerText.request(agent, cluster);
        if (reply.status() == 503) {
            throw CommandFailure.failed(reply.error());
        }
        if (!reply.body().has("name")) {
            return false;
        }
        if (format.isJson()) {
            console.out().println(((ObjectNode) reply.body()).retain("name", "answers", "waiting", "notifier"));
        } else {
            printAnswers(cluster + " has no open incident.", reply.body(), incidents);
        }
        return true;
    }

    private void answerAll(JsonNode incidents) {
        JsonNode clusters = agent.get("/api/v1/clusters").body().path("clusters");
        if (clusters.size() > MAX_ANSWERED_CLUSTERS) {
            console.out().println("For the answers of one cluster, run: quorumwatch explain CLUSTER");
            return;
        }
        for (JsonNode cluster : clusters) {
            String name = cluster.path("name").asText();
            console.out().println();
            printAnswers(name, AnswerText.request(agent, name).body(), incidents);
        }
    }

    private void printAnswers(String heading, JsonNode details, JsonNode incidents) {
        console.out().println(heading);
        AnswerText.lines(details, Colour.ofProcess()).forEach(console.styledOut()::println);
        DeliveryText.sections(details, false).forEach(console.out()::println);
        DeliveryText.latestIncidents(incidents, details.path("name").asText()).forEach(console.out()::println);
    }

    private static boolean open(JsonNode incident) {
        return incident.path("resolved_at").isNull();
    }

    /** Whether the incident is resolved and nothing waits. Only its cluster's JSON says so, and a removed cluster has none. */
    private boolean isSettled(JsonNode incident) {
        if (open(incident) || !incident.has("events")) {
            return false;
        }
        AgentAddress.Reply cluster =
                AnswerText.request(agent, incident.path("watched").asText());
        return cluster.status() == 404
                || (cluster.body().has("name") && cluster.body().path("waiting").isEmpty());
    }

    private static boolean named(JsonNode incident, String wanted) {
        return incident.path("id").asText().equals(wanted)
                || (open(incident) && incident.path("watched").asText().equals(wanted));
    }

    private static String known(JsonNode incidents) {
        StringBuilder ids = new StringBuilder();
        incidents.forEach(each ->
                ids.append(ids.length() == 0 ? "" : ", ").append(each.path("id").asText()));
        return ids.length() == 0 ? "none" : ids.toString();
    }

    private void print(List<JsonNode> incidents) {
        if (format.isJson()) {
            incidents.forEach(console.out()::println);
            return;
        }
        boolean hints =
                incidents.stream().filter(RecoverCommand::mayNeedRecovery).count() <= MAX_RECOVERY_HINTS;
        for (JsonNode incident : incidents) {
            new IncidentText(console.styledOut(), Colour.ofProcess()).whole(TerminalText.escape(incident), allCauses);
            DeliveryText.sections(incident, isSettled(incident)).forEach(console.out()::println);
            if (hints) {
                RecoverCommand.suggestion(agent, incident).forEach(console.out()::println);
            }
        }
        if (!hints) {
            console.out().println();
            console.out().println("To see whether a cluster has a recovery plan, run: quorumwatch explain CLUSTER");
        }
    }
}
