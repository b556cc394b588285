package io.quorumwatch.profile.zksync;

import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.health.HealthParser;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One response of a node's health check. Components are sorted, because the node returns them in random order.
 *
 * @param details the numeric details of each component
 */
record NodeHealth(String status, Map<String, String> components, Map<String, Map<String, Double>> details) {

    static final String READY = "ready";
    static final String AFFECTED = "affected";
    static final String SYNC = "sync_state";
    static final String RECOVERY = "snapshot_recovery";
    static final String TREE = "tree";
    static final String REORG_DETECTOR = "reorg_detector";
    static final String CONSISTENCY_CHECKER = "consistency_checker";

    static final String STATE_KEEPER = "state_keeper";
    private static final Set<String> RUNNING = Set.of(READY, AFFECTED, "not_ready");
    private static final Set<String> STOPPED = Set.of("shutting_down", "shut_down", "panicked");

    // These bound the series that a node can create. A real node has about 30 components.
    private static final int MAX_COMPONENTS = 64;
    private static final int MAX_CURSORS = 8;
    private static final Pattern NAME = Pattern.compile("[\\w./-]{1,64}");
    private static final Pattern CURSOR = Pattern.compile("batch|block|chunk");

    static NodeHealth of(PageIndex page) {
        String status = "";
        Map<String, String> components = new TreeMap<>();
        for (Sample sample : page.samples(HealthParser.STATUS)) {
            if (sample.labels().get("component") == null) {
                status = label(sample, "status");
            } else {
                components.put(label(sample, "component"), label(sample, "status"));
            }
        }
        Map<String, Map<String, Double>> details = new HashMap<>();
        for (Sample sample : page.samples(HealthParser.DETAIL)) {
            details.computeIfAbsent(label(sample, "component"), name -> new TreeMap<>())
                    .put(label(sample, "detail"), sample.value());
        }
        return new NodeHealth(status, components, details);
    }

    private static String label(Sample sample, String name) {
        return String.valueOf(sample.labels().get(name));
    }

    /** A node without components reports ready, and an unknown status promises nothing; neither counts. */
    boolean isHealthy() {
        return !components.isEmpty() && (status.equals(READY) || status.equals(AFFECTED));
    }

    /** Whether snapshot recovery is in progress, rather than finished or crashed. */
    boolean isRecovering() {
        return !components.getOrDefault(RECOVERY, READY).equals(READY) && RUNNING.containsAll(components.values());
    }

    boolean isAffected(String component) {
        return AFFECTED.equals(components.get(component));
    }

    Map<String, Double> detailsOf(String component) {
        return details.getOrDefault(component, Map.of());
    }

    /** NaN if the detail is absent. */
    double detail(String component, String name) {
        return detailsOf(component).getOrDefault(name, Double.NaN);
    }

    /** The node's latest block. A main node has no sync state. */
    double block() {
        return detailsOf(SYNC).getOrDefault("local_block", detail(STATE_KEEPER, "next_l2_block") - 1);
    }

    /** The L1 batch that the node is building. */
    double openBatch() {
        return detail(STATE_KEEPER, "l1_batch");
    }

    /** The latest batch that is committed to L1. Core 29 renamed the component that reports it. */
    double committedBatch() {
        String detail = "last_committed_l1_batch";
        return detailsOf("batch_transaction_fetcher").getOrDefault(detail, detail("batch_status_updater", detail));
    }

    /** Whether the component is the tree's pruner and cannot start, because the tree is still recovering. */
    boolean isWaitingForTree(String component) {
        return component.equals("tree_pruner")
                && !components.getOrDefault(TREE, READY).equals(READY);
    }

    /** The components for the API and metrics; those that are not ready are the last to be cut off. */
    Map<String, DetailBoard.NodeComponent> export() {
        Map<String, DetailBoard.NodeComponent> exported = new TreeMap<>();
        components.entrySet().stream()
                .filter(entry -> NAME.matcher(entry.getKey()).matches())
                .sorted(Comparator.comparing(entry -> entry.getValue().equals(READY)))
                .limit(MAX_COMPONENTS)
                .forEach(entry -> {
                    boolean known = RUNNING.contains(entry.getValue()) || STOPPED.contains(entry.getValue());
                    exported.put(
                            entry.getKey(),
                            new DetailBoard.NodeComponent(
                                    known ? entry.getValue() : "unknown", cursors(entry.getKey())));
                });
        return exported;
    }

    private Map<String, Long> cursors(String component) {
        Map<String, Long> cursors = new TreeMap<>();
        detailsOf(component).forEach((name, value) -> {
            if (cursors.size() < MAX_CURSORS
                    && NAME.matcher(name).matches()
                    && CURSOR.matcher(name).find()) {
                cursors.put(name, value.longValue());
            }
        });
        return cursors;
    }
}
