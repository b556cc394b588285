package io.quorumwatch.cli;

import io.quorumwatch.cli.RestartRequests.Member;
import io.quorumwatch.cli.RestartRequests.Outcome;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.check.ReadableNames;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.util.ArrayList;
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
        description = "Check whether a member, or a host, can be restarted without interrupting a cluster.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The restart is safe, and reserved if --reserve is given",
            "1:The restart is not safe, or another holder has the reservation to release",
            "2:Invalid arguments or token, unknown cluster or member, or a host without a watched member",
            "3:The agent is unreachable, gave no advice or could not reserve, or does not know a cluster's members"
        })
final class SafeToRestartCommand implements Callable<Integer> {

    private final Console console;
    private final Duration retryInterval;

    @Parameters(index = "0", arity = "0..1", paramLabel = "CLUSTER", description = "The cluster's configured name")
    private String cluster = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "MEMBER",
            description = "The member's configured name; for k3s and RKE2, also the name of its node")
    private String member = "";

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "Ask for every watched member on this host instead. Repeat it for a host with several names or addresses")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--clusters",
            split = ",",
            paramLabel = "CLUSTER",
            description = "With --host: the clusters that run there. Others count only if a member is found there")
    private List<String> clusters = new ArrayList<>();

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
                    "If it is safe, refuse other restarts in the cluster until this member has restarted and serves, or"
                            + " until this host is released, for at most this long, for example 5m. Needs a token")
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

    @Option(names = "--release", description = "End the --holder's reservation instead of checking. Needs a token")
    private boolean release;

    @Mixin
    private WriteToken token = new WriteToken();

    @Mixin
    private AgentAddress agent = new AgentAddress();

    @Mixin
    private OutputFormat format = new OutputFormat();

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
        if (hosts.isEmpty()
                ? member.isEmpty()
                : (!cluster.isEmpty() || hosts.stream().anyMatch(String::isBlank))) {
            throw CommandFailure.usage("give either CLUSTER and MEMBER, or --host HOST");
        }
        if (hosts.isEmpty() && !clusters.isEmpty()) {
            throw CommandFailure.usage("--clusters needs --host");
        }
        if (release && (reserve != null || !limit.isZero())) {
            throw CommandFailure.usage("--release cannot be combined with --reserve or --wait");
        }
        if ((silence && reserve == null) || (force && !release)) {
            throw CommandFailure.usage("--silence needs --reserve, and --force needs --release");
        }
        RestartRequests requests = new RestartRequests(agent, token, holder);
        long startNanos = System.nanoTime();
        String reported = "";
        while (true) {
            Outcome outcome = Outcome.of(() -> hosts.isEmpty() ? askForMember(requests) : askForHost(requests));
            Duration left = limit.minusNanos(System.nanoTime() - startNanos);
            if (outcome.isOk() || HostClient.isFutile(outcome) || left.isNegative()) {
                return report(outcome);
            }
            if (!outcome.text().equals(reported)) {
                reported = outcome.text();
                ("Waiting: " + reported).lines().forEach(console.err()::println);
                console.err().flush();
            }
            Thread.sleep(Math.min(left.toMillis(), retryInterval.toMillis()));
        }
    }

    private int report(Outcome outcome) {
        if (outcome.json() == null) {
            return new Complaints(console).say(outcome.text(), outcome.exitCode());
        }
        (format.isJson() ? outcome.json().toString() : outcome.text()).lines().forEach(console.out()::println);
        return outcome.exitCode();
    }

    private Outcome askForMember(RestartRequests requests) {
        resolveMember();
        Member target = new Member(cluster, member);
        if (release) {
            return requests.release(target, force);
        }
        return reserve == null ? requests.check(target) : requests.reserve(target, reserve, silence);
    }

    private Outcome askForHost(RestartRequests requests) {
        HostClient host = new HostClient(requests, hosts, clusters);
        if (release) {
            return host.release(force);
        }
        return reserve == null ? host.check() : host.reserve(reserve, silence);
    }

    /** Replaces a node's name with that of its member, if no member has that name and exactly one is named after it. */
    private void resolveMember() {
        if (memberResolved) {
            return;
        }
        List<String> names = JsonStreams.values(
                        agent.get(RestartRequests.clusterPath(cluster)).body().path("members"))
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
}
