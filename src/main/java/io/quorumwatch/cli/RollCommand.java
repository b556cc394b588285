package io.quorumwatch.cli;

import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.agent.StopSignal;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.cli.roll.CommandTemplate;
import io.quorumwatch.cli.roll.LocalMachine;
import io.quorumwatch.cli.roll.Machine;
import io.quorumwatch.cli.roll.Preflight;
import io.quorumwatch.cli.roll.Roll;
import io.quorumwatch.cli.roll.Roll.Stopped;
import io.quorumwatch.cli.roll.RollPlan;
import io.quorumwatch.cli.roll.StopReport;
import io.quorumwatch.config.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code roll}: reads the command line, and connects a {@link Roll} to the agent and to this machine. */
@Command(
        customSynopsis = {
            "quorumwatch roll [OPTIONS] CLUSTER -- COMMAND...",
            "       quorumwatch roll [OPTIONS] --hosts HOST,... -- COMMAND..."
        },
        description = {
            "Run a command for each member or host in turn, as the agent approves it.",
            "Commands may use {host} and {member}, and no shell runs them.",
            "Example: quorumwatch roll kv -- ssh {host} sudo systemctl restart SERVICE"
        },
        exitCodeList = {
            "0:Every member or host is done, and serves",
            "1:The agent is unreachable, or a step failed or timed out",
            "2:Invalid arguments or token, or the roll could not finish",
            ExitCode.INTERRUPTED_HELP,
            ExitCode.TERMINATED_HELP
        })
final class RollCommand implements Callable<Integer> {

    private final Console console;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(hidden = true)
    private List<String> positional = new ArrayList<>();

    @Option(
            names = "--members",
            split = ",",
            paramLabel = "MEMBER",
            description = "Only these members of the cluster; default: all")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "Take these hosts in turn, each with all its watched members")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--clusters",
            split = ",",
            paramLabel = "CLUSTER",
            description = "With --hosts: no other cluster has a member there")
    private List<String> clusters = new ArrayList<>();

    @Option(
            names = "--boot-id",
            paramLabel = "COMMAND",
            description = "With --hosts: prints the host's boot id. A host is done only once that has changed")
    private @Nullable String bootId;

    @Option(
            names = "--no-boot-id",
            description = "With --hosts: the command returns only after the boot, or reboots nothing")
    private boolean noBootId;

    @Option(
            names = "--handover",
            paramLabel = "CLUSTER=COMMAND",
            description = "Moves that cluster's leader, {member}, away before its turn. Repeat it for each cluster")
    private List<String> handovers = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "The limit of each command and each wait; default: 30m")
    private String timeout = "30m";

    @Option(names = "--dry-run", description = "Print the order and the commands, and run nothing")
    private boolean dryRun;

    @Option(
            names = "--resume",
            paramLabel = "NAME=HOLDER",
            description = "Begin with this member or host, and replace the reservation of the run that stopped there")
    private @Nullable String resume;

    @Mixin
    private WriteToken token = new WriteToken();

    @Mixin
    private AgentAddress agent = new AgentAddress();

    RollCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        int separator = arguments.indexOf("--");
        if (separator < 0 || separator == arguments.size() - 1) {
            throw CommandFailure.usage(
                    "give the command after --, as in: roll kv -- ssh {host} sudo systemctl restart SERVICE");
        }
        List<String> command = arguments.subList(separator + 1, arguments.size());
        List<String> cluster = positional.subList(0, positional.size() - command.size());
        validate(cluster);
        RollRequests requests = hosts.isEmpty()
                ? new MemberRollRequests(agent, token, cluster.get(0))
                : new HostRollRequests(agent, token, clusters);
        RollPlan plan = plan(command, cluster, requests);
        try (StopSignal signal = StopSignal.await()) {
            Machine machine = new LocalMachine(signal, host -> new HostAddresses().isOn("localhost", host));
            if (dryRun) {
                new Preflight(plan, requests, machine).describe().forEach(this::print);
                return ExitCode.OK;
            }
            Optional<Stopped> stopped = new Roll(plan, requests, machine, this::print).run();
            // After a signal, the process ends as soon as this block does.
            stopped.ifPresent(stop -> complain(new StopReport(stop, plan.hosts(), arguments)));
            return stopped.isPresent() ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private void validate(List<String> cluster) {
        if (cluster.size() != (hosts.isEmpty() ? 1 : 0) || (!hosts.isEmpty() && !members.isEmpty())) {
            throw CommandFailure.usage("give either one CLUSTER, optionally with --members, or --hosts");
        }
        if (hosts.isEmpty() && (bootId != null || noBootId || !clusters.isEmpty())) {
            throw CommandFailure.usage("--boot-id, --no-boot-id and --clusters need --hosts");
        }
        if (!hosts.isEmpty() && (bootId != null) == noBootId) {
            throw CommandFailure.usage("the agent cannot see a reboot, so --hosts needs either"
                    + " --boot-id 'ssh {host} cat /proc/sys/kernel/random/boot_id',"
                    + " or --no-boot-id if the command returns only after the boot");
        }
    }

    private RollPlan plan(List<String> command, List<String> cluster, RollRequests requests) {
        Duration limit = DurationText.parseTyped(timeout);
        if (limit == null || limit.isZero()) {
            throw CommandFailure.usage("--timeout: found '" + timeout + "', expected a duration such as 30s or 5m");
        }
        Map<String, CommandTemplate> byCluster = new LinkedHashMap<>();
        for (String handover : handovers) {
            String[] parts = pair("--handover", handover, "CLUSTER=COMMAND");
            if (byCluster.put(parts[0], CommandTemplate.parse("--handover", parts[1])) != null) {
                throw CommandFailure.usage("--handover: " + parts[0] + " has two commands");
            }
        }
        String[] resumed = resume == null ? null : pair("--resume", resume, "NAME=HOLDER");
        List<String> named = hosts.isEmpty() ? members : hosts;
        return new RollPlan(
                !hosts.isEmpty(),
                named.isEmpty() ? requests.memberNames(cluster.get(0)) : named,
                new CommandTemplate(command),
                byCluster,
                bootId == null ? null : CommandTemplate.parse("--boot-id", bootId),
                limit,
                resumed == null ? null : new RollPlan.Claim(resumed[0], resumed[1]));
    }

    private static String[] pair(String option, String value, String form) {
        if (!value.matches("(?s)[^=\\s]+=.+")) {
            throw CommandFailure.usage(option + ": expected " + form);
        }
        return value.split("=", 2);
    }

    private void print(String line) {
        console.out().println(line);
        console.out().flush();
    }

    private void complain(StopReport report) {
        ("quorumwatch: " + report.text()).lines().map(TerminalText::escape).forEach(console.err()::println);
        console.err().flush();
    }
}
