package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.agent.BriefWatch;
import io.quorumwatch.cli.agent.UnseenCommittees;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.log.LogFormat;
import io.quorumwatch.log.Logging;
import io.quorumwatch.state.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code status}: how the clusters are, once or again and again. Asks a running agent, or with {@code --config} watches by itself for as
 * long as first looks and short holds take.
 */
@Command(
        description = "Show cluster health from a running agent, or monitor briefly with --config.",
        exitCodeList = {
            "0:Healthy",
            "1:Warning",
            "2:A cluster is not ready or a condition is paging; also invalid usage",
            "3:Status unknown"
        })
final class StatusCommand implements Callable<Integer> {

    private static final int WARNING = 1;
    private static final int CRITICAL = 2;
    private static final int UNKNOWN = 3;
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** On a terminal each report takes the place of the one before. */
    private static final String FROM_THE_TOP = "\u001b[H\u001b[J";

    private final Console console;
    private final Supplier<ConfigVocabulary> vocabulary;

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Show only this cluster, with the answers to its profile's questions")
    private @Nullable String selected;

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Monitor the configured clusters for a few seconds instead of querying an agent")
    private @Nullable Path file;

    @Option(names = "--watch", description = "Refresh every 2 s. Requires a running agent.")
    private boolean watch;

    @Option(names = "--components", description = "Also list the health components that are not ready")
    private boolean components;

    @Mixin
    private OutputFormat format = new OutputFormat();

    StatusCommand(Console console, Supplier<ConfigVocabulary> vocabulary) {
        this.console = console;
        this.vocabulary = vocabulary;
    }

    @Override
    public Integer call() throws InvalidConfigException, InterruptedException {
        Path config = file;
        if (config != null && agent.given()) {
            throw CommandFailure.usage("--config cannot be combined with --url or --ca-file");
        }
        if (config == null) {
            return watch ? again() : report(agent);
        }
        if (watch) {
            throw CommandFailure.usage(
                    "--watch requires a running agent; start one with: quorumwatch run --config FILE");
        }
        AgentConfig loaded = EventBusAddress.refuseStandalone(ConfigLoader.load(config, vocabulary.get()), config);
        List<String> clusters = loaded.clusters().stream()
                .map(ClusterConfig::name)
                .filter(this::isSelected)
                .toList();
        if (selected != null && clusters.isEmpty()) {
            throw CommandFailure.usage("the configuration has no cluster named '" + selected + "'");
        }
        // What would be logged is what is reported.
        Logging.withoutEvents();
        return new BriefWatch(loaded, BriefWatch.LONG_ENOUGH).report(brief -> reportBriefly(brief, clusters));
    }

