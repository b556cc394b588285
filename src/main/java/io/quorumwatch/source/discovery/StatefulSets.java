package io.quorumwatch.source.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.discovery.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks what a cluster's StatefulSets intend for the pods that go: to replace them, to scale down, or to shut down. Pure. */
final class StatefulSets {

    /**
     * The latest pod of a name. A deleted pod is remembered until its StatefulSet is known to continue without it.
     *
     * @param awaited whether it has terminated, and its StatefulSet is to create it again
     */
    private record Owned(
            String uid, @Nullable String set, Found member, boolean terminating, boolean deleted, boolean awaited) {

        boolean leaving() {
            return terminating || deleted;
        }

        Owned asDeleted() {
            return new Owned(uid, set, member, terminating, true, awaited);
        }

        Owned wanted(boolean wanted) {
            return new Owned(uid, set, member, terminating, deleted, terminating && wanted);
        }
    }

    private final Map<String, Owned> pods = new TreeMap<>();
    private final Map<String, Pod.Shutdown> stopped = new HashMap<>();

    void update(PodObject pod, Found member) {
        Owned before = pods.get(pod.name());
        boolean same = before != null && before.uid().equals(pod.uid());
        boolean awaited = before != null && same && before.awaited();
        if (!same) {
            stopped.remove(pod.statefulSet());
        }
        // A pod loses its address just before it is deleted.
        Found known = before != null && member.members().isEmpty() ? before.member() : member;
        pods.put(pod.name(), new Owned(pod.uid(), pod.statefulSet(), known, pod.isTerminating(), false, awaited));
    }

    void delete(String name) {
        Owned pod = pods.remove(name);
        if (pod != null && pod.set() != null && pods.size() < MemberMerge.MOST_MEMBERS) {
            pods.put(name, pod.asDeleted());
        }
    }

    /** The StatefulSets that are losing pods, or were stopped when they were last read. */
    Set<String> toRead() {
        return pods.values().stream()
                .filter(pod -> pod.leaving() || stopped.containsKey(pod.set()))
                .flatMap(pod -> Stream.ofNullable(pod.set()))
                .collect(Collectors.toSet());
    }

    /** Takes a StatefulSet as the API server returns it, or a missing node. Returns whether that is news. */
    boolean accept(String name, JsonNode json) {
        boolean deleted = json.isMissingNode() || json.path("metadata").hasNonNull("deletionTimestamp");
        Pod.Shutdown next = deleted || json.at("/spec/replicas").asInt(1) == 0 ? new Pod.Shutdown(name, deleted) : null;
        Pod.Shutdown before = next == null ? stopped.remove(name) : stopped.put(name, next);
        List<Found> missing = missingMembers();
        pods.replaceAll((podName, pod) ->
                name.equals(pod.set()) ? pod.wanted(!deleted && PodObject.isAmongReplicas(podName, json)) : pod);
        boolean forgotten = (next == null || anyPodStays()) && forgetUnwanted(name);
        stopped.keySet().retainAll(toRead());
        return forgotten || !Objects.equals(before, next) || !missing.equals(missingMembers());
    }

    private boolean anyPodStays() {
        return pods.values().stream().anyMatch(pod -> !pod.leaving() && !stopped.containsKey(pod.set()));
    }

    private boolean forgetUnwanted(String set) {
        return pods.values().removeIf(pod -> pod.deleted() && set.equals(pod.set()) && !pod.awaited());
    }

    /** The members whose pods are gone, although their StatefulSets want them. Without a member list, nothing else would keep them. */
    List<Found> missingMembers() {
        return pods.values().stream()
                .filter(pod -> pod.deleted() && pod.awaited())
                .map(Owned::member)
                .toList();
    }

    Pod.@Nullable Shutdown shutdown(String name) {
        Owned pod = pods.get(name);
        return pod != null && isShutDown() ? stopped.get(pod.set()) : null;
    }

    /** The members of a cluster that is shut down, including those whose pods are gone; otherwise empty. */
    Optional<List<Found>> lastMembers() {
        return isShutDown()
                ? Optional.of(pods.values().stream().map(Owned::member).toList())
                : Optional.empty();
    }

    private boolean isShutDown() {
        return !pods.isEmpty() && pods.values().stream().allMatch(pod -> stopped.containsKey(pod.set()));
    }
}
