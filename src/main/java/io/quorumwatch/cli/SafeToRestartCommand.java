package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.check.ReadableNames;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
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
            "0:The restart is safe, and reserved if --reserve is given",
            "1:The restart is not safe, or another holder has the reservation to release",
            "2:Invalid arguments or token, or unknown cluster or member",
            "3:The agent is unreachable, gave no advice or could not reserve"
        })
final class SafeToRestartCommand implements Callable<Integer> {

    private static final int NO_ADVICE = 3;

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    private final Console console;
    private final Duration retryInterval;

    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's configured name")
    private String cluster = "";

    @Parameters(
            index = "1",
            paramLabel = "MEMBER",
            description = "The member's configured name; for k3s and RKE2, also the name of its node")
    private String member = "";

    private boolean memberResolved;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "Retry until the restart is safe, for at most this long, for example 5m")
    private String wait = "0s";

    @Option(
            names = "--reserve",
            paramLabel = "DURATION",
            description =
                    "If it is safe, refuse other restarts in the cluster until this member has restarted and serves, for at"
                            + " most this long, for example 5m. Needs the write token")
    private @Nullable String reserve;

    @Option(
            names = "--holder",
            paramLabel = "NAME",
            description =
                    "Identifies you to --release and to refused callers; default: your user name and a random suffix")
    private String holder = System.getProperty("user.name", "unknown") + "-"
            + UUID.randomUUID().toString().substring(24);

    @Option(names = "--silence", description = "With --reserve: do not notify of this member's absence meanwhile")
    private boolean silence;

    @Option(names = "--force", description = "With --release: end the reservation of any holder")
    private boolean force;

    @Option(
            names = "--release",
            description = "End the --holder's reservation instead of checking. Needs the write token")
    private boolean release;

    @Mixin
    private WriteToken token = new WriteToken();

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
        Duration limit = DurationText.parseTyped(wait);
        if (limit == null) {
            throw CommandFailure.usage("--wait: found '" + wait + "', expected a duration such as 30s or 5m");
        }
        if (release && (reserve != null || !limit.isZero())) {
            throw CommandFailure.usage("--release cannot be combined with --reserve or --wait");
        }
        if ((silence && reserve == null) || (force && !release)) {
            throw CommandFailure.usage("--silence needs --reserve, and --force needs --release");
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

    private Attempt release() {
        AgentAddress.Reply reply = write("DELETE", null);
        JsonNode body = reply.body();
        if (!body.has("released")) {
            return new Attempt(reply.status() == 409 ? ExitCode.FAILED : NO_ADVICE, reply.error(), null);
        }
        String text = body.path("released").asBoolean()
                ? "Released the reservation of " + member + "."
                : member + " has no reservation.";
        return new Attempt(
                ExitCode.OK,
                text
                        + (body.path("unconfirmed_agents").asInt() > 0
                                ? " Some agents will receive this after reconnecting."
                                : ""),
                body);
    }

    private AgentAddress.Reply write(String method, @Nullable JsonNode body) {
        String path = clusterPath() + "/reservations/" + AgentAddress.encode(member)
                + (release && !force ? "?holder=" + AgentAddress.encode(holder) : "");
        AgentAddress.Reply reply = agent.write(method, path, body, token.read(), WRITE_TIMEOUT);
        if (reply.status() / 100 == 4 && !(release && reply.status() == 409)) {
            // Waiting does not help with any of these.
            boolean denied = reply.status() == 401 || reply.status() == 403;
            throw CommandFailure.usage(cluster + " " + member + ": " + reply.error()
                    + (denied ? ". Reservations need the write token" : ""));
        }
        return reply;
    }

    private String clusterPath() {
        return "/api/v1/clusters/" + AgentAddress.encode(cluster);
    }

    private Attempt request() {
        try {
            resolveMember();
            return release ? release() : check();
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.USAGE) {
                throw failure;
            }
            return new Attempt(NO_ADVICE, String.valueOf(failure.getMessage()), null);
        }
    }

    /** Replaces a node's name with that of its member, if no member has that name and exactly one is named after it. */
    private void resolveMember() {
        if (memberResolved) {
            return;
        }
        List<String> names = JsonStreams.values(agent.get(clusterPath()).body().path("members"))
                .map(each -> each.path("name").asText())
                .toList();
        List<String> ofNode = names.stream()
                .filter(name -> ReadableNames.withoutSuffix(name).equals(member))
                .toList();
        if (!names.contains(member) && ofNode.size() == 1) {
            member = ofNode.get(0);
        }
        memberResolved = !names.isEmpty();
    }

    private Attempt check() {
        ObjectNode claim =
                JsonNodeFactory.instance.objectNode().put("for", reserve).put("holder", holder);
        AgentAddress.Reply reply = reserve == null
                ? agent.get(clusterPath() + "/safe-to-restart?member=" + AgentAddress.encode(member))
                : write("POST", silence ? claim.put("silence", true) : claim);
        JsonNode body = reply.body();
        if (reply.status() == 400 || reply.status() == 404) {
            throw CommandFailure.usage(
                    cluster + " " + member + ": " + body.path("error").asText("not found") + "; "
                            + body.path("remedy").asText("check the names and --url"));
        }
        if (reply.status() == 503 && body.has("remedy")) {
            return new Attempt(NO_ADVICE, reply.error(), null);
        }
        boolean safe = body.path("safe").booleanValue();
        // Only 201 confirms a reservation.
        if (reply.status() != (safe && reserve != null ? 201 : 200)
                || !body.path("safe").isBoolean()) {
            return new Attempt(NO_ADVICE, "the response has no restart advice (HTTP " + reply.status() + ")", null);
        }
        JsonNode held = body.path("reservation");
        String text = member + (safe ? " is safe" : " is NOT safe") + " to restart ("
                + body.path("reason").asText() + "). " + body.path("message").asText()
                + (safe
                                && body.path("leads").asBoolean()
                                && !body.path("reason").asText().equals("already-failing")
                        ? " It is the leader, so writes pause for an election."
                        : "")
                + (safe && held.path("member").asText().equals(member)
                        ? " Reserved by " + held.path("holder").asText() + " until "
                                + held.path("until").asText() + "."
                        : "");
        return new Attempt(safe ? ExitCode.OK : ExitCode.FAILED, text.strip(), body);
    }
}