    private int again() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        int code = UNKNOWN;
        do {
            code = report(agent);
        } while (!console.out().checkError() && !never.await(AGAIN.toMillis(), TimeUnit.MILLISECONDS));
        return code;
    }

    /** What was not seen in so short a time has not had the time to count; it is said here, and nothing better than unknown. */
    int reportBriefly(AgentAddress asked, List<String> clusters) {
        int code = report(asked);
        Map<String, String> unseen = UnseenCommittees.among(clusters, asked);
        if (!format.isJson()) {
            unseen.forEach((cluster, why) -> console.out().println("  UNKNOWN  " + cluster + "  " + why));
        }
        return unseen.isEmpty() || code == CRITICAL ? code : UNKNOWN;
    }

    private int report(AgentAddress asked) {
        JsonNode health;
        JsonNode incidents;
        JsonNode clusters;
        JsonNode details;
        try {
            details = details(asked);
            AgentAddress.Reply reply =
                    asked.get(selected == null ? "/health" : "/health/" + AgentAddress.encode(selected));
            health = reply.body();
            if (!health.path("status").isTextual() || !health.path("components").isObject()) {
                throw asked.noAgent("/health", reply.status());
            }
            incidents = format.isJson()
                    ? MissingNode.getInstance()
                    : asked.get("/api/v1/incidents").body().path("incidents");
            clusters = format.isJson()
                    ? MissingNode.getInstance()
                    : asked.get("/api/v1/clusters").body().path("clusters");

        } catch (CommandFailure unreachable) {
            if (unreachable.exitCode() == ExitCode.USAGE) {
                throw unreachable;
            }
            return new Complaints(console).say(String.valueOf(unreachable.getMessage()), UNKNOWN);
        }
        if (file != null) {
            ignoreOwnLag((ObjectNode) health);
        }
        JsonNode maintenance = optional(asked, "/api/v1/maintenance");
        JsonNode reservations = select(maintenance.path("reservations"), "cluster");
        if (format.isJson()) {
            if (!maintenance.path("windows").isEmpty()) {
                ((ObjectNode) health).set("maintenance", maintenance.path("windows"));
            }
            if (!reservations.isEmpty()) {
                ((ObjectNode) health).set("reservations", reservations);
            }
            if (details.has("answers")) {
                ((ObjectNode) health).set("answers", details.path("answers"));
            }
            console.out().println(health);
        } else {
            text(
                    TerminalText.escape(health),
                    TerminalText.escape(
                            selected == null || file != null ? health : optional(asked, AgentFailures.PATH)),
                    TerminalText.escape(select(incidents, "watched")),
                    TerminalText.escape(select(clusters, "name")));
            if (selected != null) {
                console.styledOut().println();
                AnswerText.lines(details, Colour.ofProcess()).forEach(console.styledOut()::println);
            }
            MaintenanceText.lines(maintenance).forEach(line -> console.out().println("  MAINTENANCE  " + line));
            MaintenanceText.reservations(TerminalText.escape(reservations))
                    .forEach(line -> console.out().println("  RESERVED  " + line));
            FleetText.lines(optional(asked, "/api/v1/fleet"))
                    .forEach(line -> console.out().println("  FLEET  " + line));
        }
        return console.out().checkError() ? UNKNOWN : code(health);
    }

    /** The agent of {@code --config} is busy with its own start, which says nothing about clusters that it has found ready. */
    static void ignoreOwnLag(ObjectNode health) {
        List<Map.Entry<String, JsonNode>> unready = unready(health);
        if (!unready.isEmpty()
                && unready.stream()
                        .allMatch(component -> component.getKey().startsWith(ClusterConfig.AGENT + "/")
                                && component.getValue().path("reason").asText().equals("lagging"))) {
            health.put("status", "ready");
            unready.forEach(component -> ((ObjectNode) component.getValue()).put("status", "ready"));
        }
    }

    private static List<Map.Entry<String, JsonNode>> unready(JsonNode health) {
        return health.path("components").properties().stream()
                .filter(component ->
                        !component.getValue().path("status").asText().equals("ready"))
                .toList();
    }

    private JsonNode details(AgentAddress asked) {
        if (selected == null) {
            return MissingNode.getInstance();
        }
        AgentAddress.Reply reply = AnswerText.request(asked, selected);
        if (reply.status() == 404) {
            throw CommandFailure.failed("no cluster is named '" + selected + "'; quorumwatch status lists them");
        }
        return reply.body();
    }

    private boolean isSelected(String cluster) {
        return selected == null || selected.equals(cluster);
    }

    private JsonNode select(JsonNode list, String nameField) {
        return JsonNodeFactory.instance
                .arrayNode()
                .addAll(JsonStreams.values(list)
                        .filter(each -> isSelected(each.path(nameField).asText()))
                        .toList());
    }

    /** A failure must not change the exit code: a proxy may expose only some paths. */
    private JsonNode optional(AgentAddress asked, String path) {
        try {
            return asked.get(path).body();
        } catch (CommandFailure unavailable) {
            console.err().println("Warning: cannot read " + path + ", so the output may be incomplete.");
            return MissingNode.getInstance();
        }
    }

    private void text(JsonNode health, JsonNode agentHealth, JsonNode incidents, JsonNode clusters) {
        Colour colour = Colour.ofProcess();
        if (watch && LogFormat.onTerminal()) {
            console.out().print(FROM_THE_TOP);
        }
        console.styledOut()
                .println(colour.of(health.path("status").asText()) + "  at "
                        + health.path("generated_at").asText());
        IncidentText text = new IncidentText(console.styledOut(), colour);
        Set<String> explained = new HashSet<>();
        incidents.forEach(incident -> {
            if (incident.path("resolved_at").isNull()) {
                text.summary(incident);
                explained.add(incident.path("watched").asText());
            }
        });
        new ClusterText(console.styledOut(), colour).all(clusters);
        DeliveryText.brief(clusters).forEach(console.out()::println);
        unready(agentHealth).stream()
                .filter(component -> AgentFailures.isAlwaysShown(component.getKey()))
                .forEach(component -> printComponent(component.getKey(), component.getValue(), colour));
        List<Map.Entry<String, JsonNode>> unready = unready(health).stream()
                .filter(component -> !AgentFailures.isAlwaysShown(component.getKey()))
                .toList();
        if (components) {
            unready.forEach(component -> printComponent(component.getKey(), component.getValue(), colour));
        } else if (unready.stream()
                .map(component -> component.getKey().replaceFirst("/[^/]*$", ""))
                // An outage also fails the agent's scrapes.
                .anyMatch(owner ->
                        !explained.contains(owner) && (explained.isEmpty() || !owner.equals(ClusterConfig.AGENT)))) {
            console.out().println("  Add --components to see everything that is not ready.");
        }
    }

    private void printComponent(String name, JsonNode component, Colour colour) {
        console.styledOut()
                .println("  " + colour.of(component.path("status").asText()) + "  " + name + "  "
                        + describe(component.path("reason").asText()) + "  since "
                        + component.path("since").asText() + AgentFailures.error(name, component));
    }

    /** A condition keeps its key, which its alert and the configuration also use. */
    static String describe(String reason) {
        return switch (reason) {
            case "not-looked-yet" -> "the first scrapes have not finished";
            case "no-members" -> "no members are known";
            case "stale" -> "the last evaluation is too old";
            case "majority-unseen" -> "the agent cannot reach a majority of the members";
            case "leader-unknown" -> "it is not known yet which member leads";
            case "member-hidden" -> "a member does not respond, but may be running";
            case "cannot-see" -> "the agent cannot see enough members";
            case "store-down" -> "its store is down, so it may not be serving";
            case "unconfirmed" -> "it served until a moment ago; an election may be under way";
            case "booting" -> "the members are starting";
            case "no-leader" -> "not serving: no leader has a quorum";
            case "writes-failing" -> "not serving: the write check fails";
            case "members-failing" -> "not serving: every member fails its clients, or the leader cannot commit";
            case "member-cut-off" -> "the only member in view hears neither a leader nor a majority";
            case "member-stalled" -> "the only member in view applies entries late, or not at all";
            case "member-unhealthy" -> "the only member in view reports an error";
            case "member-starting" -> "the only member in view is starting";
            case "member-stopping" -> "the only member in view is shutting down";
            case "no-signal" -> "the members do not export what a condition needs";
            case "needs-time" -> "a condition needs a longer history";
            case "member-unseen" -> "a member does not respond";
            case "no-single-leader" -> "there is not exactly one leader";
            case "no-commit-yet" -> "a member has committed nothing since it started";
            case "rule-failed" -> "a rule or watcher has failed";
            case "undetermined" -> "a watcher cannot determine its condition";
            case "removal-stalled" -> "the guard keeps refusing the removal of a pod";
            case "backfilling" -> "earlier blocks are still being scanned";
            case "paused" -> "the agent was paused";
            case "clock-jumped" -> "the agent's clock jumped";
            case "lagging" -> "the agent is short of CPU";
            case "most-looks-fail" -> "most scrapes are failing";
            case "members-not-found" -> "member discovery is failing";
            case "log-lost" -> "a member's log cannot be read";
            case "maintenance-storage-failed" -> "maintenance windows cannot be stored";
            case "state-damaged" -> "a state file was damaged";
            case "internal-error" -> "a rule, diagnosis or message has an internal error";
            case "joining" -> "the agent is joining its fleet";
            case "cut-off" -> "an agent cannot reach members that another one can";
            case "fleet-incomplete" -> "an agent of the fleet is not connected";
            case "config-differs" -> "the agents have different configurations";
            default -> reason;
        };
    }

    /** Healthy, warning, critical, or unknown: when all that is wrong is that something cannot be seen. */
    private static int code(JsonNode health) {
        String status = health.path("status").asText();
        if (status.equals("ready")) {
            return ExitCode.OK;
        }
        boolean warns = false;
        for (JsonNode component : health.path("components")) {
            String each = component.path("status").asText();
            String severity = component.path("details").path("severity").asText();
            if ((severity.equals("page") || severity.equals("critical"))
                    && component.path("critical").asBoolean(true)) {
                return CRITICAL;
            }
            if (each.equals("ready") || blind(component.path("reason").asText())) {
                continue;
            }
            if (!each.equals("affected") && component.path("critical").asBoolean(true)) {
                return CRITICAL;
            }
            warns = true;
        }
        return warns && status.equals("affected") ? WARNING : UNKNOWN;
    }

    private static boolean blind(String reason) {
        return Service.isUnseen(reason)
                || Arrays.stream(UnknownReason.values())
                        .anyMatch(each -> each.word().equals(reason));
    }
}
