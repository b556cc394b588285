package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import java.util.concurrent.Callable;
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

    @Option(names = "--author", paramLabel = "NAME", description = "Shown with the note; default: your user name")
    private String author = System.getProperty("user.name", "");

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
        String path = "/api/v1/incidents/" + AgentAddress.encode(incident) + "/acknowledge";
        JsonNode body =
                JsonNodeFactory.instance.objectNode().put("author", author).put("note", note);
        AgentAddress.Reply reply = agent.write("POST", path, body, token.read());
        if (!reply.body().path("acknowledged").asBoolean()) {
            throw reply.status() == 400 ? CommandFailure.usage(reply.error()) : CommandFailure.failed(reply.error());
        }
        console.out()
                .println(
                        format.isJson()
                                ? reply.body()
                                : "Acknowledged " + reply.body().path("id").asText()
                                        + ". Reminders stop until it gets worse.");
        return ExitCode.OK;
    }
}
