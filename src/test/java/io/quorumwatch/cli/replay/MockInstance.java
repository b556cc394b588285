package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A monitored zipnet instance with only the documented metrics and log phrases. Tests inject faults by setting its fields. */
final class MockInstance extends VirtualWatch {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> SERVERS = List.of("server-1", "server-2", "server-3");
    private static final List<String> NODES = List.of("server-1", "server-2", "server-3", "aggregator", "client-1");

    /** How far each round gets. */
    enum Progress {
        NOT_OPENED,
        OPENED,
        SEALED,
        FORWARDED,
        FINALIZED
    }

    Progress progress = Progress.FINALIZED;
    int clientBundles = 4;
    int participants = 4;
    int serverBundles = 3;
    String isolated = "";
    int roundSeconds = 3;
    int catalogSize = 4;
    boolean exportsIndex;

    /** How many indices server-3 trails by. Its index never falls. */
    int trail;

    /** Whether server-2 and server-3 have no bond to each other. */
    boolean followersApart;

    /** Whether the servers only count their bonds. Only {@link #lackOneBond} then changes the counts. */
    boolean countsBonds;

    Set<String> lackOneBond = Set.of();

    final Set<String> stopped = new HashSet<>();
    /** A line that the node logs every ten seconds. */
    final Map<String, String> warnings = new HashMap<>();

    final Map<String, String> extraMetrics = new HashMap<>();

    /** How many seconds the Date header of a node is ahead. */
    final Map<String, Integer> clocks = new HashMap<>();

    private int second;
    private int opened;
    private int finalized;
    private int trailingIndex;

    MockInstance() {
        this("");
    }

    /** An instance with further parameters, such as {@code committee-size: 4}. */
    MockInstance(String parameters) {
        this(parameters, "");
    }

    /** Also with thresholds, such as {@code member-down: 1m}. */
    MockInstance(String parameters, String thresholds) {
        super(
                "clusters:\n- name: acme\n  profile: zipnet\n  parameters: {min-participants: 2, " + parameters
                        + "}\n  thresholds: {" + thresholds + "}\n  members:\n"
                        + NODES.stream()
                                .map(node -> "  - {name: " + node + ", role: "
                                        + (SERVERS.contains(node) ? "committee" : node.replace("-1", ""))
                                        + ", metrics: 'http://" + node + ".test', logs: {file: " + node + ".log}}\n")
                                .collect(Collectors.joining()),
                START,
                profile -> FamilyFilter.NONE);
        NODES.forEach(this::follow);
        run(10);
    }

    @Override
    void enableNotifications() {
        super.enableNotifications();
        NODES.forEach(this::follow);
    }

    Instant time() {
        return START.plusSeconds(second);
    }

    void run(int seconds) {
        for (int end = second + seconds; second < end; second++) {
            if (second % (progress == Progress.FINALIZED ? roundSeconds : 15) == 0) {
                round();
            }
            if (second % 10 == 0) {
                warnings.forEach((node, message) -> log(node, "WARN", message));
            }
            for (String node : NODES) {
                look(
                        stopped.contains(node)
                                ? RecordedLooks.of(1, time(), time(), node, ScrapeFailure.REFUSED, 0, "", false)
                                : new RecordedLook(
                                        1,
                                        time(),
                                        time(),
                                        node,
                                        null,
                                        200,
                                        metrics(node),
                                        false,
                                        null,
                                        Map.of(),
                                        List.of(),
                                        null,
                                        null,
                                        time().plusSeconds(clocks.getOrDefault(node, 0))));
            }
        }
    }

    private void round() {
        opened++;
        step(Progress.OPENED, "server-1", "opening round");
        step(Progress.SEALED, "client-1", "sealed envelope");
        step(Progress.FORWARDED, "aggregator", "aggregator: forwarded aggregate");
        step(Progress.FINALIZED, "server-1", "SubmitAggregate");
        SERVERS.forEach(server -> step(Progress.FINALIZED, server, "submitted partial"));
        SERVERS.forEach(server -> step(Progress.FINALIZED, server, "round finalized participants=" + participants));
        finalized += progress == Progress.FINALIZED ? 1 : 0;
        trailingIndex = Math.max(trailingIndex, 2 * finalized - trail);
    }

    private void step(Progress needed, String node, String message) {
        if (progress.compareTo(needed) >= 0) {
            log(node, "INFO", message + " round=" + opened);
        }
    }

    void log(String node, String level, String message) {
        read(new RecordedLine(time(), node, time() + "  " + level + " zipnet_node::roles: " + message));
    }

    private String metrics(String node) {
        List<String> lines = new ArrayList<>(
                List.of("mosaik_discovery_catalog_size " + catalogSize, extraMetrics.getOrDefault(node, "")));
        if (SERVERS.contains(node)) {
            lines.add("mosaik_groups_leader_is_local " + (node.equals("server-1") ? 1 : 0));
            lines.add("zipnet_round_finalized_total " + finalized);
            lines.add("zipnet_client_registry_size " + clientBundles);
            lines.add("zipnet_server_registry_size " + serverBundles);
            if (exportsIndex) {
                lines.add("mosaik_groups_committed_index " + (node.equals("server-3") ? trailingIndex : 2 * finalized));
            }
            for (String peer : SERVERS) {
                boolean lost = stopped.contains(peer)
                        || isolated.equals(peer)
                        || isolated.equals(node)
                        || (followersApart && !node.equals("server-1") && !peer.equals("server-1"));
                if (!peer.equals(node)) {
                    lines.add("mosaik_groups_bonds{peer=\"" + peer.replace("server", "id") + "\"} " + (lost ? 0 : 1));
                }
            }
        }
        if (countsBonds && SERVERS.contains(node)) {
            lines.removeIf(line -> line.startsWith("mosaik_groups_bonds"));
            lines.add("mosaik_groups_bonds_active{group=\"committee\"} " + (lackOneBond.contains(node) ? 1 : 2));
        }
        return String.join("\n", lines) + "\n";
    }
}
