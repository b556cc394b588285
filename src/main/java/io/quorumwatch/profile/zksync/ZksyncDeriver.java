package io.quorumwatch.profile.zksync;

import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.Deriver.Derivation;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.health.HealthParser;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives signals from the components in each node's health check, and from how they change. */
public final class ZksyncDeriver implements Deriver {

    /** Families that are read beyond those that the profile names. */
    public static final List<String> FAMILIES = List.of(HealthParser.STATUS, HealthParser.DETAIL);

    /** These are affected while the node catches up, and have conditions of their own. */
    private static final Set<String> CATCHING_UP = Set.of(NodeHealth.SYNC, NodeHealth.RECOVERY, NodeHealth.TREE);

    private static final int MAX_TEXT = 200;

    /** Even a very slow node applies a block within this time. */
    private static final Duration STOPPED_AFTER = Duration.ofMinutes(1);

    /** A panic is visible only until the process exits, but explains the restarts that follow. */
    private static final Duration PANIC_MEMORY = Duration.ofMinutes(10);

    private static final class Node {
        final CursorHistory cursors = new CursorHistory();
        final RollbackHistory rollbacks = new RollbackHistory();
        boolean external;
        double head = Double.NaN;
        Instant scrapedAt = Instant.MIN;
        Instant advancedAt = Instant.MIN;
        /** The blocks that came without a pause, up to the head. */
        double streak;

        double block = Double.NaN;

        /** Since when it has been behind at the same block. */
        @Nullable
        Instant waitingSince;

        String panic = "";
        Instant panickedAt = Instant.MIN;
    }

    private final String cluster;
    private final Duration stale;
    private final Map<String, Node> nodes = new HashMap<>();
    private Map<String, DetailBoard.MemberDetails> details = new HashMap<>();
    private Instant lastBlockAt = Instant.MIN;

    public ZksyncDeriver(Profile profile, ClusterConfig config) {
        cluster = config.name();
        stale = config.pollEvery().multipliedBy(3);
    }

    /** The role of the node that returned this health check; empty if it is the health check of another system. */
    public static Optional<String> detectRole(PageIndex page) {
        Set<String> components = NodeHealth.of(page).components().keySet();
        if (Stream.of(NodeHealth.SYNC, NodeHealth.RECOVERY, NodeHealth.REORG_DETECTOR, "main_node_http_rpc")
                .anyMatch(components::contains)) {
            return Optional.of("external");
        }
        return components.contains(NodeHealth.STATE_KEEPER) ? Optional.of("main") : Optional.empty();
    }

    @Override
    public void attach(ReaderContext context) {
        details = context.details().open(cluster);
    }

    @Override
    public void resume(Instant until, List<Verdict> active) {
        for (Verdict verdict : active) {
            String member = verdict.subject();
            if (member != null && verdict.firing() && verdict.condition().equals("node-rolled-back")) {
                node(member)
                        .rollbacks
                        .report(String.valueOf(verdict.evidence().get("says")).split(",", -1)[0], verdict.since());
            } else if (member != null && verdict.condition().equals("blocks-stopped")) {
                node(member).streak = Integer.MAX_VALUE;
            }
        }
    }

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        Instant now = look.answeredAt();
        NodeHealth health = NodeHealth.of(page);
        Node node = node(look.member().name());
        followHead(node, health, now);
        List<CursorHistory.Stall> stalls = node.cursors.update(health, now);
        String rollback = node.rollbacks.update(health, now);
        boolean main = look.member().role().equals("main");
        node.external = !main;

