package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code acknowledge}: stops the reminders of an open incident. */
@Command(
        description = "Acknowledge an incident, which stops its reminders until it gets worse.",
        exitCodeList = {ExitCode.OK_HELP, MaintenanceCommand.FAILED_HELP, ExitCode.USAGE_HELP})
final class AcknowledgeCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "INCIDENT", description = "Incident ID or cluster name")
    private String incident = "";

    @Option(names = "--note", paramLabel = "TEXT", description = "Shown on the incident's page")
    private String note = "";

    @Option(
            names = "--author",
            paramLabel = "NAME",
            description = "Shown with the note; default: your user name. Without a token, the login is recorded")
    private String author = System.getProperty("user.name", "");

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Expire after this time, such as 2h; default: never")
    private @Nullable String duration;

    @Option(names = "--undo", description = "Withdraw the acknowledgement, so that reminders resume")
    private boolean undo;

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Mixin
    private WriteToken token = new WriteToken();

    @Mixin
    private OutputFormat format = new OutputFormat();

    AcknowledgeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (incident.isBlank()) {
            throw CommandFailure.usage("specify an incident ID or a cluster name");
        }
        if (undo && duration != null) {
            throw CommandFailure.usage("--for cannot be combined with --undo");
        }
        String path = "/api/v1/incidents/" + AgentAddress.encode(incident) + (undo ? "/unacknowledge" : "/acknowledge");
        ObjectNode body =
                JsonNodeFactory.instance.objectNode().put("author", author).put("note", note);
        if (duration != null) {
            body.put("for", duration);
        }
        AgentAddress.Reply reply =
                agent.write("POST", path, body, agent.hasLogin() && !token.given() ? null : token.read());
        if (!reply.body().has("acknowledged")) {
            throw reply.status() == 400 ? CommandFailure.usage(reply.error()) : CommandFailure.failed(reply.error());
        }
        console.out().println(format.isJson() ? reply.body() : describe(reply.body()));
        return ExitCode.OK;
    }

    private String describe(JsonNode result) {
        String id = result.path("id").asText();
        if (undo) {
            return "Withdrew the acknowledgement of " + id + ". Reminders resume.";
        }
        JsonNode until = result.path("acknowledgement").path("until");
        return "Acknowledged " + id + ". Reminders stop until "
                + (until.isTextual() ? until.asText() + ", or until " : "") + "it gets worse.";
    }
}
