package io.quorumwatch.lab.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** The ground truth and the agent's output: a client that writes to every member's pod, a probe of {@code /health}, and a webhook receiver. */
final class Observer implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Whether the pod at this address acknowledges a write. */
    interface Client extends Function<String, CompletableFuture<Boolean>> {}

    final List<JsonNode> notifications = new CopyOnWriteArrayList<>();
    final AtomicInteger unhealthy = new AtomicInteger();

    private final Node node;
    private final String agentNamespace;
    private final HttpServer receiver;
    private final Undo loops;
    private volatile String namespace = "default";
    private volatile Client client = address -> CompletableFuture.completedFuture(false);
    private volatile List<String> members = List.of();
    private volatile String agent = "";
    private long lastWrite = Time.now();
    private long longestPause;
    private Instant pauseEnd = Instant.EPOCH;

    Observer(Node node, String agentNamespace) {
        this.node = node;
        this.agentNamespace = agentNamespace;
        try {
            receiver = HttpServer.create(new InetSocketAddress(Node.ADDRESS, 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        receiver.createContext("/", exchange -> {
            notifications.add(Node.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        loops = Undo.all(List.of(
                Time.repeat(Duration.ofSeconds(3), this::locate), Time.repeat(Duration.ofSeconds(1), this::probe)));
    }

    String webhook() {
        return "http://" + Node.ADDRESS + ":" + receiver.getAddress().getPort() + "/";
    }

    void writeTo(String namespace, Client client) {
        this.namespace = namespace;
        this.client = client;
    }

    /** Starts a measurement. */
    synchronized void reset() {
        notifications.clear();
        unhealthy.set(0);
        lastWrite = Time.now();
        longestPause = 0;
    }

    /** The longest time since {@link #reset} in which no pod acknowledged a write. */
    synchronized double pauseSeconds() {
        return Math.max(longestPause, Time.now() - lastWrite) / 1000.0;
    }

    synchronized Instant pauseEnd() {
        return Time.now() - lastWrite > longestPause ? Instant.ofEpochMilli(Time.now()) : pauseEnd;
    }

    synchronized boolean wroteSince(long time) {
        return lastWrite > time;
    }

    Node.Response agent(String path) {
        return node.send("GET", "http://" + agent + ":9745" + path, "", Duration.ofSeconds(10))
                .join();
    }

    private void locate() {
        List<String> found = addresses(namespace, pod -> true);
        members = found.isEmpty() ? members : found;
        agent = addresses(agentNamespace, pod -> !pod.path("metadata").has("deletionTimestamp")).stream()
                .findFirst()
                .orElse(agent.isEmpty() ? Node.ADDRESS : agent);
    }

    private List<String> addresses(String in, Predicate<JsonNode> filter) {
        return node.pods(in).values().stream()
                .filter(filter)
                .map(pod -> pod.at("/status/podIP").asText())
                .filter(address -> !address.isEmpty())
                .toList();
    }

    private void probe() {
        for (String member : members) {
            var unused = client.apply(member).thenAccept(this::written);
        }
        if (!agent.isEmpty()) {
            var unused = node.send("GET", "http://" + agent + ":9745/health", "", TIMEOUT)
                    .thenAccept(response -> unhealthy.addAndGet(response.status() == 503 ? 1 : 0));
        }
    }

    private synchronized void written(boolean acknowledged) {
        if (acknowledged) {
            if (Time.now() - lastWrite > longestPause) {
                longestPause = Time.now() - lastWrite;
                pauseEnd = Instant.ofEpochMilli(Time.now());
            }
            lastWrite = Time.now();
        }
    }

    @Override
    public void close() {
        loops.close();
        receiver.stop(0);
    }
}
