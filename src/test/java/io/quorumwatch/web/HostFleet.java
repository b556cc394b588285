package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.ManualSync;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Agents on a network in memory, in virtual time. Each cluster has three voters, {@code server-1} to {@code server-3}, of which the first
 * leads. The agents take turns as the clusters' owners, and only the owner has a cluster's snapshot.
 */
final class HostFleet implements AutoCloseable {

    final InMemoryFleet network = new InMemoryFleet(Waiting.LIMIT);
    final Map<String, MaintenanceManager> managers = new ConcurrentHashMap<>();

    private final Path directory;
    private final List<String> agents;
    private final SetClock clock = new SetClock(Site.START);
    private final Map<String, Site> sites = new ConcurrentHashMap<>();
    private final Map<String, FleetTransport> transports = new HashMap<>();
    private final Map<String, ClusterLedger> ledgers = new TreeMap<>();
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    private final Map<String, ClusterSnapshot> snapshots = new ConcurrentHashMap<>();
    private final Map<String, JsonObject> summaries = new ConcurrentHashMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final Map<String, Integer> starts = new HashMap<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private volatile boolean joining;

    /** A response. */
    record Reply(int status, JsonObject body) {

        String message() {
            return body.getString("message", body.getString("error"));
        }
    }

    HostFleet(Path directory, String... agents) throws Exception {
        this.directory = directory;
        this.agents = List.of(agents);
        Files.writeString(directory.resolve("write"), "write-secret");
        Files.writeString(directory.resolve("reserve"), "reserve-secret");
        for (String agent : agents) {
            start(agent);
        }
    }

    /** Adds a cluster whose voters run on these hosts. An IP address is a member's address, and any other name its declared host. */
    void watch(String cluster, String... hosts) {
        List<MemberConfig> members = new ArrayList<>();
        for (String host : hosts) {
            boolean declared = !Character.isDigit(host.charAt(0));
            URI url = declared ? null : URI.create("http://" + host + ":" + (2000 + members.size()));
            members.add(new MemberConfig(
                            "server-" + (members.size() + 1), "committee", url, MemberConfig.Access.PLAIN, null)
                    .withHost(declared ? host : null));
        }
        owners.put(cluster, agents.get(ledgers.size() % agents.size()));
        ledgers.put(cluster, new ClusterLedger(Committee.named(cluster, members), clock.wall()));
        scrape(cluster);
        show();
    }

    /** Until the next scrape, the cluster's owner reports to the other agents that it depends on this store. */
    void dependsOn(String cluster, String store) {
        summaries.get(cluster).getJsonObject(ClusterLayout.FIELD).put("store", store);
    }

    void stopMember(String cluster, int member) {
        stopped.add(cluster + member);
        pass(Duration.ofSeconds(1));
    }

    void startMember(String cluster, int member) {
        stopped.remove(cluster + member);
        starts.merge(cluster + member, 1, Integer::sum);
        pass(Duration.ofSeconds(1));
    }

    /** Moves the clocks, and scrapes every member. */
    void pass(Duration time) {
        clock.forward(time);
        sites.values().forEach(site -> site.clock.forward(time));
        ledgers.keySet().forEach(this::scrape);
        show();
    }

    Instant now() {
        return clock.wall();
    }

    /** Runs the periodic work of every agent. */
    void sync() throws Exception {
        for (MaintenanceManager manager : managers.values()) {
            await(ManualSync.onContext(manager));
        }
    }

    void setJoining(boolean value) {
        joining = value;
    }

    /** The agent no longer responds to batches, like one of an earlier release. */
    void forgetBatches(String agent) {
        transports.get(agent).respond(AdviceBatches.TOPIC, (sender, body) -> Future.failedFuture("no handler"));
    }

    void restartAgents() throws Exception {
        close();
        for (String agent : agents) {
            start(agent);
        }
        show();
    }

    int port(String agent) {
        return sites.get(agent).port();
    }

    /** Sends a request below {@code /api/v1/}. Single quotes in the body stand for double ones. */
    Reply send(String agent, String method, String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port(agent) + "/api/v1/" + path))
                .timeout(Waiting.LIMIT)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Reply(response.statusCode(), new JsonObject(response.body()));
    }

    private void scrape(String cluster) {
        ClusterLedger ledger = ledgers.get(cluster);
        Instant now = clock.wall();
        int size = ledger.snapshot(now).members().size();
        for (int member = 1; member <= size; member++) {
            Reading reading = Committee.look(size, member, now)
                    .with(Signal.START_TIME, 1000 + 100 * starts.getOrDefault(cluster + member, 0));
            for (int peer = 1; peer <= size; peer++) {
                reading = peer != member && stopped.contains(cluster + peer)
                        ? reading.linked("server-" + peer, false)
                        : reading;
            }
            ledger.hear(stopped.contains(cluster + member) ? reading.failed(ScrapeFailure.REFUSED) : reading.reading());
        }
        snapshots.put(cluster, ledger.snapshot(now));
        summaries.put(
                cluster,
                ClusterSummary.of(snapshots.get(cluster), List.of()).toBuffer().toJsonObject());
    }

    private void show() {
        sites.forEach((agent, site) -> {
            TreeMap<String, ClusterSnapshot> own = new TreeMap<>(snapshots);
            own.keySet().removeIf(cluster -> !agent.equals(owners.get(cluster)));
            site.clusters.show(own);
        });
    }

    private void start(String agent) throws Exception {
        FleetTransport transport = network.join(agent);
        MaintenanceManager manager = new MaintenanceManager(
                StateDirectories.of(directory.resolve(agent)),
                transport,
                cluster -> agent.equals(owners.get(cluster)) && snapshots.containsKey(cluster)
                        ? snapshots.get(cluster).state()
                        : null,
                schedule -> Future.succeededFuture(),
                clock.steady());
        Site site = Site.inVirtualTime(new FleetSources(transport, () -> view(agent), Map::of), manager);
        site.clock.forward(Duration.between(Site.START, clock.wall()));
        await(site.vertx.deployVerticle(manager));
        await(ManualSync.stopTimer(manager));
        String yaml =
                "http: {write-token-file: write, reserve-token-file: reserve}\nclusters: [{name: x, profile: etcd, members: ['http://x:2379']}]";
        await(manager.configure(ConfigLoader.parse(yaml, directory.resolve("agent.yaml"), TestClusters.VOCABULARY)));
        transports.put(agent, transport);
        managers.put(agent, manager);
        sites.put(agent, site);
    }

    private FleetView view(String self) {
        TreeMap<String, FleetView.Cluster> clusters = new TreeMap<>();
        summaries.forEach((name, summary) -> {
            String owner = owners.get(name);
            FleetView.Watcher watcher = new FleetView.Watcher(owner, true, false, HealthStatus.READY, summary);
            clusters.put(name, new FleetView.Cluster(name, List.of(owner), owner, List.of(watcher)));
        });
        return new FleetView(self, 1, joining, null, List.of(), clusters);
    }

    @Override
    public void close() throws Exception {
        for (Site site : sites.values()) {
            site.close();
        }
    }
}
