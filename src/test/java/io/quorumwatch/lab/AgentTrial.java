package io.quorumwatch.lab;

import com.sun.net.httpserver.HttpServer;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.AgentProcess;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs faults of the agent at the same time in one new agent, and collects what it says about each. */
final class AgentTrial {

    private static final Duration BASELINE = Duration.ofSeconds(12);

    /** Longer than it takes a failed probe, which runs every 30 s, to count. */
    private static final Duration OBSERVED = Duration.ofSeconds(45);

    private static final Duration STARVED = Duration.ofSeconds(25);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /**
     * What the agent said about one fault.
     *
     * @param namedAfter the seconds until a notification named the setting; null if none did
     * @param late whether that notification came only after the repair
     */
    record Result(
            AgentFault fault,
            boolean calledNotServing,
            int notifications,
            @Nullable Long namedAfter,
            boolean late) {

        boolean passed() {
            return !calledNotServing && (fault.lasts() ? namedAfter != null && !late : notifications == 0);
        }
    }

    private record Notification(long at, JsonObject body) {}

    private final List<AgentFault> faults;
    private final List<Host> members;
    private final List<Notification> notifications = new CopyOnWriteArrayList<>();
    private final Set<String> calledNotServing = ConcurrentHashMap.newKeySet();

    AgentTrial(List<AgentFault> faults, List<Host> members) {
        this.faults = faults;
        this.members = members;
    }

    /** Leaves the agent's log and notifications in the directory. */
    List<Result> run(Path directory) throws IOException {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            notifications.add(new Notification(
                    Time.now(),
                    Buffer.buffer(exchange.getRequestBody().readAllBytes()).toJsonObject()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        // Each entry scrapes the same members, so together they would overload a small machine.
        String pace = faults.size() > 1 ? ", poll-every: 4s" : "";
        String configuration =
                "http: {listen: '127.0.0.1:0'}\nnotify: {webhooks: ['http://127.0.0.1:%d/']}\nclusters:\n%s"
                        .formatted(
                                webhook.getAddress().getPort(),
                                faults.stream()
                                        .map(fault -> "- {" + fault.entry() + pace + "}\n")
                                        .collect(Collectors.joining()));
        try (AgentProcess agent = AgentProcess.run(configuration, "-XX:TieredStopAtLevel=1 -XX:-UsePerfData")) {
            try {
                return play(agent);
            } finally {
                String name = faults.get(0).kind();
                Files.write(directory.resolve(name + ".log"), agent.process().output());
                Files.write(
                        directory.resolve(name + ".jsonl"),
                        notifications.stream().map(each -> each.body().encode()).toList());
            }
        } finally {
            webhook.stop(0);
        }
    }

    private List<Result> play(AgentProcess agent) {
        boolean lasting = faults.get(0).lasts();
        if (lasting) {
            Time.sleep(BASELINE);
            Time.require(
                    "the cluster is ready",
                    Duration.ofSeconds(90),
                    () -> faults.stream()
                            .allMatch(fault -> agent.http()
                                    .get("/health/" + fault.kind())
                                    .json()
                                    .path("status")
                                    .asText()
                                    .equals("ready")));
            notifications.clear();
        }
        long injectedAt = Time.now();
        long repairedAt;
        try (Undo unusedPolling = Time.repeat(Duration.ofSeconds(2), () -> poll(agent))) {
            try (Undo unused = Undo.all(
                    faults.stream().map(fault -> fault.injector().apply(agent)).toList())) {
                Time.sleep(lasting ? OBSERVED : STARVED);
                boolean unusedNamed = lasting && Time.await(PATIENCE, this::allAreNamed);
                repairedAt = Time.now();
            }
            boolean unused = Time.await(PATIENCE, this::allAreNamed);
        }
        return faults.stream()
                .map(fault -> result(fault, injectedAt, repairedAt))
                .toList();
    }

    private void poll(AgentProcess agent) {
        for (AgentFault fault : faults) {
            String cluster = "/health/" + fault.kind();
            if (Stream.concat(Stream.of(cluster), members.stream().map(member -> cluster + "/members/" + member.name()))
                    .anyMatch(path -> agent.http()
                            .get(path)
                            .json()
                            .findValuesAsText("state")
                            .contains("not-serving"))) {
                calledNotServing.add(fault.kind());
            }
        }
    }

    private Result result(AgentFault fault, long injectedAt, long repairedAt) {
        Optional<Long> namedAt = namedAt(fault);
        boolean notifiedAsOutage = about(fault)
                .map(each -> each.body().getJsonObject("impact"))
                .anyMatch(impact -> impact != null && "not_serving".equals(impact.getString("service")));
        return new Result(
                fault,
                notifiedAsOutage || calledNotServing.contains(fault.kind()),
                (int) about(fault).count(),
                namedAt.map(at -> (at - injectedAt) / 1000).orElse(null),
                namedAt.filter(at -> at > repairedAt).isPresent());
    }

    private boolean allAreNamed() {
        return faults.stream().allMatch(fault -> namedAt(fault).isPresent());
    }

    /** Only the step of the first cause counts. */
    private Optional<Long> namedAt(AgentFault fault) {
        return about(fault)
                .filter(each -> fault.lasts()
                        && each.body()
                                .getJsonArray("causes")
                                .getJsonObject(0)
                                .getString("next")
                                .contains(fault.setting()))
                .map(Notification::at)
                .findFirst();
    }

    private Stream<Notification> about(AgentFault fault) {
        return notifications.stream()
                .filter(each -> fault.kind().equals(each.body().getString("watched")));
    }
}
