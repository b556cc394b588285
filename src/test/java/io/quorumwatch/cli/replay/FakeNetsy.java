package io.quorumwatch.cli.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A Netsy cluster as far as its pages show it: an Elector, a Primary that it chooses, streams to the Replicas, and object storage, with
 * the time-outs and the stale gauges of the real one (facts/netsy-zksync.md B.1 and B.3).
 */
final class FakeNetsy {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration LOADING = Duration.ofSeconds(2);
    private static final Duration PREFLIGHT = Duration.ofSeconds(1);
    /** Two missed heartbeats, and the wait for the Primary of before. */
    private static final Duration UNTIL_ELECTION = Duration.ofSeconds(7);
    /** The lease of an Elector, and the time until somebody looks at it. */
    private static final Duration UNTIL_NEXT_ELECTOR = Duration.ofSeconds(30);

    private static final Duration FLUSHED_EVERY = Duration.ofSeconds(60);

    private final List<Node> nodes = new ArrayList<>();
    private final String clusterId;
    private final Map<String, Map<String, DoubleSupplier>> overrides = new HashMap<>();
    private boolean selfDegrades;
    private int nodesAtElection;
    private Instant now;
    private int writesEachStep = 5;
    private boolean storageIsAway;
    private boolean leaseIsFree = true;
    private int registered;
    private String quorum = "majority";
    private Instant flushedAt;
    private @Nullable Instant primaryLostAt;
    private @Nullable Instant electorLostAt;

    /** Whom the Elector takes for the Primary, rightly or not. */
    private @Nullable Node chosen;

    /** One node; what a role counts stays with it when the role goes. */
    private static final class Node {
        private final String name;
        private boolean runs = true;
        private boolean answers = true;
        private boolean isCutOff;
        private boolean isHidden;
        private Instant startedAt;
        private String health = "loading";
        private String primary = "replica";
        private Instant changedAt;
        private Instant receiptAt;
        private boolean isElector;
        private boolean hasStream;
        private long committed;
        private long latest;
        private int elections;
        private int failedElections;
        private boolean stuckLoading;
        private int storageErrors;
        private int storageWrites;
        private @Nullable String writePath;

        private Node(String name, Instant now) {
            this.name = name;
            this.startedAt = now;
            this.changedAt = now;
            this.receiptAt = now;
        }

        private boolean isIn(String state) {
            return runs && primary.equals(state);
        }

        private boolean hears() {
            return runs && answers && !isCutOff;
        }

        private void become(String state, Instant at) {
            primary = state;
            changedAt = at;
        }
    }

    /** A cluster that begins now. */
    FakeNetsy(String clusterId, Instant start, String... names) {
        this.clusterId = clusterId;
        this.now = start;
        this.flushedAt = start;
        for (String name : names) {
            nodes.add(new Node(name, start));
        }
        nodes.get(0).isElector = true;
        registered = names.length;
        nodesAtElection = registered;
    }

    void advanceTo(Instant time) {
        while (!now.plus(STEP).isAfter(time)) {
            now = now.plus(STEP);
            load();
            heartbeat();
            keepAnElector();
            keepAPrimary();
            stream();
            write();
        }
    }

    private void load() {
        for (Node node : nodes) {
            if (node.health.equals("loading") && !node.stuckLoading && !now.isBefore(node.startedAt.plus(LOADING))) {
                node.health = "healthy";
            }
            if (node.isIn("starting") && !now.isBefore(node.changedAt.plus(PREFLIGHT))) {
                node.become("active", now);
            }
        }
    }

    /** A node degrades itself for good when a heartbeat to the Elector or the Primary fails. A degraded Primary drains. */
    private void heartbeat() {
        boolean targetLost = find(node -> !node.hears() && (node.isElector || node.equals(chosen))) != null;
        for (Node node : nodes) {
            if (selfDegrades && targetLost && node.hears() && node.health.equals("healthy")) {
                node.health = "degraded";
                if (node.isIn("active")) {
                    node.become("draining", now);
                }
            }
        }
    }

    private void keepAnElector() {
        if (find(node -> node.isElector && node.hears()) != null) {
            electorLostAt = null;
            return;
        }
        electorLostAt = electorLostAt == null ? now : electorLostAt;
        Node next = find(node -> node.hears() && !node.health.equals("loading"));
        if (leaseIsFree && next != null && !now.isBefore(electorLostAt.plus(UNTIL_NEXT_ELECTOR))) {
            nodes.forEach(node -> node.isElector = false);
            next.isElector = true;
        }
    }

