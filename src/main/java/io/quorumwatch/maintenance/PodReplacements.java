package io.quorumwatch.maintenance;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Pod;
import io.quorumwatch.health.restart.Reservation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the pods whose removal the guard approved, to decide whether their absence is still as planned. Pure. */
final class PodReplacements {

    /** A new pod is often unschedulable for a moment, until its volume is released or a node has started. */
    static final Duration MAX_PENDING = Duration.ofMinutes(1);

    private final Set<Reservation> failed = new HashSet<>();
    private final Map<Reservation, Instant> pendingSince = new HashMap<>();
    private Map<String, Map<String, Pod>> pods = Map.of();

    /** Takes the clusters that this agent watches, with their discovered members. */
    void observe(List<ClusterConfig> clusters) {
        Map<String, Map<String, Pod>> next = new HashMap<>();
        for (ClusterConfig cluster : clusters) {
            for (MemberConfig member : cluster.members()) {
                if (member.pod() != null) {
                    next.computeIfAbsent(cluster.name(), name -> new HashMap<>())
                            .put(member.name(), member.pod());
                }
            }
        }
        pods = next;
    }

    /** False until the pod's deletion begins, and for good once its replacement has failed. True for a reservation that names no pod. */
    boolean isAsPlanned(Reservation reservation, Instant now) {
        Predicate<Reservation> old = each -> now.isAfter(each.until().plus(WindowSet.RETENTION));
        failed.removeIf(old);
        pendingSince.keySet().removeIf(old);
        Reservation.PodApproval approval = reservation.approval();
        if (approval == null) {
            return true;
        }
        Pod pod = pod(reservation);
        if (pod != null && approval.isReplacedBy(pod) && !pod.terminating() && hasFailed(reservation, pod, now)) {
            failed.add(reservation);
        }
        return !approval.isUnusedBy(pod) && !failed.contains(reservation);
    }

    boolean isUnused(Reservation reservation) {
        return reservation.approval() != null && reservation.approval().isUnusedBy(pod(reservation));
    }

    private @Nullable Pod pod(Reservation reservation) {
        return pods.getOrDefault(reservation.cluster(), Map.of()).get(reservation.member());
    }

    private boolean hasFailed(Reservation reservation, Pod replacement, Instant now) {
        return switch (replacement.state()) {
            case EXITED, EVICTED -> true;
            case PENDING ->
                !now.isBefore(
                        pendingSince.computeIfAbsent(reservation, first -> now).plus(MAX_PENDING));
            case RUNNING, STARTING, DELETED, UNKNOWN -> replacement.oomKilledAt() != null;
        };
    }
}
