package io.quorumwatch.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.quorumwatch.lab.score.ComparedTrial.Message;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.score.Observed.Advice;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Observed.Status;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.HttpProbe.Answer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One packaged agent with default settings and mock receivers. Clusters are added and removed by reloading its configuration. */
final class LiveAgent implements AutoCloseable {

    private static final Duration POLL = Duration.ofSeconds(1);

    private static final String TOKEN = "0123456789abcdef".repeat(4);

    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final HttpServer webhook;
    private final Path log;
    private final Path token;
    private volatile @Nullable AgentProcess agent;
    private Undo polling = Undo.NOTHING;

    LiveAgent(Path log) throws IOException {
        this.log = log;
        token = Files.writeString(Files.createTempFile("lab", ".token"), TOKEN);
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            Buffer body = Buffer.buffer(exchange.getRequestBody().readAllBytes());
            Watch watch = watches.get(body.toJsonObject().getString("watched", ""));
            if (watch != null) {
                watch.messages.add(body.toJsonObject().getMap());
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.createContext("/chat", exchange -> {
            String text =
                    Buffer.buffer(exchange.getRequestBody().readAllBytes()).toString();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
            openLink(text);
        });
        webhook.createContext("/slack", exchange -> {
            Buffer body = Buffer.buffer(exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
            Message message = new Message(Time.now(), body.toJsonObject().getString("text"));
            watches.values().stream()
                    .filter(watch -> message.header().contains(watch.cluster))
                    .forEach(watch -> {
                        watch.slackMessages.add(message);
                        watch.chat.add(new Observed.Chat(message.at(), displayed(body.toJsonObject())));
                    });
        });
        webhook.start();
    }

    private static String displayed(JsonObject slackMessage) {
        return slackMessage.getJsonArray("blocks").stream()
                .flatMap(block -> Stream.ofNullable(((JsonObject) block).getJsonObject("text")))
                .map(text -> text.getString("text"))
                .collect(Collectors.joining("\n"));
    }

    private void openLink(String message) {
        for (JsonNode incident : get("/api/v1/incidents").json().path("incidents")) {
            Watch watch = watches.get(incident.path("watched").asText());
            if (watch != null && message.contains(incident.path("id").asText())) {
                watch.latestMessage = new JsonObject(incident.toString()).put("text", message);
            }
        }
    }

    /** Adds a cluster, given as its entry in the configuration. The first one starts the agent. */
    synchronized Watch watch(String cluster, List<String> members, String entry) {
        Watch watch = new Watch(cluster, members, entry);
        watches.put(cluster, watch);
        if (agent == null) {
            // The optimising compiler would take a CPU from the clusters for minutes.
            agent = AgentProcess.run(configuration(), "-XX:TieredStopAtLevel=1 -XX:-UsePerfData");
            polling = Time.repeat(POLL, this::pollAll);
        } else {
            reload();
        }
        Time.require(
                "the agent watches " + cluster,
                Duration.ofMinutes(1),
                () -> get("/health/" + cluster).status() != 404);
        watch.polling = Time.repeat(POLL, watch::poll);
        return watch;
    }

    boolean hasStarted() {
        return agent != null;
    }

    private synchronized void remove(String cluster) {
        watches.remove(cluster);
        // A configuration needs a cluster, so the last one stays until the next is added.
        if (!watches.isEmpty()) {
            reload();
        }
    }

    private void reload() {
        Path next = agent.files().write("next.yaml", configuration());
        try {
            Files.move(next, next.resolveSibling("quorumwatch.yaml"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        agent.process().signal("HUP");
    }

    private String configuration() {
        return """
                http: {write-token-file: %1$s, external-url: 'http://agent.test'}
                notify:
                  slack: [{url: 'http://127.0.0.1:%2$d/slack'}]
                  webhooks: ['http://127.0.0.1:%2$d/', {url: 'http://127.0.0.1:%2$d/chat', template: mattermost}]
                clusters:
                %3$s""".formatted(
                        token,
                        webhook.getAddress().getPort(),
                        watches.values().stream().map(watch -> watch.entry).collect(Collectors.joining()));
    }

    private Answer get(String path) {
        return agent.http().get(path);
    }

    private void pollAll() {
        boolean lagging =
                get("/health/agent/lag").json().findValuesAsText("reason").contains("lagging");
        List<JsonNode> incidents = new ArrayList<>();
        get("/api/v1/incidents").json().path("incidents").forEach(incident -> incidents.add(0, incident));
        watches.values().forEach(watch -> watch.update(lagging, incidents));
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            polling.close();
        } finally {
            if (agent != null) {
                Files.write(log, agent.process().output());
                agent.close();
            }
            webhook.stop(0);
        }
    }

    /** Collects what the agent reports about one cluster. */
    final class Watch implements AutoCloseable {

        private final String cluster;
        private final String entry;
        private final List<Status> health = new ArrayList<>();
        private final Map<String, List<Status>> members = new TreeMap<>();
        private final List<IncidentChange> incidents = new ArrayList<>();
        private final List<Advice> advice = new ArrayList<>();
        private final List<Map<String, Object>> messages = new CopyOnWriteArrayList<>();
        private final List<Message> slackMessages = new CopyOnWriteArrayList<>();
        private final List<Observed.Chat> chat = new CopyOnWriteArrayList<>();
        private volatile @Nullable JsonObject latestMessage;
        private int lagging;
        private Undo polling = Undo.NOTHING;

        private Watch(String cluster, List<String> members, String entry) {
            this.cluster = cluster;
            this.entry = entry;
            members.forEach(member -> this.members.put(member, new ArrayList<>()));
        }

        private void poll() {
            sample("/health/" + cluster, health);
            members.forEach((member, changes) -> sample("/health/" + cluster + "/members/" + member, changes));
        }

        private void sample(String path, List<Status> changes) {
            Answer response = get(path);
            JsonNode body = response.json();
            List<String> reasons = body.findValues("reason").stream()
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::asText)
                    .toList();
            Status status = new Status(
                    Time.now(),
                    response.status(),
                    (body.path(body.has("state") ? "state" : "status").asText() + " " + reasons).strip());
            synchronized (this) {
                status.appendTo(changes);
            }
        }

        private synchronized void update(boolean isLagging, List<JsonNode> all) {
            lagging += isLagging ? 1 : 0;
            all.stream()
                    .filter(incident -> incident.path("watched").asText().equals(cluster))
                    .forEach(incident -> IncidentChange.of(Time.now(), incident).appendTo(incidents));
        }

        /** The latest chat message as {@code text}, with the incident that it linked to when it arrived. */
        Optional<JsonObject> latestMessage() {
            return Optional.ofNullable(latestMessage);
        }

        List<Message> slackMessages() {
            return List.copyOf(slackMessages);
        }

        synchronized boolean isServing() {
            return !health.isEmpty() && health.get(health.size() - 1).code() == 200;
        }

        /** Whether the cluster and each member have had the same response of 200 for this long, and no incident is open. */
        synchronized boolean isHealthyFor(Duration period) {
            long since = Time.now() - period.toMillis();
            return isResolved()
                    && Stream.concat(Stream.of(health), members.values().stream())
                            .allMatch(changes -> isHealthySince(changes, since));
        }

        private static boolean isHealthySince(List<Status> changes, long time) {
            if (changes.isEmpty()) {
                return false;
            }
            Status latest = changes.get(changes.size() - 1);
            return latest.code() == 200 && latest.at() <= time;
        }

        /** Whether every incident has resolved. */
        synchronized boolean isResolved() {
            return incidents.stream()
                    .map(IncidentChange::id)
                    .allMatch(
                            id -> incidents.stream().anyMatch(each -> each.id().equals(id) && each.resolved()));
        }

        Advice restartAdvice(String member) {
            JsonNode response = get("/api/v1/clusters/" + cluster + "/safe-to-restart?member=" + member)
                    .json();
            Advice result = new Advice(
                    Time.now(),
                    member,
                    response.path("safe").asBoolean(),
                    response.path("reason").asText());
            synchronized (this) {
                advice.add(result);
            }
            return result;
        }

        /** As {@code safe-to-restart --reserve 2m --silence}. */
        boolean reserveSilently(String member) {
            String path = "/api/v1/clusters/" + cluster + "/reservations/" + member;
            String body = "{\"for\":\"2m\",\"holder\":\"lab\",\"silence\":true}";
            return agent.http()
                            .post(path, body, "Authorization", "Bearer " + TOKEN, "Content-Type", "application/json")
                            .status()
                    == 201;
        }

        synchronized Observed observed() {
            Map<String, List<Status>> readiness = new TreeMap<>();
            members.forEach((member, changes) -> readiness.put(member, List.copyOf(changes)));
            return new Observed(
                    List.copyOf(health),
                    readiness,
                    List.copyOf(incidents),
                    List.copyOf(advice),
                    messages.size(),
                    lagging,
                    List.copyOf(messages),
                    List.copyOf(chat));
        }

        @Override
        public void close() {
            try {
                polling.close();
            } finally {
                remove(cluster);
            }
        }
    }
}
