package io.quorumwatch.cli;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.ListenOption;
import io.quorumwatch.cli.agent.LogOptions;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.demo.DemoConsole;
import io.quorumwatch.cli.demo.DemoReset;
import io.quorumwatch.cli.demo.DemoRoutes;
import io.quorumwatch.cli.demo.MemberLogFiles;
import io.quorumwatch.cli.demo.SimulatedMembers;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Scenario;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.log.LogFormat;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.runtime.AgentRuntime;
import io.vertx.core.Promise;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code demo}: an embedded simulated committee with the agent on it. */
@Command(
        description = {
            "Monitor a simulated zipnet committee with an aggregator and two clients. Inject faults with the keyboard, with"
                    + " --scenario, or over HTTP (POST /api/v1/demo/faults/FAULT, DELETE /api/v1/demo/faults).",
        },
        exitCodeList = {
            ExitCode.OK_HELP,
            ExitCode.FAILED_HELP,
            ExitCode.USAGE_HELP,
            ExitCode.INTERRUPTED_HELP,
            ExitCode.TERMINATED_HELP
        })
final class DemoCommand implements Callable<Integer> {

    private static final Duration START = Duration.ofSeconds(20);

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of committee servers, 1 to 9; default: 3")
    private int members = 3;

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            description = "Run a fault scenario; 'list' shows the available ones")
    private @Nullable String scenario;

    @Option(
            names = "--console",
            description =
                    "Print the console instead of the log even without a terminal; --format still selects the log")
    private boolean preferConsole;

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private ListenOption listen = new ListenOption();

    private final Console console;

    DemoCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InvalidConfigException, InterruptedException {
        if ("list".equals(scenario)) {
            Scenario.ALL.forEach(each -> console.out().printf("%-18s %s%n", each.name(), each.description()));
            return ExitCode.OK;
        }
        Scenario course = course();
        if (members < 1 || members > CommitteeOptions.MOST_MEMBERS) {
            throw CommandFailure.usage(
                    "--members: found " + members + ", expected 1 to " + CommitteeOptions.MOST_MEMBERS);
        }
        boolean logged = log.startIfWanted("demo", !preferConsole && !LogFormat.onTerminal());
        AgentRun run = new AgentRun();
        SystemClock clock = new SystemClock();
        CommitteeOptions options = CommitteeOptions.demo().withMembers(members);
        MemberLogFiles logs = logs(options);
        SimulatedCommittee committee = DemoReset.runningCommittee(options, logs, clock.wall());
        SimulatedMembers served = new SimulatedMembers(run.vertx(), committee, clock);
        Void started = AgentRun.await(
                served.start(),
                START,
                failure -> CommandFailure.failed("the simulated committee did not start: " + failure));
        Profiles profiles = Profiles.load();
        AgentConfig config = listen.applyTo(config(options, served.ports(), logs, profiles));
        DemoMessages messages = messages(run, config.clusters().get(0), profiles, clock);
        Promise<AgentRuntime> running = Promise.promise();
        DemoReset reset = new DemoReset(run.vertx(), served, options, logs, clock);
        DemoRoutes routes = new DemoRoutes(
                served, () -> running.future().compose(ready -> messages.without(() -> reset.run(config, ready))));
        AgentRuntime agent = run.startRuntime(config, profiles, List.of(routes::mount));
        running.complete(agent);
        DemoConsole view = DemoConsole.of(
                served,
                new DemoConsole.Watch(answers(agent), messages::drain),
                header(agent, committee, logs),
                () -> System.exit(0),
                logged);
        run.stopOnSignal(view::stop, () -> {
            logs.close();
            log.stop();
        });
        view.start();
        if (course != null) {
            Void playing = AgentRun.await(
                    served.play(course),
                    START,
                    failure -> CommandFailure.failed("the scenario did not start: " + failure));
        }
        run.awaitStop();
        return ExitCode.OK;
    }

    private static DemoMessages messages(AgentRun run, ClusterConfig cluster, Profiles profiles, SystemClock clock) {
        Profile profile = profiles.profile(cluster);
        DemoMessages messages = new DemoMessages(WatchPlan.of(cluster, profile.voters(), profile.thresholds()), clock);
        var unused = AgentRun.await(
                run.vertx().deployVerticle(messages),
                START,
                failure -> CommandFailure.failed("the console did not start: " + failure));
        return messages;
    }

    private static Supplier<List<String>> answers(AgentRuntime agent) {
        return agent.listen().contains(":")
                ? new DemoAnswers(AgentAddress.of(URI.create("http://" + agent.listen())), CommitteeOptions.INSTANCE)
                : List::of;
    }

    private @Nullable Scenario course() {
        if (scenario == null) {
            return null;
        }
        String known = Scenario.ALL.stream().map(Scenario::name).collect(Collectors.joining(", "));
        return Scenario.of(scenario)
                .orElseThrow(
                        () -> CommandFailure.usage("--scenario: found '" + scenario + "', expected one of: " + known));
    }

    private static MemberLogFiles logs(CommitteeOptions options) {
        try {
            return MemberLogFiles.create(options);
        } catch (IOException failure) {
            throw CommandFailure.failed("cannot create the demo logs: " + failure.getMessage());
        }
    }

    /** The demonstration is configured as any cluster is: through the same loader, by the same words. */
    static AgentConfig config(
            CommitteeOptions options, Map<String, Integer> ports, MemberLogFiles logs, Profiles profiles)
            throws InvalidConfigException {
        StringBuilder yaml = new StringBuilder("agent: {id: demo, journal-directory: none}\nclusters:\n  - name: ")
                .append(CommitteeOptions.INSTANCE)
                .append("\n    profile: zipnet\n    parameters: {round-period: ")
                .append(CommitteeOptions.ROUND_PERIOD.toMillis())
                .append("ms, round-deadline: ")
                .append(CommitteeOptions.ROUND_DEADLINE.toMillis())
                .append("ms, expected-clients: 2}\n    members:\n");
        options.roles()
                .forEach((name, role) -> yaml.append("      - {name: ")
                        .append(name)
                        .append(", role: ")
                        .append(role)
                        .append(", metrics: \"http://127.0.0.1:")
                        .append(ports.get(name))
                        .append("/metrics\", logs: {file: ")
                        .append(Json.encode(logs.of(name).toString()))
                        .append("}}\n"));
        ConfigVocabulary vocabulary = Commands.vocabulary(profiles);
        return ConfigLoader.parse(yaml.toString(), Path.of("demo.yaml"), vocabulary);
    }

    private static List<String> header(AgentRuntime agent, SimulatedCommittee committee, MemberLogFiles logs) {
        String watched = "Watching " + CommitteeOptions.INSTANCE + ", a simulated zipnet committee of "
                + committee.members().size() + " with an aggregator and " + CommitteeOptions.CLIENTS + " clients.";
        if (!agent.listen().contains(":")) {
            return List.of(watched);
        }
        String base = "http://" + agent.listen();
        return List.of(
                "Open " + base + "/ to see the demo and simulate faults.",
                watched,
                "  Health    " + base + "/health",
                "  Metrics   " + base + "/metrics",
                "  Explain   quorumwatch explain --url " + base,
                "  Logs      " + logs.directory());
    }
}
