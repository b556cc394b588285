package io.quorumwatch.bus;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest member details that are too large to send with every reading. Profiles write them; the API and metrics read them. Thread-safe.
 *
 * @hidden
 */
public final class DetailBoard {

    /** A component in a member's health report, with the positions that it has reached. */
    public record NodeComponent(String status, Map<String, Long> cursors) {}

    /**
     * An immutable snapshot of one member.
     *
     * @param messages a thread-safe view of the open and recently closed messages, in no order, which may be newer than the snapshot
     */
    public record MemberDetails(
            Map<String, NodeComponent> components,
            @Nullable ChainProgress progress,
            Supplier<Stream<MessageReport>> messages) {}

    private final Map<String, Map<String, MemberDetails>> clusters = new ConcurrentHashMap<>();

    /** Replaces a cluster's details with an empty thread-safe map, which the caller fills by member name. */
    public Map<String, MemberDetails> open(String cluster) {
        Map<String, MemberDetails> members = new ConcurrentHashMap<>();
        clusters.put(cluster, members);
        return members;
    }

    public void remove(String cluster) {
        clusters.remove(cluster);
    }

    /** Drops the details of all other clusters. */
    public void retain(Stream<String> names) {
        if (!clusters.isEmpty()) {
            clusters.keySet().retainAll(names.collect(Collectors.toSet()));
        }
    }

    /** The clusters that have details. */
    public Set<String> clusters() {
        return Set.copyOf(clusters.keySet());
    }

    /** The details of a cluster's members, sorted by name. */
    public Map<String, MemberDetails> members(String cluster) {
        return new TreeMap<>(clusters.getOrDefault(cluster, Map.of()));
    }
}
