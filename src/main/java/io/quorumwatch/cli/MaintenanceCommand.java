package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.internal.JsonStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code maintenance}: manages the maintenance windows of a running agent and its fleet. */
@Command(
        description = "Add, list and end maintenance windows, which silence notifications.",
        exitCodeList = {ExitCode.OK_HELP, MaintenanceCommand.FAILED_HELP, ExitCode.USAGE_HELP})
final class MaintenanceCommand extends CommandGroup {

    static final String FAILED_HELP = "1:The agent is unreachable or rejected the request";

    private static final String PATH = "/api/v1/maintenance";

    private final Console console;

    MaintenanceCommand(Console console) {
        this.console = console;
    }

    @Command(
            name = "add",
            description = "Add a window, for example: maintenance add kv node-2 --for 2h",
            exitCodeList = {ExitCode.OK_HELP, MaintenanceCommand.FAILED_HELP, ExitCode.USAGE_HELP})
    int add(
            @Mixin WindowOptions window,
            @Mixin AgentAddress agent,
            @Mixin WriteToken token,
            @Mixin OutputFormat format) {
        JsonNode added = confirmed(agent, agent.write("POST", PATH, window.toJson(), token.read()));
        console.out().println(format.isJson() ? added : "Added " + MaintenanceText.line(added));
        return ExitCode.OK;
    }

    @Command(
            name = "list",
            description = "List active and scheduled windows, including configured ones.",
            exitCodeList = {ExitCode.OK_HELP, MaintenanceCommand.FAILED_HELP, ExitCode.USAGE_HELP})
    int list(@Mixin AgentAddress agent, @Mixin OutputFormat format) {
        JsonNode response = windows(agent);
        if (format.isJson()) {
            console.out().println(response);
        } else {
            if (response.path("windows").isEmpty()) {
                console.out().println("No maintenance windows.");
            }
            MaintenanceText.lines(response).forEach(console.out()::println);
        }
        return ExitCode.OK;
    }

    @Command(
            name = "end",
            description =
                    "End a window by its ID, or a cluster's active windows, for example: maintenance end kv node-2",
            exitCodeList = {ExitCode.OK_HELP, MaintenanceCommand.FAILED_HELP, ExitCode.USAGE_HELP})
    int end(
            @Mixin WindowSelection selection,
            @Mixin AgentAddress agent,
            @Mixin WriteToken token,
            @Mixin OutputFormat format) {
        if (selection.mayBeId()) {
            AgentAddress.Reply reply = agent.write("DELETE", PATH + "/" + selection.target, null, token.read());
            if (reply.status() != 404) {
                printEnded(confirmed(agent, reply), format);
                return ExitCode.OK;
            }
        }
        List<String> ids = JsonStreams.values(windows(agent).path("windows"))
                .filter(selection::includes)
                .map(window -> window.path("id").asText())
                .toList();
        if (ids.isEmpty()) {
            throw CommandFailure.failed("window not found; to end one that is scheduled or covers more than you named,"
                    + " take its ID from: quorumwatch maintenance list");
        }
        for (String id : ids) {
            printEnded(confirmed(agent, agent.write("DELETE", PATH + "/" + id, null, token.read())), format);
        }
        return ExitCode.OK;
    }

    private void printEnded(JsonNode window, OutputFormat format) {
        console.out()
                .println(format.isJson() ? window : "Ended " + window.path("id").asText());
    }

    private static JsonNode windows(AgentAddress agent) {
        AgentAddress.Reply reply = agent.get(PATH);
        if (!reply.body().path("windows").isArray()) {
            throw failure(agent, reply);
        }
        return reply.body();
    }

