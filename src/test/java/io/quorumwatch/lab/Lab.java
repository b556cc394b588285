package io.quorumwatch.lab;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.recovery.RecoveryLab;
import io.quorumwatch.lab.score.Report;
import io.quorumwatch.lab.score.Score;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.zipnet.Zipnet;
import io.quorumwatch.log.Logging;
import io.quorumwatch.testing.process.ChildProcess;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of the fault lab. */
@Command(
        name = "scripts/benchmark faults",
        description = "Inject faults into real clusters and score the agent against a writing client.",
        showDefaultValues = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:Every target was met", "1:A target was missed, or a trial failed", "2:Invalid arguments"})
final class Lab implements Callable<Integer> {

    /** Clusters that start at the same moment compete for CPU and hold needless elections. */
    private static final Duration STAGGER = Duration.ofSeconds(4);

    @Parameters(paramLabel = "SYSTEM", description = "The profile to test, such as etcd or vault")
    private String name = "";

    @Option(names = "--seed", description = "Chooses the faults, cluster sizes, members and restarts")
    private long seed = 1;

    @Option(
            names = "--faults",
            paramLabel = "N",
            description = "Draw this many trials from the seed; default: one per kind, and 60 for all kinds of etcd")
    private @Nullable Integer count;

    @Option(names = "--pairs", paramLabel = "N", description = "Draw this many different pairs of faults from the seed")
    private @Nullable Integer pairs;

    @Option(names = "--kinds", split = ",", paramLabel = "KIND", description = "Only these kinds; A+B is a pair")
    private @Nullable List<String> kinds;

    @Option(
            names = "--matrix",
            description = "Run the faults that all systems share, with TLS, ACLs and write-check on")
    private boolean matrix;

    @Option(
            names = "--membership",
            description = "Run the scenarios that restart, replace, add and lose members (etcd, nomad)")
    private boolean membership;

    @Option(
            names = "--agent-faults",
            description = "Run the faults that affect only the agent, against one healthy cluster")
    private boolean agentFaults;

    @Option(names = "--harm", description = "Compare clusters with and without agents, under faults that block the API")
    private boolean harm;

    @Option(names = "--agents", paramLabel = "N", description = "With --harm: the agents that watch a cluster")
    private int agents = 3;

    @Option(names = "--seconds", paramLabel = "N", description = "With --harm: how long a fault lasts")
    private int seconds = 90;

    @Option(names = "--drills", description = "Follow the steps in the messages, and report whether clients recover")
    private boolean drills;

    @Option(names = "--recovery", description = "Lose members for good, and paste the commands of the recovery plans")
    private boolean recovery;

    @Option(
            names = "--prometheus-rules",
            paramLabel = "FILE",
            description = "Compare the agent's pages with those of a Prometheus that has these alerting rules (etcd)")
    private @Nullable Path rules;

    @Option(names = "--wait-for-quiet", description = "Begin each trial's fault only when its cluster is quiet")
    private boolean waitForQuiet;

    @Option(names = "--parallel", paramLabel = "N", description = "Clusters that run at the same time")
    private int parallel = 8;

    @Option(
            names = "--server",
            paramLabel = "FILE",
            description = "The server program; default: the one that the lab fetches")
    private @Nullable Path program;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "A new directory for the results; default: target/lab/TIME")
    private @Nullable Path output;

    @Option(
            names = "--replay",
            paramLabel = "DIR",
            description = "Score the current rules on the recordings of a run or trial")
    private @Nullable Path replayed;

    @Option(names = "--score", paramLabel = "DIR", description = "Score the stored responses of the live agent again")
    private @Nullable Path stored;

    @Option(names = "--timelines", description = "Also print the timeline of each trial")
    private boolean timelines;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    private final List<String> failures = new CopyOnWriteArrayList<>();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        Logging.warningsOnly();
        System.exit(new CommandLine(new Lab()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        SystemUnderTest system;
        Path directory = replayed != null ? replayed : stored;
        List<Plan> plans = List.of();
        try {
            // zipnet has no faults to score.
            drills |= name.equals("zipnet");
            system = name.equals("zipnet") ? new Zipnet(server()) : Systems.named(name, server());
            require(
                    !waitForQuiet || !(rules != null || membership || agentFaults || harm || recovery || drills),
                    "--wait-for-quiet goes only with the trials of faults, pairs or the matrix");
            if (rules != null) {
                return compare(system, rules);
            } else if (membership) {
                List<String> scenarios = kinds == null ? MembershipLab.SCENARIOS : kinds;
                require(MembershipLab.SCENARIOS.containsAll(scenarios), "the scenarios are " + MembershipLab.SCENARIOS);
                require(output != null && !Files.exists(output), "--membership needs a new directory in --to");
                return MembershipLab.run(system, scenarios, output.toAbsolutePath()) ? 0 : 1;
            } else if (agentFaults) {
                List<String> chosen = kinds == null
                        ? AgentFaults.KINDS
                        : kinds.stream().distinct().toList();
                require(AgentFaults.KINDS.containsAll(chosen), "the faults are " + AgentFaults.KINDS);
                require(output != null && !Files.exists(output), "--agent-faults needs a new directory in --to");
                return AgentLab.run(system, chosen, output.toAbsolutePath()) ? 0 : 1;
            } else if (harm) {
                return measureHarm(system);
            } else if (recovery) {
                List<String> names =
                        system.recoveries().stream().map(RecoveryDrill::name).toList();
                require(!names.isEmpty() && (kinds == null || names.containsAll(kinds)), "the drills are " + names);
                require(output != null && !Files.exists(output), "--recovery needs a new directory in --to");
                List<RecoveryDrill> chosen = system.recoveries().stream()
                        .filter(drill -> kinds == null || kinds.contains(drill.name()))
                        .toList();
                return new RecoveryLab(system, Trial::form, output.toAbsolutePath()).run(chosen) ? 0 : 1;
            } else if (drills) {
                List<String> names = system.drills().stream().map(Drill::name).toList();
                require(kinds == null || names.containsAll(kinds), "the drills are " + names);
                require(parallel >= 1, "--parallel must be at least 1");
                require(output != null && !Files.exists(output), "--drills needs a new directory in --to");
                List<Drill> chosen = system.drills().stream()
                        .filter(drill -> kinds == null || kinds.contains(drill.name()))
                        .toList();
                return DrillLab.run(system, chosen, parallel, output.toAbsolutePath()) ? 0 : 1;
            } else if (directory == null) {
                plans = plans(system);
            } else {
                require(replayed == null || stored == null, "--replay and --score exclude each other");
                if (ComparisonFiles.areIn(directory)) {
                    System.out.print(ComparisonFiles.report(directory, replayed != null));
                    return 0;
                }
                require(
                        Files.isDirectory(directory)
                                && !TrialFiles.find(directory).isEmpty(),
                        "no trials in " + directory);
            }
        } catch (IllegalArgumentException invalid) {
            System.err.println(invalid.getMessage());
            return 2;
        }
        String heading = "";
        if (directory == null) {
            directory = output != null ? output : Path.of("target", "lab", Long.toString(Time.now() / 1000));
            heading = run(system, plans, directory.toAbsolutePath());
        }
        List<Score> scores = TrialFiles.find(directory).parallelStream()
                .map(trial -> TrialFiles.score(trial, system, replayed != null))
                .toList();
        if (timelines) {
            scores.forEach(score -> System.out.println(Report.timeline(score)));
        }
        Report report = new Report(scores);
        String text = heading + report.markdown() + "\n" + String.join("", failures);
        if (scores.stream().anyMatch(score -> score.truth().matrix())) {
            List<Score> without = TrialFiles.find(directory).parallelStream()
                    .map(trial -> TrialFiles.scoreWithoutWriteCheck(trial, system))
                    .toList();
            text += "\nReplayed without the results of write-check:\n\n" + new Report(without).markdown() + "\n";
        }
        System.out.print(text);
        if (!plans.isEmpty()) {
            Files.writeString(directory.resolve("report.md"), text);
        }
        return report.meetsTargets() && failures.isEmpty() ? 0 : 1;
    }

    private int measureHarm(SystemUnderTest system) throws IOException {
        List<String> names = system.blockingFaults().stream().map(Fault::kind).toList();
        require(kinds == null || names.containsAll(kinds), "the faults are " + names);
        require(agents >= 1 && seconds >= 1, "--agents and --seconds must be at least 1");
        require(output != null && !Files.exists(output), "--harm needs a new directory in --to");
        List<Fault> chosen = system.blockingFaults().stream()
                .filter(fault -> kinds == null || kinds.contains(fault.kind()))
                .toList();
        return new HarmLab(system, agents, Duration.ofSeconds(seconds)).run(chosen, output.toAbsolutePath()) ? 0 : 1;
    }

    /** The comparison has no target, so it fails only if a trial does. */
    private int compare(SystemUnderTest system, Path ruleFile) throws IOException {
        List<String> chosen = kinds == null ? List.of() : kinds;
        boolean otherMode = matrix || membership || agentFaults || harm || drills || recovery;
        require(name.equals("etcd"), "--prometheus-rules works only for etcd");
        require(
                !otherMode && count == null && pairs == null && replayed == null && stored == null,
                "--prometheus-rules goes only with --seed, --kinds, --parallel, --server and --to");
        require(chosen.stream().noneMatch(kind -> kind.contains("+")), "--prometheus-rules runs no pairs");
        require(Files.isRegularFile(ruleFile), "--prometheus-rules: " + ruleFile + " is not a file");
        require(parallel >= 1, "--parallel must be at least 1");
        require(output != null && !Files.exists(output), "--prometheus-rules needs a new directory in --to");
        List<Plan> plans = ComparisonTrial.plans(system, chosen, seed);
        LivePrometheus.checkRules(ruleFile);
        ChildProcess.useOwnSessions();

        Files.copy(ruleFile, Files.createDirectories(output).resolve("rules.yaml"));
        String heading = LivePrometheus.version() + "\n" + run(system, plans, output.toAbsolutePath());
        String text = heading + ComparisonFiles.report(output, false) + String.join("", failures);
        System.out.print(text);
        Files.writeString(output.resolve("report.md"), text);
        return failures.isEmpty() ? 0 : 1;
    }

    private List<Plan> plans(SystemUnderTest system) {
        require(parallel >= 1, "--parallel must be at least 1");
        require(
                output == null || !Files.exists(output),
                output + " already exists; choose another directory with --to");
        List<String> chosen = kinds == null ? List.of() : kinds;
        if (pairs != null) {
            require(count == null && kinds == null && !matrix, "--pairs excludes --faults, --kinds and --matrix");
            require(pairs >= 1 && pairs <= Testbed.MAX_CLUSTERS, "--pairs must be from 1 to " + Testbed.MAX_CLUSTERS);
            List<Plan> plans = Plan.pairs(system.faults(), pairs, system.seededTrials() == 0 ? 3 : 5, seed);
            require(!plans.isEmpty(), name + " has no faults that can be paired");
            return plans;
        }
        if (matrix) {
            require(count == null, "--matrix and --faults exclude each other");
            return Plan.fixed(Matrix.faults(system), chosen, seed);
        }
        if (count == null && system.seededTrials() == 0) {
            return Plan.fixed(system.faults(), chosen, seed);
        }
        int trials = count != null ? count : kinds == null ? system.seededTrials() : kinds.size();
        require(trials >= 1 && trials <= Testbed.MAX_CLUSTERS, "--faults must be from 1 to " + Testbed.MAX_CLUSTERS);
        return Plan.draw(system.faults(), chosen, trials, seed);
    }

    private Path server() {
        return (program != null ? program : Path.of(System.getProperty("quorumwatch.programs", ""), name + "-lab"))
                .toAbsolutePath();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns a description of the run. */
    private String run(SystemUnderTest system, List<Plan> plans, Path directory) throws IOException {
        Testbed.prepare();
        String version = Commands.output("%s", system.versionCommand(server()))
                .lines()
                .findFirst()
                .orElse("");
        Files.createDirectories(directory);
        long startedAt = Time.now();
        Vertx vertx = Vertx.vertx();
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try (LiveAgent agent = new LiveAgent(directory.resolve("agent.log"))) {
            List<CompletableFuture<Void>> trials = new ArrayList<>();
            for (Plan plan : plans) {
                if (plan.has(Fault.Trait.ALONE)) {
                    trials.forEach(CompletableFuture::join);
                }
                trials.add(CompletableFuture.runAsync(
                        () -> runTrial(plan, system, agent, vertx, directory.resolve(plan.name())), threads));
                if (trials.size() < Math.min(parallel, plans.size())) {
                    boolean unused = Time.await(Duration.ofMinutes(2), () -> agent.hasStarted() || !failures.isEmpty());
                    Time.sleep(STAGGER);
                }
            }
            trials.forEach(CompletableFuture::join);
        } finally {
            threads.shutdown();
            vertx.close().await();
        }
        return "%s, seed %d, %d clusters at a time, %d s, results in %s\n\n"
                .formatted(version, seed, parallel, (Time.now() - startedAt) / 1000, directory);
    }

    /** A trial that cannot be carried out is reported, and the run continues. */
    private void runTrial(Plan plan, SystemUnderTest system, LiveAgent agent, Vertx vertx, Path directory) {
        try {
            if (rules != null) {
                ComparisonTrial.run(plan, system, agent, vertx, rules, directory);
                System.err.println(plan.name() + ": done");
                return;
            }
            Trial.run(plan, system, agent, vertx, directory, waitForQuiet);
            Score score = TrialFiles.score(directory, system, false);
            Files.writeString(directory.resolve("timeline.txt"), Report.timeline(score));
            System.err.printf(
                    "%s: %s, %d misses%n",
                    plan.name(), score.cause(), score.misses().size());
        } catch (IOException | InvalidConfigException | RuntimeException | AssertionError e) {
            System.err.print(plan.name() + " failed: ");
            e.printStackTrace();
            failures.add("\n" + plan.name() + " failed and is not scored: " + e + "\n");
        }
    }
}
