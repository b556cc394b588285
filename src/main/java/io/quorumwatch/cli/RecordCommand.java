package io.quorumwatch.cli;

import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.DiscoveredMembers;
import io.quorumwatch.cli.agent.StopSignal;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.replay.Recorder;
import io.quorumwatch.cli.replay.RecordingQueue;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.ScrapeSettings;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code record}: writes down what an agent would see, for {@code replay}. */
@Command(
        description = {
            "Record every member's metrics, check results and logs for 'replay', until stopped.",
            "A single cluster is recorded into DIR, several into DIR/CLUSTER." + " Credentials are not recorded."
        },
        exitCodeList = {
            "0:The --for duration elapsed and the recording was written",
            "1:The recording could not be written",
            ExitCode.USAGE_HELP,
            ExitCode.INTERRUPTED_HELP,
            ExitCode.TERMINATED_HELP
        })
final class RecordCommand implements Callable<Integer> {

    private static final Duration UNTIL_STOPPED = Duration.ofDays(3650);
    private static final Duration START = Duration.ofSeconds(20);
    private static final Duration STOP = Duration.ofSeconds(5);
    private static final Duration PROGRESS = Duration.ofSeconds(1);
    private static final Duration FIRST_SCRAPE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FIRST_SCRAPE_POLL = Duration.ofMillis(100);

    private final Console console;
    private final SystemClock clock = new SystemClock();

    @Mixin
    private ConfigFileOption configFile = new ConfigFileOption();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "Output directory; created if missing. Existing files are never overwritten")
    private @Nullable Path directory;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Stop after this duration, for example 10m; up to 10s later if a member is not scraped yet")
    private @Nullable String length;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Record only this cluster; repeatable; default: all")
    private List<String> names = List.of();

    @Mixin
    private OutputFormat format = new OutputFormat();

    RecordCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InvalidConfigException, InterruptedException {
        Duration time = length == null ? UNTIL_STOPPED : time(length);
        Profiles profiles = Profiles.load();
        Path path = configFile.path();
        AgentConfig config =
                EventBusAddress.refuseStandalone(chosen(ConfigLoader.load(path, Commands.vocabulary(profiles))), path);
        try (StopSignal signal = StopSignal.await()) {
            AgentRun run = new AgentRun();
            try {
                AgentConfig found = new DiscoveredMembers(run.vertx(), profiles, clock).of(config, this::discovered);
                return record(run, config.clusters(), found, profiles, signal, time);
            } finally {
                run.stop(() -> {});
                console.out().flush();
            }
        }
    }

    private static Duration time(String text) {
        Duration time = DurationText.parseTyped(text);
        if (time == null || time.isZero()) {
            throw CommandFailure.usage("--for: found '" + text + "', expected " + DurationText.ALLOWED);
        }
        return time;
    }

    private AgentConfig chosen(AgentConfig config) {
        List<String> known = config.clusters().stream().map(ClusterConfig::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw CommandFailure.usage(
                        "--cluster: found '" + name + "', expected one of: " + String.join(", ", known));
            }
        }
        return names.isEmpty()
                ? config
                : config.withClusters(config.clusters().stream()
                        .filter(cluster -> names.contains(cluster.name()))
                        .toList());
    }

    private void discovered(String watched, int members, List<String> problems) {
        problems.forEach(problem -> remark(watched + ": discovery failed for " + problem));
    }

    private int record(
            AgentRun run,
            List<ClusterConfig> configured,
            AgentConfig config,
            Profiles profiles,
            StopSignal signal,
            Duration time)
            throws InterruptedException {
        List<ClusterConfig> clusters = config.clusters();
        checkMembers(clusters);
        RecordingQueue recording = open(config);
        RecordingReport report =
                new RecordingReport(console, format.isJson(), clusters, Objects.requireNonNull(directory), clock);
        Recorder recorder =
                new Recorder(configured, profiles, recording, ScrapeSettings.forVersion(Version.TEXT), clock);
        try {
            String id = AgentRun.await(
                    run.vertx().deployVerticle(recorder),
                    START,
                    failure -> CommandFailure.failed("failed to start recording: " + failure));
            awaitEnd(recording, report, signal, time);
            awaitFirstScrapes(recorder, recording, report, signal);
            Void ended = AgentRun.await(
                    run.vertx().undeploy(id),
                    STOP,
                    failure -> CommandFailure.failed("failed to stop recording: " + failure));
        } finally {
            recording.close();
        }
        report.summary(recording.tally());
        Exception failure = recording.failure();
        if (failure != null) {
            throw unwritable(failure, "; the data written so far can be replayed");
        }
        recorder.unscrapedMembers().forEach(name -> remark(name + ": the recording ended before its first scrape"));
        return ExitCode.OK;
    }

    private static void awaitEnd(RecordingQueue recording, RecordingReport report, StopSignal signal, Duration time)
            throws InterruptedException {
        Duration left = time;
        while (!left.isNegative() && recording.failure() == null && !signal.comesWithin(shorter(left, PROGRESS))) {
            report.progress(recording.tally());
            left = time.minus(report.passed());
        }
    }

    /** The first scrapes are spread over a second and can be slow, so a short recording would miss members. */
    private static void awaitFirstScrapes(
            Recorder recorder, RecordingQueue recording, RecordingReport report, StopSignal signal)
            throws InterruptedException {
        Duration deadline = report.passed().plus(FIRST_SCRAPE_TIMEOUT);
        while (!recorder.unscrapedMembers().isEmpty()
                && recording.failure() == null
                && report.passed().compareTo(deadline) < 0
                && !signal.comesWithin(FIRST_SCRAPE_POLL)) {
            report.progress(recording.tally());
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private void checkMembers(List<ClusterConfig> clusters) {
        for (ClusterConfig cluster : clusters) {
            if (cluster.members().isEmpty()) {
                throw CommandFailure.failed(
                        cluster.name() + ": no member was discovered, so there is nothing to record;"
                                + " see: quorumwatch check --live --config " + configFile.name());
            }
            cluster.members().stream()
                    .filter(member ->
                            member.logs() != null && member.logs().kind().equals("push"))
                    .forEach(member -> remark(cluster.name() + "/" + member.name() + ": pushed logs are not recorded"));
        }
    }

    private void remark(String text) {
        int unused = new Complaints(console).say(text, ExitCode.OK);
    }

    private RecordingQueue open(AgentConfig config) {
        List<ClusterConfig> clusters = config.clusters();
        Path to = Objects.requireNonNull(directory);
        Map<ClusterConfig, Path> directories = new LinkedHashMap<>();
        clusters.forEach(cluster -> directories.put(cluster, clusters.size() == 1 ? to : to.resolve(cluster.name())));
        try {
            return new RecordingQueue(
                    directories, config.maintenance(), Runtime.getRuntime().maxMemory() / 8, clock);
        } catch (FileAlreadyExistsException occupied) {
            throw CommandFailure.failed(occupied.getFile()
                    + " already exists and will not be overwritten; choose another directory with --to");
        } catch (IOException failure) {
            throw unwritable(failure, "; choose another directory with --to");
        }
    }

    private CommandFailure unwritable(Exception failure, String remedy) {
        return CommandFailure.failed(directory + " cannot be written: " + DiskTrouble.of(failure) + remedy);
    }
}