        Signals.Builder signals = new Signals.Builder();
        signals.set("main-only", nodes.values().stream().anyMatch(each -> each.external) ? 0 : 1);
        signals.set(Signal.IN_GROUP, health.isRecovering() ? 0 : 1);
        signals.set(Signal.LEADS, main && health.isHealthy() ? 1 : 0);
        String mainRpc = health.components().getOrDefault("main_node_http_rpc", NodeHealth.READY);
        signals.set(Signal.HEARS_LEADER, mainRpc.equals(NodeHealth.READY) ? 1 : 0);
        signals.set(Signal.UNREADY, health.isHealthy() || health.isRecovering() ? 0 : 1);
        signals.set(Signal.DEGRADED, isDegraded(health) ? 1 : 0);
        boolean diverged =
                health.isAffected(NodeHealth.REORG_DETECTOR) || health.isAffected(NodeHealth.CONSISTENCY_CHECKER);
        signals.set(Signal.DIVERGED, diverged ? 1 : 0);
        signals.set(Signal.COMMIT_INDEX, health.block());
        double gap = main ? 0 : Math.max(0, chainHead(now) - health.block());
        signals.set(Signal.SYNC_GAP, gap);
        node.waitingSince =
                Instants.since(node.waitingSince, gap > 0 && health.block() == node.block && !restarted, now);
        node.block = health.block();
        signals.set(
                "sync-stopped",
                node.waitingSince != null && !now.isBefore(node.waitingSince.plus(STOPPED_AFTER)) ? 1 : 0);
        signals.set(
                "cursor-stalled-seconds",
                stalls.isEmpty() ? 0 : age(stalls.get(0).since(), now));
        signals.set("rolled-back", rollback == null ? 0 : 1);
        boolean alone = rollback != null
                && nodes.values().stream()
                        .filter(peer -> !peer.scrapedAt.isBefore(now.minus(stale)))
                        .anyMatch(peer -> node.rollbacks.lostBlocksKeptBy(peer.rollbacks, now));
        signals.set(OlderDataDiagnosis.SIGNAL, alone ? 1 : 0);
        signals.set("block-age", Double.isNaN(node.head) ? Double.NaN : age(lastBlockAt, now));
        signals.set("block-streak", node.streak);
        if (health.isRecovering()) {
            addRecovery(health, signals);
        }
        details.put(look.member().name(), new DetailBoard.MemberDetails(health.export(), null, Stream::empty));
        String complaint = complaint(node, health, stalls, rollback, now);
        return new Derivation(Scope.ALL, signals.build(), null, null, Map.of(), complaint, false);
    }

    private static void addRecovery(NodeHealth health, Signals.Builder signals) {
        String left = "storage_logs_chunks_left_to_process";
        signals.set("recovering", 1);
        signals.set("recovery-chunks", health.detail(NodeHealth.RECOVERY, "storage_logs_chunk_count"));
        signals.set("recovery-chunks-left", health.detail(NodeHealth.RECOVERY, left));
        signals.set(
                "recovery-progress",
                health.detailsOf(NodeHealth.TREE).getOrDefault("recovered_chunk_count", 0.0)
                        - health.detailsOf(NodeHealth.RECOVERY).getOrDefault(left, 0.0));
    }

    private void followHead(Node node, NodeHealth health, Instant now) {
        double mainBlock = health.detail(NodeHealth.SYNC, "main_node_block");
        double head = mainBlock > health.block() ? mainBlock : health.block();
        if (Double.isNaN(head)) {
            return;
        }
        if (Double.isNaN(node.head)) {
            double timestamp = health.detail(NodeHealth.STATE_KEEPER, "prev_l2_block_timestamp");
            boolean valid = timestamp > 0 && timestamp < now.getEpochSecond();
            node.advancedAt = valid ? Instant.ofEpochSecond((long) timestamp) : now;
        } else if (head > node.head) {
            node.streak = node.advancedAt.isBefore(now.minus(stale)) ? 0 : node.streak + head - node.head;
            node.advancedAt = now;
        }
        node.head = head;
        node.scrapedAt = now;
        lastBlockAt = Instants.earlier(now, Instants.later(lastBlockAt, node.advancedAt));
    }

    private static double age(Instant time, Instant now) {
        return (double) Duration.between(time, now).toSeconds();
    }

    @Override
    public void scrapeFailed(Look look) {
        details.remove(look.member().name());
        node(look.member().name()).external = !look.member().role().equals("main");
    }

    @Override
    public void keepOnly(Set<String> members) {
        nodes.keySet().retainAll(members);
        details.keySet().retainAll(members);
    }

    private Node node(String member) {
        return nodes.computeIfAbsent(member, name -> new Node());
    }

    private static boolean isDegraded(NodeHealth health) {
        boolean gapUnknown = Double.isNaN(health.detail(NodeHealth.SYNC, "main_node_block") - health.block());
        return (health.isAffected(NodeHealth.SYNC) && gapUnknown && !health.isRecovering())
                || health.components().keySet().stream()
                        .anyMatch(name -> health.isAffected(name)
                                && !CATCHING_UP.contains(name)
                                && !health.isWaitingForTree(name));
    }

    /** The highest block that any node reports, because a frozen node does not notice new blocks. */
    private double chainHead(Instant now) {
        return nodes.values().stream()
                .filter(node -> !node.scrapedAt.isBefore(now.minus(stale)))
                .mapToDouble(node -> node.head)
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
    }

    private @Nullable String complaint(
            Node node, NodeHealth health, List<CursorHistory.Stall> stalls, @Nullable String rollback, Instant now) {
        health.components().forEach((component, status) -> {
            if (status.equals("panicked")) {
                node.panic = component + " panicked";
                node.panickedAt = now;
            }
        });
        // A panic shuts every other component down, and must not be cut off by them.
        String panic = now.isBefore(node.panickedAt.plus(PANIC_MEMORY)) ? node.panic : null;
        Stream<String> statuses = health.components().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(NodeHealth.READY))
                .map(entry -> entry.getKey() + " " + entry.getValue());
        Stream<String> stalled = stalls.stream()
                .filter(stall -> stall.since().isBefore(now.minus(stale)))
                .map(stall -> stall.component() + " is not advancing");
        String text = Stream.of(Stream.ofNullable(rollback), Stream.ofNullable(panic), statuses, stalled)
                .flatMap(part -> part)
                .distinct()
                .collect(Collectors.joining(", "));
        if (text.isEmpty()) {
            return null;
        }
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT - 1) + "…" : text;
    }
}
