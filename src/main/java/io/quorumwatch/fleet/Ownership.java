package io.quorumwatch.fleet;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.incident.journal.ClusterMemory;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides when this agent starts, restarts and stops watching one cluster. */
final class Ownership {

    private final String cluster;
    private final String self;
    private @Nullable Watch watch;

    /** False for a watch that began before the agent had joined, and so without the previous owner's state. */
    private boolean handedOver;

    /** The last known pending and counting verdicts of another watcher, kept in case it fails. */
    private List<Verdict> peerVerdicts = List.of();

    Ownership(String cluster, String self) {
        this.cluster = cluster;
        this.self = self;
    }

    @Nullable
    Watch watch() {
        return watch;
    }

    @Nullable
    Opinion opinion() {
        return watch == null ? null : watch.opinion();
    }

    /** Registers the evaluation that the agent started by itself. */
    void resume(@Nullable SharedIncident restored, long nanos) {
        watch = new Watch(null, restored, nanos);
    }

    /** Makes the next watch continue the pending periods of a cluster that was renamed to this one. */
    void inherit(Ownership previous) {
        Opinion own = previous.opinion();
        peerVerdicts = (own == null ? previous.peerVerdicts : own.verdicts())
                .stream()
                        .filter(verdict -> !verdict.firing())
                        .map(verdict -> verdict.renamed(cluster))
                        .toList();
    }

    void release() {
        watch = null;
    }

    /** Acts on the assignment, given the opinions of the other watchers. */
    void update(
            List<String> owners, Map<String, Opinion> peers, @Nullable SharedIncident shared, Instant now, long nanos) {
        String predecessor = predecessor(peers);
        Opinion previous = predecessor == null ? null : peers.get(predecessor);
        if (previous != null) {
            peerVerdicts = previous.verdicts().stream()
                    .filter(verdict -> !verdict.firing())
                    .toList();
        }
        String checkpointFrom = previous != null && previous.checkpointed() ? predecessor : null;
        boolean owner = owners.contains(self);
        Opinion own = opinion();
        if (watch == null) {
            if (owner) {
                start(peerVerdicts, shared, checkpointFrom, now, nanos);
            }
        } else if (!owner && owners.stream().allMatch(name -> canReplace(peers.get(name), own))) {
            release();
        } else if (own != null) {
            boolean inherits = owner
                    && !handedOver
                    && previous != null
                    && (previous.checkpointed() || !previous.verdicts().isEmpty());
            handedOver |= owner;
            if (inherits) {
                start(union(watch.validVerdicts(shared), peerVerdicts), shared, checkpointFrom, now, nanos);
            } else if (watch.isOutdated(shared) || mustInherit(own, peers.values(), shared)) {
                start(watch.validVerdicts(shared), shared, own.checkpointed() ? self : null, now, nanos);
            }
        }
    }

    /** Returns the first watcher whose state is worth taking over. */
    static @Nullable String predecessor(Map<String, Opinion> peers) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().ready() && !peer.getValue().cutOff())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /** An owner that is cut off or at its member limit is no replacement. */
    private static boolean canReplace(@Nullable Opinion owner, @Nullable Opinion own) {
        return owner != null
                && owner.ready()
                && (own == null
                        || owner.reachability().reached() >= own.reachability().reached());
    }

    private static boolean mustInherit(Opinion own, Collection<Opinion> peers, @Nullable SharedIncident shared) {
        return shared != null
                && own.ready()
                && !own.cutOff()
                && IncidentRules.isOrphaned(
                        shared, Stream.concat(Stream.of(own), peers.stream()).toList());
    }

    private void start(
            List<Verdict> verdicts,
            @Nullable SharedIncident shared,
            @Nullable String checkpointFrom,
            Instant now,
            long nanos) {
        SharedIncident open = shared != null && shared.open() ? shared : null;
        // The seed names no addresses, because agents may reach the same members by different ones.
        ClusterMemory seed = open == null
                ? new ClusterMemory(cluster, Set.of(), now, null, verdicts)
                : new ClusterMemory(cluster, Set.of(), now, open.incident(), union(verdicts, open.verdicts()));
        watch = new Watch(new Watch.Start(seed, checkpointFrom), open, nanos);
        handedOver = true;
    }

    /** Prefers the inherited verdict on each topic, unless only the local one is firing. */
    private static List<Verdict> union(List<Verdict> local, List<Verdict> inherited) {
        Map<Topic, Verdict> all = new TreeMap<>();
        local.forEach(verdict -> all.put(verdict.topic(), verdict));
        inherited.forEach(verdict ->
                all.merge(verdict.topic(), verdict, (own, other) -> own.firing() && !other.firing() ? own : other));
        return List.copyOf(all.values());
    }
}
