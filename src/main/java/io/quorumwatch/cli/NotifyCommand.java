package io.quorumwatch.cli;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.agent.CommandVertx;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.notify.Integration.TestReply;
import io.quorumwatch.notify.TestNotification;
import io.quorumwatch.notify.TestNotification.Exclusion;
import io.quorumwatch.notify.TestNotification.Result;
import io.quorumwatch.notify.TestNotification.Skipped;
import io.quorumwatch.profile.Profiles;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code notify test}: checks that every receiver accepts a notification. */
@Command(
        description = "Test the notification receivers.",
        exitCodeList = {ExitCode.OK_HELP, NotifyCommand.FAILED_HELP, ExitCode.USAGE_HELP})
final class NotifyCommand extends CommandGroup {

    static final String FAILED_HELP = "1:A receiver failed, or none is configured, or all were skipped";

    private final Console console;

    NotifyCommand(Console console) {
        this.console = console;
    }

    @Command(
            name = "test",
            description =
                    "Send a test notification to every receiver, and call the heartbeat. This can page the on-call engineer.",
            exitCodeList = {ExitCode.OK_HELP, FAILED_HELP, ExitCode.USAGE_HELP})
    int test(
            @Mixin ConfigFileOption configFile,
            @Option(
                            names = "--cluster",
                            paramLabel = "NAME",
                            description =
                                    "Notify only the receivers whose match selects this cluster, and add its labels."
                                            + " With --severity page, also obey min-severity")
                    @Nullable
                    String cluster,
            @Option(
                            names = "--severity",
                            paramLabel = "LEVEL",
                            defaultValue = "info",
                            description = "info (default), warning, page or critical")
                    String level,
            @Mixin OutputFormat format)
            throws InvalidConfigException {
        Path file = configFile.path();
        AgentConfig config = ConfigLoader.load(file, Commands.vocabulary(Profiles.load()));
        if (config.notification().receivers().isEmpty() && config.notification().heartbeat() == null) {
            throw CommandFailure.failed(file + " has no receivers; add one under 'notify'");
        }
        TestNotification notification = new TestNotification(
                config.agent().id(),
                severity(level),
                cluster == null ? null : find(config, cluster),
                new SystemClock());
        Vertx vertx = CommandVertx.create();
        try {
            List<Result> results =
                    notification.send(vertx, config.notification()).await();
            results.forEach(format.isJson() ? this::printJson : this::printText);
            List<Skipped> skipped = notification.skipped(config.notification());
            skipped.forEach(each -> printSkipped(each, format));
            if (notification.skipsAll(config.notification())) {
                throw CommandFailure.failed(
                        skipped.stream().allMatch(each -> each.by() == Exclusion.MATCH)
                                ? "no receiver matches the cluster " + cluster + ", so its on-call alerts reach nobody"
                                : "no receiver takes a page of the cluster " + cluster
                                        + ", so its outages reach nobody");
            }
            return results.stream().allMatch(result -> result.error() == null) ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            vertx.close().await();
        }
    }

    private static Severity severity(String level) {
        return Stream.of(Severity.values())
                .filter(severity -> severity.word().equalsIgnoreCase(level))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("--severity must be info, warning, page or critical"));
    }

    private static ClusterConfig find(AgentConfig config, String name) {
        return config.clusters().stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("the configuration has no cluster named " + name));
    }

    private void printText(Result result) {
        String success = result.confirms() ? "ok" : "accepted; check that it arrived, because delivery can still fail";
        String outcome = result.error() == null
                ? success
                        + describeRoute(result.reply())
                        + describe(result.reply().clockOffset())
                : "failed: " + TerminalText.escape(result.error());
        console.out().printf("%-12s  %s  %s%n", result.kind().key(), result.receiver(), outcome);
    }

    private void printSkipped(Skipped skipped, OutputFormat format) {
        if (format.isJson()) {
            new JsonLines(console.out())
                    .write(JsonLines.line(skipped.kind().key())
                            .put("receiver", skipped.receiver())
                            .put("ok", true)
                            .put("skipped", true)
                            .put("skipped_by", skipped.by().key()));
        } else {
            console.out()
                    .printf(
                            "%-12s  %s  skipped: its %s excludes the alert%n",
                            skipped.kind().key(),
                            skipped.receiver(),
                            skipped.by().key());
        }
    }

    private static String describeRoute(TestReply reply) {
        if (reply.routedTo().isEmpty()) {
            return "";
        }
        return ", routed to " + TerminalText.escape(String.join(", ", reply.routedTo()))
                + (reply.muted() ? " (silenced or inhibited)" : "");
    }

    private static String describe(Duration clockOffset) {
        if (clockOffset.isZero()) {
            return "";
        }
        return ", but this host's clock is "
                + Durations.format(clockOffset.abs().toMillis())
                + (clockOffset.isNegative() ? " ahead of" : " behind")
                + " the receiver's. The agent allows for that, but correct the wrong clock";
    }

    private void printJson(Result result) {
        JsonObject json = JsonLines.line(result.kind().key())
                .put("receiver", result.receiver())
                .put("ok", result.error() == null);
        if (result.error() != null) {
            json.put("error", result.error());
        }
        TestReply reply = result.reply();
        if (!reply.routedTo().isEmpty()) {
            json.put("routed_to", reply.routedTo()).put("muted", reply.muted());
        }
        if (!reply.clockOffset().isZero()) {
            json.put("clock_offset_seconds", reply.clockOffset().toSeconds());
        }
        new JsonLines(console.out()).write(json);
    }
}
