package io.quorumwatch.measure;

import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The packaged agent, with timeouts that suit a large fleet. It honours {@code QUORUMWATCH_JAVA_OPTIONS}, for profiling. */
final class MeasuredAgent implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final String GC_LOG = "-Xlog:gc:file=gc.log";
    private static final Pattern COLLECTION = Pattern.compile("(\\d+)M->(\\d+)M\\(\\d+M\\) (\\d+)");

    private final WorkDirectory files = WorkDirectory.create("measured");
    private final ScheduledExecutorService scraper = Executors.newSingleThreadScheduledExecutor();
    private final long launchedNanos = System.nanoTime();
    private final ChildProcess process;
    private final HttpProbe http;

    /** Starts the agent and waits until it monitors every cluster. */
    MeasuredAgent(String configuration) {
        this(configuration, null);
    }

    /** The same through an installation's launcher and cache, unless that is null. */
    MeasuredAgent(String configuration, @Nullable Installation installation) {
        String file = files.write("quorumwatch.yaml", configuration).toString();
        process = installation == null
                ? AgentProcess.command(
                        files.path(),
                        GC_LOG + " " + System.getenv().getOrDefault("QUORUMWATCH_JAVA_OPTIONS", ""),
                        List.of("run", "--config", file))
                : installation.start(files.path(), GC_LOG, List.of("run", "--config", file));
        try {
            String started = awaitLine("agent_started", line -> line.contains("agent_started"));
            http = new HttpProbe(URI.create("http://" + new JsonObject(started).getString("listen")), TIMEOUT);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** The agent from its second start on, when the launcher has archived its classes. */
    static MeasuredAgent restarted(String configuration, Installation installation) {
        try (MeasuredAgent first = new MeasuredAgent(configuration, installation)) {
            first.awaitReady();
            Passage.of(Duration.ofSeconds(10));
            var unused = first.process.stop(TIMEOUT);
            installation.awaitArchives();
        }
        return new MeasuredAgent(configuration, installation);
    }

    /** The directory in which it runs, with its {@code quorumwatch.yaml}. */
    Path directory() {
        return files.path();
    }

    ChildProcess process() {
        return process;
    }

    /** Polls, because searching after every line would slow down the reader until the agent drops log lines. */
    String awaitLine(String what, Predicate<String> wanted) {
        return Eventually.found(
                what,
                TIMEOUT,
                () -> process.output().stream().filter(wanted).findFirst().orElse(null));
    }

    /** Waits until no cluster is starting or unknown. */
    void awaitReady() {
        var unused = Eventually.found("readiness", TIMEOUT, () -> {
            Passage.of(Duration.ofMillis(100));
            return http.get("/health").status() == 200 ? http : null;
        });
    }

    /** Waits until it is ready, and returns the time since its launch. */
    Duration timeToReady() {
        awaitReady();
        return Duration.ofNanos(System.nanoTime() - launchedNanos);
    }

    Row measureStart(int members, Duration target) {
        Duration start = timeToReady();
        return Row.withGoal(
                "Launch until all %d members are ready".formatted(members),
                "%d s, %d incidents".formatted(start.toSeconds(), incidentsOpened()),
                "≤ " + target.toSeconds() + " s, none",
                start.compareTo(target) <= 0 && incidentsOpened() == 0,
                "mock targets");
    }

    /** How many incidents it has logged, also resolved ones. Only the latest lines are kept, so this is a lower bound for a large agent. */
    long incidentsOpened() {
        return process.output().stream()
                .filter(line -> line.contains("incident_opened"))
                .count();
    }

    HttpProbe http() {
        return http;
    }

    /** The result of one measurement window. */
    record Window(
            ResourceUsage usage, long scrapes, long failedScrapes, long membersUp, long pauses, double lagP99Seconds) {

        double millisPerScrape() {
            return usage.millisPer((double) scrapes);
        }
    }

    /** Measures the agent while its own /metrics is scraped at the given interval, as it would be in production. */
    Window measure(Duration warmUp, Duration window, Duration exportInterval) {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(http.base().resolve("/metrics"))
                .header("Accept-Encoding", "gzip")
                .timeout(TIMEOUT)
                .build();
        var exports = scraper.scheduleAtFixedRate(
                () -> client.sendAsync(request, BodyHandlers.discarding())
                        .handle(MeasuredAgent::reportFailure)
                        .join(),
                exportInterval.toMillis() / 2,
                exportInterval.toMillis(),
                TimeUnit.MILLISECONDS);
        Passage.of(warmUp);
        AgentFigures before = AgentFigures.of(http, process.pid());
        ResourceUsage sampled = ResourceUsage.measure(process.pid(), window);
        AgentFigures after = AgentFigures.of(http, process.pid());
        exports.cancel(false);
        long scrapes = increase(before, after, "quorumwatch_scrapes_total", Map.of());
        return new Window(
                new ResourceUsage(
                        after.use().cpuSeconds() - before.use().cpuSeconds(), sampled.peakMegabytes(), sampled.load()),
                scrapes,
                scrapes - increase(before, after, "quorumwatch_scrapes_total", Map.of("result", "ok")),
                Math.round(after.sum("quorumwatch_member_up", Map.of())),
                increase(before, after, "quorumwatch_pauses_total", Map.of()),
                after.percentileSince(before, "quorumwatch_event_loop_lag_seconds", 99));
    }

    /** Lists the live objects by class. This pauses the agent, so call it after measuring. Without a JDK it only warns. */
    void saveHeapHistogram(Path file) {
        String jcmd = Programs.java().resolveSibling("jcmd").toString();
        try {
            var unused = new ProcessBuilder(jcmd, Long.toString(process.pid()), "GC.class_histogram")
                    .redirectErrorStream(true)
                    .redirectOutput(file.toFile())
                    .start()
                    .onExit()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (IOException e) {
            System.err.println("No heap histogram: " + e.getMessage());
        }
    }

    /** Reads the loaded libraries, because only the latest lines of a large agent's log are kept. */
    String cryptography() {
        try {
            String mappings = Files.readString(Path.of("/proc/" + process.pid() + "/maps"));
            return mappings.contains("libamazonCorrettoCryptoProvider")
                    ? "native cryptography"
                    : "the JDK's cryptography";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The peak heap and the longest collection since the launch. */
    Row heap(String program) {
        try {
            List<MatchResult> collections = COLLECTION
                    .matcher(Files.readString(files.path().resolve("gc.log")))
                    .results()
                    .toList();
            IntUnaryOperator peak = group -> collections.stream()
                    .mapToInt(each -> Integer.parseInt(each.group(group)))
                    .max()
                    .orElse(0);
            return Row.forComparison(
                    program + ": peak heap",
                    "%d MiB before a collection, %d MiB after".formatted(peak.applyAsInt(1), peak.applyAsInt(2)),
                    "longest pause %d ms".formatted(peak.applyAsInt(3)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean reportFailure(@Nullable Object response, @Nullable Throwable failure) {
        if (failure != null) {
            System.err.println("A request for /metrics failed: " + failure);
        }
        return response != null;
    }

    private static long increase(AgentFigures before, AgentFigures after, String name, Map<String, String> labels) {
        return Math.round(after.sum(name, labels) - before.sum(name, labels));
    }

    @Override
    public void close() {
        scraper.shutdownNow();
        process.close();
        files.close();
    }
}
