package io.quorumwatch.maintenance;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.picture.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the pods whose removal the guard approved, to decide whether their absence is still as planned. Pure. */
final class PodReplacements {

    /** Each step of a replacement often waits for a moment, for example until a volume is released or a node has started. */
    static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** The approved pod, the time without a pod, or a new pod. */
    private record Step(Reservation reservation, @Nullable String podUid) {}

    private final Set<Reservation> failed = new HashSet<>();
    private final Map<Step, Instant> waitingSince = new HashMap<>();
    private final Function<String, @Nullable ClusterState> states;
    private Map<String, Map<String, Pod>> pods = Map.of();

    /** The function returns the state of a cluster, or null if this agent does not watch it. */
    PodReplacements(Function<String, @Nullable ClusterState> states) {
        this.states = states;
    }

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
        waitingSince.keySet().removeIf(step -> old.test(step.reservation()));
        Reservation.PodApproval approval = reservation.approval();
        if (approval == null) {
            return true;
        }
        Pod pod = pod(reservation);
        if (approval.isUnusedBy(pod)) {
            return false;
        }
        if (pod != null && !approval.waitsForNode(pod)) {
            boolean broken = approval.isReplacedBy(pod) && (hasCrashed(pod) || staysOutside(reservation, now));
            if (broken || isStuck(reservation, pod, now)) {
                failed.add(reservation);
            }
        }
        return !failed.contains(reservation);
    }

    boolean isUnused(Reservation reservation) {
        return reservation.approval() != null && reservation.approval().isUnusedBy(pod(reservation));
    }

    private @Nullable Pod pod(Reservation reservation) {
        return pods.getOrDefault(reservation.cluster(), Map.of()).get(reservation.member());
    }

    private static boolean hasCrashed(Pod pod) {
        return !pod.terminating()
                && (pod.state() == Pod.State.EXITED || pod.state() == Pod.State.EVICTED || pod.oomKilledAt() != null);
    }

    /** Whether the member has responded for a minute without joining its group, as a sealed Vault node does. */
    private boolean staysOutside(Reservation reservation, Instant now) {
        ClusterState state = states.apply(reservation.cluster());
        if (state == null || state.member(reservation.member()) == null) {
            return false;
        }
        Presence presence = state.picture(now).presence(reservation.member());
        Instant since = presence.since();
        return presence.kind() == Presence.Kind.OUTSIDE
                && since != null
                && since.isAfter(reservation.from())
                && !now.isBefore(since.plus(MAX_WAIT));
    }

    private boolean isStuck(Reservation reservation, Pod pod, Instant now) {
        if (makesProgress(reservation.cluster(), pod)) {
            return false;
        }
        Instant since = waitingSince.computeIfAbsent(new Step(reservation, pod.uid()), first -> now);
        return !now.isBefore(since.plus(MAX_WAIT));
    }

    /** Whether a container is shutting down, starting or running. While the API server is unavailable, that is assumed. */
    private boolean makesProgress(String cluster, Pod pod) {
        return switch (pod.state()) {
            case RUNNING, UNKNOWN -> true;
            case STARTING -> !pod.terminating();
            // The new pod of a Deployment has another name.
            case DELETED ->
                pods.getOrDefault(cluster, Map.of()).values().stream()
                        .anyMatch(other -> other.state() == Pod.State.STARTING && !other.terminating());
            case PENDING, EXITED, EVICTED -> false;
        };
    }
}
