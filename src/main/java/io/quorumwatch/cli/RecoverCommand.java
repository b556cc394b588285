package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.internal.JsonStreams;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code recover}: prints a running agent's plan for a cluster that has lost members. */
@Command(
        description = "Print a plan to replace lost members, or to recover from a lost majority. It changes nothing.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:A plan, or the link to one, was printed",
            "1:The agent refuses to give a plan",
            "2:Invalid arguments, or unknown cluster or member",
            "3:The agent is unreachable or gave no plan"
        })
final class RecoverCommand implements Callable<Integer> {

    private static final int NO_PLAN = 3;

    private final Console console;

    @Parameters(paramLabel = "CLUSTER", description = "The cluster's configured name")
    private String cluster = "";

    @Option(names = "--lost", split = ",", paramLabel = "MEMBER", description = "Members whose data is gone for good")
    private List<String> lost = new ArrayList<>();

    @Option(
            names = "--intact",
            split = ",",
            paramLabel = "MEMBER",
            description = "Survivors that have their data but cannot respond, or differ from what the agent remembers")
    private List<String> intact = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "MEMBER",
            description =
                    "The newest survivor, if the agent cannot tell; without survivors, the member to restore first")
    private @Nullable String from;

    @Option(names = "--lost-dcs", description = "The cluster's external configuration store (DCS) has lost its data")
    private boolean lostDcs;

    @Option(
            names = "--unmanaged",
            description = "Print the commands for plain servers, although the members are pods or use grpc-port")
    private boolean unmanaged;

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Mixin
    private OutputFormat format = new OutputFormat();

    RecoverCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        AgentAddress.Reply reply;
        try {
            reply = agent.get(path());
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.USAGE) {
                throw failure;
            }
            return new Complaints(console).say(String.valueOf(failure.getMessage()), NO_PLAN);
        }
        JsonNode plan = reply.body();
        if (reply.status() == 400 || reply.isUnknownName()) {
            throw CommandFailure.usage(cluster + ": " + reply.error());
        }
        if (reply.status() != 200 || !plan.path("refused").isBoolean()) {
            return new Complaints(console).say(reply.error(), NO_PLAN);
        }
        if (format.isJson()) {
            console.out().println(plan.toString());
        } else {
            print(plan, console.out());
        }
        return plan.path("refused").asBoolean() ? ExitCode.FAILED : ExitCode.OK;
    }

    /** The lines that end the explanation of an open incident in which a cluster has lost its quorum or its primary; otherwise none. */
    static List<String> suggestion(AgentAddress agent, JsonNode incident) {
        if (!mayNeedRecovery(incident)) {
            return List.of();
        }
        String cluster = incident.path("watched").asText();
        JsonNode response;
        try {
            response = agent.get("/api/v1/clusters/" + AgentAddress.encode(cluster) + "/recovery")
                    .body();
        } catch (CommandFailure unavailable) {
            return List.of();
        }
        if (response.path("missing").isEmpty()
                || response.path("reason").asText().equals("no-plan")) {
            return List.of();
        }
        // Only the operator can tell a lost member from a survivor that does not respond.
        String lost = "--lost MEMBERS";
        return List.of(
                "",
                "A member that does not respond may still have its data, so bring back what you can.",
                "Only if some members' data is gone for good, print a recovery plan. Name those in --lost, and silent survivors in --intact"
                        + (agent.given() ? ", and add your options for the agent:" : ":"),
                "  quorumwatch recover " + (cluster.startsWith("-") ? lost + " -- " + cluster : cluster + " " + lost));
    }

    static boolean mayNeedRecovery(JsonNode incident) {
        return incident.path("resolved_at").isNull()
                && JsonStreams.values(incident.path("findings")).anyMatch(RecoverCommand::isLostQuorum);
    }

    private static boolean isLostQuorum(JsonNode finding) {
        return List.of("quorum-lost", "leader-absent")
                        .contains(finding.path("condition").asText())
                && finding.path("firing").asBoolean();
    }

    private String path() {
        return "/api/v1/clusters/" + AgentAddress.encode(cluster) + "/recovery?lost="
                + AgentAddress.encode(String.join(",", lost))
                + (intact.isEmpty() ? "" : "&intact=" + AgentAddress.encode(String.join(",", intact)))
                + (from == null ? "" : "&from=" + AgentAddress.encode(from))
                + (lostDcs ? "&lost-dcs=true" : "")
                + (unmanaged ? "&unmanaged=true" : "");
    }

    private static void printLinks(JsonNode plan, PrintWriter out) {
        plan.path("links")
                .forEach(link -> out.println("- " + link.path("title").asText() + ": "
                        + link.path("url").asText()));
    }

    private void print(JsonNode plan, PrintWriter out) {
        String message = plan.path("message").asText();
        if (plan.path("refused").asBoolean()) {
            out.println("No plan for " + cluster + " (" + plan.path("reason").asText() + "). " + message);
            printLinks(plan, out);
            return;
        }
        out.println("Plan for " + cluster + ": " + message);
        out.println();
        plan.path("facts").forEach(fact -> out.println("- " + fact.asText()));
        printLinks(plan, out);
        if (plan.path("steps").isEmpty()) {
            return;
        }
        out.println();
        out.println(
                "Nothing has been changed. Save this plan, because the agent cannot print it again once you have begun.");
        out.println(
                "Run the commands in sh or bash, as the user that owns the data. Stop at the first one that fails.");
        if (!plan.path("variables").isEmpty()) {
            out.println();
            out.println("First set these variables in the shell on each host:");
            plan.path("variables")
                    .forEach(
                            variable -> out.println("  " + variable.path("name").asText() + ": "
                                    + variable.path("description").asText()));
        }
        int number = 0;
        for (JsonNode step : plan.path("steps")) {
            out.println();
            out.println(++number + ". " + step.path("text").asText()
                    + (step.path("repeat").asBoolean() ? " Repeat the command until it succeeds." : ""));
            if (step.has("command")) {
                out.println("     " + step.path("command").asText());
            }
        }
    }
}