    private JsonNode confirmed(AgentAddress agent, AgentAddress.Reply reply) {
        if (reply.status() / 100 != 2 || !reply.body().has("id")) {
            throw failure(agent, reply);
        }
        int unconfirmed = reply.body().path("unconfirmed_agents").asInt();
        if (unconfirmed > 0) {
            console.err()
                    .println("Warning: " + Counted.of(unconfirmed, "agent")
                            + " did not confirm the change and will receive it after reconnecting.");
        }
        return reply.body();
    }

    private static CommandFailure failure(AgentAddress agent, AgentAddress.Reply reply) {
        if (!reply.body().has("remedy")) {
            return agent.noAgent(PATH, reply.status());
        }
        return reply.status() == 400 ? CommandFailure.usage(reply.error()) : CommandFailure.failed(reply.error());
    }

    /** The arguments of {@code end}. */
    static final class WindowSelection {

        @Parameters(
                index = "0",
                paramLabel = "ID|CLUSTER",
                description = "The ID that 'add' and 'list' print, or clusters separated by commas")
        private String target = "";

        @Parameters(index = "1..*", paramLabel = "MEMBER", description = "End only the windows for these members")
        private List<String> members = new ArrayList<>();

        boolean mayBeId() {
            return members.isEmpty() && target.matches("[\\w-]+");
        }

        /** A window that is still to come, or that also covers something else, may be someone else's, so it needs its ID. */
        boolean includes(JsonNode window) {
            return window.path("source").asText().equals("api")
                    && window.path("state").asText().equals("active")
                    && coversOnly(window.path("clusters"), Stream.of(target))
                    && (members.isEmpty() || coversOnly(window.path("members"), members.stream()));
        }

        /** An empty list covers everything. */
        private static boolean coversOnly(JsonNode covered, Stream<String> arguments) {
            List<String> names = WindowOptions.split(arguments);
            return !covered.isEmpty()
                    && JsonStreams.values(covered).map(JsonNode::asText).allMatch(names::contains);
        }
    }

    /** The arguments of {@code add}. The agent validates the values. */
    static final class WindowOptions {

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "CLUSTER",
                description = "A cluster, or several separated by commas")
        private @Nullable String clusters;

        @Parameters(index = "1..*", paramLabel = "MEMBER", description = "The members under maintenance; default: all")
        private List<String> members = new ArrayList<>();

        @Option(names = "--all", description = "Cover all clusters")
        private boolean all;

        @Option(names = "--for", paramLabel = "DURATION", description = "Length, for example 2h; at most 30d")
        private @Nullable String duration;

        @Option(names = "--from", paramLabel = "TIME", description = "Start, with a UTC offset; default: now")
        private @Nullable String from;

        @Option(names = "--until", paramLabel = "TIME", description = "End, for example 2027-01-15T23:00Z")
        private @Nullable String until;

        @Option(names = "--outage", description = "Also silence cluster-wide failures such as quorum loss")
        private boolean outage;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Shown with the window and in incidents")
        private @Nullable String reason;

        @Option(names = "--author", paramLabel = "NAME", description = "Shown with the window; default: your user name")
        private String author = System.getProperty("user.name", "");

        JsonNode toJson() {
            if (all == (clusters != null)) {
                throw CommandFailure.usage("specify either a cluster or --all");
            }
            if ((duration == null) == (until == null)) {
                throw CommandFailure.usage("specify either --for or --until, for example --for 2h");
            }
            return JsonNodeFactory.instance
                    .objectNode()
                    .putPOJO("clusters", split(Stream.ofNullable(clusters)))
                    .putPOJO("members", split(members.stream()))
                    .put("all_clusters", all)
                    .put("from", from)
                    .put("for", duration)
                    .put("until", until)
                    .put("outage", outage)
                    .put("reason", reason)
                    .put("author", author);
        }

        /** Keeps empty names, so that an unset shell variable is rejected instead of meaning "all". */
        private static List<String> split(Stream<String> arguments) {
            return arguments
                    .flatMap(names -> Arrays.stream(names.split(",", -1)))
                    .map(String::strip)
                    .toList();
        }
    }
}