    private void keepAPrimary() {
        Node elector = find(node -> node.isElector && node.hears());
        if (elector == null || (chosen != null && chosen.hears())) {
            primaryLostAt = null;
            return;
        }
        primaryLostAt = primaryLostAt == null ? now : primaryLostAt;
        if (chosen != null && now.isBefore(primaryLostAt.plus(UNTIL_ELECTION))) {
            return;
        }
        Node other = find(node -> node != elector && node.hears() && node.health.equals("healthy"));
        Node next = other == null && elector.health.equals("healthy") ? elector : other;

        if (next != null && nodes.stream().filter(Node::hears).count() > nodes.size() / 2) {
            chosen = next;
            next.become("starting", now);
            nodesAtElection = registered;
            elector.elections++;
        } else {
            elector.failedElections++;
        }
    }

    private void stream() {
        Node primary = find(node -> node.isIn("active") && node.hears());
        for (Node node : nodes) {
            node.hasStream = primary != null && node != primary && node.hears();
        }
    }

    private void write() {
        Node primary = find(node -> node.isIn("active") && node.hears());
        if (primary == null || writesEachStep == 0) {
            return;
        }

        boolean waitsForReplicas = quorum.equals("majority") && nodesAtElection > 1;
        primary.writePath = waitsForReplicas && healthyReplicas() >= nodes.size() / 2 ? "quorum" : "sync";
        primary.committed += writesEachStep;
        primary.latest = primary.committed;
        nodes.stream().filter(node -> node.hasStream).forEach(node -> {
            node.committed = primary.committed;
            node.receiptAt = now;
        });
        if (!storageIsAway && !now.isBefore(flushedAt.plus(FLUSHED_EVERY))) {
            flushedAt = now;
            primary.storageWrites++;
        } else if (!now.isBefore(flushedAt.plus(FLUSHED_EVERY))) {
            primary.storageErrors++;
        }
    }

    private long healthyReplicas() {
        return nodes.stream()
                .filter(node -> node.hasStream && node.health.equals("healthy"))
                .count();
    }

    /** Switches from the documented failover to the self-degradation that Netsy 1.0.1 shows. */
    void selfDegradeOnHeartbeatFailure() {
        selfDegrades = true;
    }

    /** The Primary keeps using the node count of its election. */
    void primaryWasElectedAlone() {
        nodesAtElection = 1;
    }

    void restartAndHangInBackfill(String name) {
        start(name);
        node(name).stuckLoading = true;
    }

    /** Adds or replaces a series, which starts at a value and then grows at a constant rate. */
    void export(String name, String series, double start, double perSecond) {
        Instant since = now;
        overrides
                .computeIfAbsent(name, unused -> new HashMap<>())
                .put(
                        series,
                        () -> start + perSecond * Duration.between(since, now).toSeconds());
    }

    private @Nullable Node find(Predicate<Node> which) {
        return nodes.stream().filter(which).findFirst().orElse(null);
    }

    private Node node(String name) {
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
    }

    List<String> names() {
        return nodes.stream().map(node -> node.name).toList();
    }

    String primary() {
        return nodes.stream().filter(node -> node.isIn("active")).findFirst().orElseThrow().name;
    }

    String elector() {
        return nodes.stream().filter(node -> node.isElector).findFirst().orElseThrow().name;
    }

    List<String> replicas() {
        return nodes.stream()
                .filter(node -> !node.isIn("active"))
                .map(node -> node.name)
                .toList();
    }

    void kill(String name) {
        node(name).runs = false;
    }

    /** Begins it anew, with what it had on its disk. */
    void start(String name) {
        Node node = node(name);
        node.runs = true;
        node.answers = true;
        node.health = "loading";
        node.startedAt = now;
        node.elections = 0;
        node.failedElections = 0;
        node.stuckLoading = false;
        node.writePath = null;
        node.latest = 0;
        node.become("replica", now);
    }

    void freeze(String name) {
        node(name).answers = false;
    }

    /** The watcher does not reach it, the other nodes do. */
    void hide(String name) {
        node(name).isHidden = true;
    }

    void show(String name) {
        node(name).isHidden = false;
    }

    /** The other nodes do not reach it, the watcher does. */
    void cutOff(String name) {
        node(name).isCutOff = true;
    }

    void heal(String name) {
        node(name).isCutOff = false;
    }

    void degrade(String name) {
        node(name).health = "degraded";
    }

    void writeNothing() {
        writesEachStep = 0;
    }

