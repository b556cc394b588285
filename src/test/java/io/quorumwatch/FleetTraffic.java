package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.Gzip;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockReceiver;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records what two agents send each other during a backup report, a maintenance window and an acknowledged outage of a mock etcd. */
public final class FleetTraffic {

    /** A request, or the response to one. The text of a compressed body is the uncompressed one. */
    public record Message(String topic, boolean response, String text) {}

    private static final String TOKEN = "0123456789abcdef";
    private static final Set<String> AGENTS = Set.of("a", "b");
    private static final Set<String> COMPRESSED_TOPICS = Set.of("state", "sync");
    private static final FakeAnswer LEADER = FakeAnswer.page(
            "etcd_server_has_leader 1\netcd_server_is_leader 1\netcd_server_proposals_committed_total 1\n");

    private final Map<String, Transport> transports = new ConcurrentHashMap<>();
    private final List<Message> messages = new CopyOnWriteArrayList<>();
    private final VirtualVertx time;
    private final Path directory;
    private final VirtualHost host;
    private final FakeMember member;
    private final MockReceiver receiver;

    private FleetTraffic(VirtualVertx time, Path directory) throws Exception {
        this.time = time;
        this.directory = directory;
        host = new VirtualHost(time);
        member = FakeMember.start(time.vertx(), LEADER);
        receiver = new MockReceiver(time.vertx(), time, new HttpServerOptions());
        AGENTS.forEach(agent -> transports.put(agent, new Transport(agent)));
    }

    /** Returns the messages in the order in which they were sent. The agents keep their state in the directory. */
    public static List<Message> record(Path directory) throws Exception {
        try (VirtualVertx time = new VirtualVertx()) {
            return new FleetTraffic(time, directory).run();
        }
    }

    private List<Message> run() throws Exception {
        Agent first = deploy(time.vertx(), "a");
        Agent second = deploy(time.newVertx(), "b");
        for (Agent agent : List.of(first, second)) {
            host.awaitStatus(agent, "agent/fleet", HealthStatus.READY, null);
        }
        post(first, "/api/v1/clusters/kv/backup", "");
        post(first, "/api/v1/maintenance", """
                {"clusters": ["kv"], "members": ["m1"], "from": "%s", "for": "1h", "reason": "new disk", "author": "ann"}""".formatted(time.wall().plus(Duration.ofDays(1))));

        member.answers(FakeAnswer.page("etcd_server_has_leader 0\netcd_server_is_leader 0\n"));
        host.eventually(() -> assertThat(receiver.requests())
                .filteredOn(request -> request.body().contains("kv is down"))
                .extracting(MockReceiver.Request::uri)
                .contains("/pagerduty", "/slack", "/webhook"));
        post(first, "/api/v1/incidents/kv/acknowledge", "{\"note\": \"on it\"}");
        time.run(Duration.ofSeconds(10));

        member.answers(LEADER);
        host.eventually(() -> assertThat(first.openIncidents()).isEmpty());
        time.run(Duration.ofSeconds(10));
        return List.copyOf(messages);
    }

    private void post(Agent agent, String path, String json) {
        assertThat(host.post(agent, path, TOKEN, json).statusCode()).as(path).isBetween(200, 201);
    }

    private Agent deploy(Vertx vertx, String name) throws Exception {
        Path tokenFile = Files.writeString(directory.resolve("token"), TOKEN);
        JsonObject pagerDuty =
                JsonObject.of("url", receiver.url("/pagerduty"), "routing-key", MockReceiver.ROUTING_KEY);
        JsonObject m1 = JsonObject.of("name", "m1", "metrics", member.metrics().toString());
        JsonObject settings = new JsonObject()
                .put("http", JsonObject.of("listen", "127.0.0.1:0", "write-token-file", tokenFile.toString()))
                .put("fleet", JsonObject.of("listen", "127.0.0.1:5701", "peers", JsonArray.of("127.0.0.1:5701")));
        AgentOptions options = new AgentOptions(settings)
                .setJournalDirectory(directory.resolve(name))
                .setNotify(new JsonObject()
                        .put("pagerduty", JsonArray.of(pagerDuty))
                        .put("slack", JsonArray.of(receiver.url("/slack")))
                        .put("webhooks", JsonArray.of(receiver.url("/webhook"))))
                .addCluster(host.cluster("kv")
                        .put("members", JsonArray.of(m1))
                        .put("backup", JsonObject.of("max-age", "1h")));
        return VirtualHost.deploy(time, vertx, options.load(), transports.get(name));
    }

    private void add(String topic, boolean response, Buffer body) {
        if (body.length() > 0) {
            messages.add(
                    new Message(topic, response, COMPRESSED_TOPICS.contains(topic) ? inflate(body) : body.toString()));
        }
    }

    /** The first byte is the version of the format. */
    private static String inflate(Buffer body) {
        try {
            byte[] text = Gzip.decompress(body.getBytes(1, body.length()), FleetTransport.MAX_MESSAGE_BYTES);
            return new String(text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Transport extends FleetTransport {

        Transport(String agent) {
            super(agent, AGENTS.size());
            setMembership(new Membership(new TreeSet<>(AGENTS), false, AGENTS.size(), null));
        }

        @Override
        public void publish(String topic, Buffer body) {
            add(topic, false, body);
            transports.forEach((agent, target) -> {
                if (!agent.equals(self())) {
                    var unused = target.dispatch(self(), topic, body.copy());
                }
            });
        }

        @Override
        public Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout) {
            add(topic, false, body);
            Future<Buffer> response = Objects.requireNonNull(transports.get(agent))
                    .dispatch(self(), topic, body.copy())
                    .onSuccess(reply -> add(topic, true, reply));
            return Future.fromCompletionStage(response.toCompletionStage(), Vertx.currentContext());
        }
    }
}
