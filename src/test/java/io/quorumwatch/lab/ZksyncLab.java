package io.quorumwatch.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.ZksyncChain.Situation;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.log.Logging;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Plays every {@link Situation} at once, with one process of {@code src/test/rust/zksync-health} per node, against the live agent. */
final class ZksyncLab implements AutoCloseable {

    static final Duration BEFORE_FAULT = Duration.ofSeconds(50);
    static final Duration DEADLINE = Duration.ofMinutes(3);

    private final Situation situation;
    private final Path server;
    private final long genesis = Time.now() / 1000;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, Process> processes = new HashMap<>();
    private volatile long faultAt = Long.MAX_VALUE;

    private ZksyncLab(Situation situation, Path server) {
        this.situation = situation;
        this.server = server;
        nodes().keySet().forEach(node -> ports.put(node, FreePorts.takeStable(1).get(0)));
    }

    /** Takes the server program and, optionally, a new directory for the recordings. */
    public static void main(String[] arguments) throws IOException {
        Logging.warningsOnly();
        Path directory = Path.of(arguments.length > 1 ? arguments[1] : "target/lab/" + Time.now() / 1000);
        if (arguments.length > 2 || directory.toString().startsWith("-") || Files.exists(directory)) {
            System.err.println("usage: scripts/benchmark zksync [NEW-DIRECTORY]");
            System.exit(2);
        }
        Files.createDirectories(directory);
        Vertx vertx = Vertx.vertx();
        long wrong;
        try (LiveAgent agent = new LiveAgent(directory.resolve("agent.log"))) {
            System.out.println("| Situation | Result | First cause | Pages | Opened after | Notifications |");
            System.out.println("|---|---|---|---|---|---|");
            List<CompletableFuture<Boolean>> results = ZksyncChain.SITUATIONS.stream()
                    .map(situation -> CompletableFuture.supplyAsync(
                            () -> run(situation, Path.of(arguments[0]), agent, vertx, directory),
                            task -> new Thread(task).start()))
                    .toList();
            wrong = results.stream().filter(result -> !result.join()).count();
        } finally {
            vertx.close().await();
        }
        System.out.println("\nRecordings are in " + directory);
        System.exit(wrong == 0 ? 0 : 1);
    }

    private static boolean run(Situation situation, Path server, LiveAgent agent, Vertx vertx, Path directory) {
        try (ZksyncLab lab = new ZksyncLab(situation, server)) {
            return lab.play(agent, vertx, Files.createDirectories(directory.resolve(situation.name())));
        } catch (IOException | InvalidConfigException | RuntimeException | AssertionError e) {
            System.out.printf("| %s | not carried out: %s |%n", situation, e);
            return false;
        }
    }

    @SuppressWarnings("try")
    private boolean play(LiveAgent agent, Vertx vertx, Path directory) throws IOException, InvalidConfigException {
        String entry = entry();
        ClusterConfig config = ConfigLoader.parse(
                        "clusters:\n" + entry, directory.resolve("lab.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        try (Undo updates = Time.repeat(Duration.ofSeconds(1), this::update);
                LiveAgent.Watch watch = agent.watch(situation.name(), List.copyOf(ports.keySet()), entry);
                TrialRecorder recorder = new TrialRecorder(vertx, config, directory, line -> true)) {
            Time.sleep(BEFORE_FAULT);
            faultAt = head();
            long injectedAt = Time.now();
            Time.sleep(DEADLINE);
            return report(watch.observed(), injectedAt);
        }
    }

    private boolean report(Observed observed, long injectedAt) {
        List<IncidentChange> changes = observed.incidents();
        if (changes.isEmpty()) {
            boolean right = situation.cause().isEmpty() && observed.notifications() == 0;
            System.out.printf("| %s | %s | none | | | %d |%n", situation, word(right), observed.notifications());
            return right;
        }
        IncidentChange last = changes.get(changes.size() - 1);
        boolean right = changes.get(0).at() > injectedAt
                && changes.stream()
                        .allMatch(change -> !change.resolved() && change.cause().equals(situation.cause()))
                && last.subjects().equals(situation.subjects())
                && last.pages() == situation.pages()
                && observed.notifications() > 0;
        System.out.printf(
                "| %s | %s | %s %s | %s | %d s | %d |%n",
                situation,
                word(right),
                changes.stream().map(IncidentChange::cause).distinct().collect(Collectors.joining(", then ")),
                last.subjects(),
                last.pages() ? "yes" : "no",
                (changes.get(0).at() - injectedAt) / 1000,
                observed.notifications());
        return right;
    }

    private static String word(boolean right) {
        return right ? "right" : "WRONG";
    }

    private String entry() {
        String members = ports.entrySet().stream()
                .map(node -> "{name: %s, role: %s, metrics: 'http://127.0.0.1:%d'}"
                        .formatted(node.getKey(), node.getKey().equals("main") ? "main" : "external", node.getValue()))
                .collect(Collectors.joining(", "));
        return "- {name: %s, profile: zksync, thresholds: {%s}, members: [%s]}\n"
                .formatted(situation, situation.thresholds(), members);
    }

    private long head() {
        return ZksyncChain.FIRST_BLOCK + Time.now() / 1000 - genesis;
    }

    private Map<String, JsonObject> nodes() {
        long head = head();
        return situation.nodes().apply(new ZksyncChain(genesis, head, Math.min(head, faultAt)));
    }

    /** Starts and stops the nodes' processes, and sends each its components. */
    private void update() {
        Map<String, JsonObject> nodes = nodes();
        try {
            for (String node : ports.keySet()) {
                if (nodes.containsKey(node)) {
                    OutputStream input = process(node).getOutputStream();
                    input.write((nodes.get(node).encode() + "\n").getBytes(UTF_8));
                    input.flush();
                } else if (processes.containsKey(node)) {
                    processes.remove(node).destroyForcibly();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process process(String node) throws IOException {
        if (!processes.containsKey(node)) {
            ProcessBuilder builder =
                    new ProcessBuilder(server.toString(), ports.get(node).toString());
            processes.put(
                    node, builder.redirectError(ProcessBuilder.Redirect.DISCARD).start());
        }
        return processes.get(node);
    }

    @Override
    public void close() {
        processes.values().forEach(Process::destroyForcibly);
    }
}