    void storageIsAway(boolean away) {
        storageIsAway = away;
    }

    /** The Primary hands its part on, and nobody takes it: its Elector goes on taking it for the Primary (facts, B.5-1). */
    void primaryStepsDown() {
        node(primary()).become("replica", now);
    }

    /** The Elector removes one of them from its list. */
    void strikeOff() {
        registered--;
    }

    /** The Primary is told not to wait for Replicas. */
    void waitForNobody() {
        quorum = "disabled";
    }

    /** It loses its lease, and nobody takes it. */
    void electorStepsDown() {
        leaseIsFree = false;
        node(elector()).isElector = false;
    }

    /** It takes a lease that is another one's. */
    void becomeElector(String name) {
        node(name).isElector = true;
    }

    /** It waits for object storage, and never gets done (facts, B.5-2). */
    void primaryDrainsForEver() {
        node(primary()).become("draining", now);
    }

    /** It takes itself for a Primary, whatever the Elector says. */
    void becomePrimary(String name) {
        node(name).become("active", now);
    }

    void stepDown(String name) {
        node(name).become("replica", now);
    }

    /** Whether anybody listens at its port. */
    boolean runs(String name) {
        return node(name).runs;
    }

    boolean answers(String name) {
        return node(name).answers && !node(name).isHidden;
    }

    /** The node's page, with the series of its roles only. */
    String page(String name) {
        Node node = node(name);
        List<String> lines = new ArrayList<>();
        lines.add("netsy_info{cluster_id=\"%s\",node_id=\"%s\",quorum_config=\"%s\",version=\"0.3.1\"} 1"
                .formatted(clusterId, name, quorum));
        states(lines, "health", node.health, "loading", "healthy", "degraded");
        states(lines, "elector", node.isElector ? "leader" : "follower", "follower", "leader");
        states(lines, "primary", node.primary, "replica", "starting", "active", "draining");
        lines.add("netsy_process_start_time_seconds " + node.startedAt.getEpochSecond());
        lines.add("netsy_committed_revision " + node.committed);
        lines.add("netsy_latest_revision " + node.latest);
        lines.add("process_cpu_seconds_total "
                + Duration.between(node.startedAt, now).toMillis() / 1e5);
        lines.add("netsy_watches 0");
        lines.add("netsy_watch_min_revision 0");
        lines.add("netsy_object_storage_writes_total{kind=\"chunk\",result=\"error\"} " + node.storageErrors);
        lines.add("netsy_object_storage_writes_total{kind=\"chunk\",result=\"success\"} " + node.storageWrites);
        if (node.stuckLoading) {
            lines.add("netsy_loading_stage_duration_seconds_count{result=\"success\",stage=\"registration\"} 1");
        }
        if (node.isElector) {
            lines.add("netsy_elector_primary_elections_total{result=\"failure\"} " + node.failedElections);
            lines.add("netsy_elector_primary_election_failures_total{reason=\"contact_failure\"} "
                    + node.failedElections);
            lines.add("netsy_elector_registered_nodes " + registered);
            if (node.elections > 0) {
                lines.add("netsy_elector_primary_elections_total{result=\"success\"} " + node.elections);
            }
        }
        if (node.primary.equals("replica")) {
            lines.add("netsy_replica_receipt_age_seconds "
                    + Duration.between(node.receiptAt, now).toSeconds());
        } else {
            lines.add("netsy_primary_replication_streams "
                    + nodes.stream().filter(each -> each.hasStream).count());
            lines.add("netsy_primary_chunk_buffer_age_seconds "
                    + (writesEachStep == 0 && !storageIsAway
                            ? 0
                            : Duration.between(flushedAt, now).toSeconds()));
            if (node.writePath != null) {
                lines.add("netsy_primary_healthy_replicas " + healthyReplicas());
                states(lines, "write_path", node.writePath, "sync", "quorum");
            }
        }
        overrides.getOrDefault(name, Map.of()).forEach((series, value) -> {
            lines.removeIf(line -> line.startsWith(series + " "));
            lines.add(series + " " + value.getAsDouble());
        });
        return String.join("\n", lines) + "\n";
    }

    private static void states(List<String> lines, String vector, String now, String... all) {
        for (String state : all) {
            String series = vector.equals("write_path")
                    ? "netsy_primary_write_path{path=\"%s\"} %d"
                    : "netsy_state_" + vector + "{state=\"%s\"} %d";
            lines.add(String.format(Locale.ROOT, series, state, state.equals(now) ? 1 : 0));
        }
    }
}
