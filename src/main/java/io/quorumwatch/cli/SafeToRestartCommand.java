package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.config.DurationText;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code safe-to-restart}: the restart advice of a running agent as an exit code, for rolling-restart scripts. */
@Command(
        description = "Check whether a member can be restarted without interrupting its cluster.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The restart is safe",
            "1:The restart is not safe",
            "2:Invalid arguments, or unknown cluster or member",
            "3:The agent is unreachable or gave no advice"
        })
final class SafeToRestartCommand implements Callable<Integer> {

    private static final int NO_ADVICE = 3;

    private final Console console;
    private final Duration retryInterval;

    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's configured name")
    private String cluster = "";

    @Parameters(index = "1", paramLabel = "MEMBER", description = "The member's configured name")
    private String member = "";

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "Retry until the restart is safe, for at most this long, for example 5m")
    private String wait = "0s";

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Mixin
    private OutputFormat format = new OutputFormat();

    /** The outcome of one request; {@code advice} is null if there was none. */
    private record Attempt(
            int exitCode, String text, @Nullable JsonNode advice) {}

    SafeToRestartCommand(Console console) {
        this(console, Duration.ofSeconds(2));
    }

    SafeToRestartCommand(Console console, Duration retryInterval) {
        this.console = console;
        this.retryInterval = retryInterval;
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration limit = DurationText.parse(wait);
        if (limit == null) {
            throw CommandFailure.usage("--wait: found '" + wait + "', expected a duration such as 30s or 5m");
        }
        long startNanos = System.nanoTime();
        String reported = "";
        while (true) {
            Attempt attempt = request();
            Duration left = limit.minusNanos(System.nanoTime() - startNanos);
            if (attempt.exitCode() == ExitCode.OK || left.isNegative()) {
                return report(attempt);
            }
            if (!attempt.text().equals(reported)) {
                reported = attempt.text();
                console.err().println("Waiting: " + reported);
                console.err().flush();
            }
            Thread.sleep(Math.min(left.toMillis(), retryInterval.toMillis()));
        }
    }

    private int report(Attempt attempt) {
        if (attempt.advice() == null) {
            return new Complaints(console).say(attempt.text(), attempt.exitCode());
        }
        console.out().println(format.isJson() ? attempt.advice().toString() : attempt.text());
        return attempt.exitCode();
    }

    private Attempt request() {
        AgentAddress.Reply reply;
        try {
            reply = agent.get("/api/v1/clusters/" + AgentAddress.encode(cluster) + "/safe-to-restart?member="
                    + AgentAddress.encode(member));
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.USAGE) {
                throw failure;
            }
            return new Attempt(NO_ADVICE, String.valueOf(failure.getMessage()), null);
        }
        JsonNode body = reply.body();
        if (reply.status() == 400 || reply.status() == 404) {
            throw CommandFailure.usage(
                    cluster + " " + member + ": " + body.path("error").asText("not found") + "; "
                            + body.path("remedy").asText("check the names and --url"));
        }
        if (reply.status() == 503 && body.has("remedy")) {
            return new Attempt(NO_ADVICE, reply.error(), null);
        }
        if (reply.status() != 200 || !body.path("safe").isBoolean()) {
            return new Attempt(NO_ADVICE, "the response has no restart advice (HTTP " + reply.status() + ")", null);
        }
        boolean safe = body.path("safe").booleanValue();
        String text = member + (safe ? " is safe" : " is NOT safe") + " to restart ("
                + body.path("reason").asText() + "). " + body.path("message").asText()
                + (safe && body.path("leads").asBoolean() ? " It is the leader, so writes pause for an election." : "");
        return new Attempt(safe ? ExitCode.OK : ExitCode.FAILED, text.strip(), body);
    }
}
