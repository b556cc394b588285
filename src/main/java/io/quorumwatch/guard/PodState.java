package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.internal.JsonStreams;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * Where a pod is in its life, according to Kubernetes.
 *
 * @param unreadySeconds how long it has not been ready; -1 while it is
 */
record PodState(Phase phase, long unreadySeconds) {

    static final PodState MISSING = new PodState(Phase.MISSING, 0);

    enum Phase {
        /** At least one container runs. */
        RUNNING,
        NOT_RUNNING,
        /** It has failed or succeeded, whatever a lost kubelet last reported about its containers. */
        ENDED,
        /** It is being deleted, or its deletion has just been approved. */
        TERMINATING,
        /** It is still terminating after its grace period, as on a node that does not respond. */
        OVERDUE,
        MISSING
    }

    static PodState of(PodObject pod, boolean approved, Instant now) {
        JsonNode status = pod.json().path("status");
        // The timestamp is the end of the grace period.
        Instant deadline = PodObject.time(pod.json().at("/metadata/deletionTimestamp"));
        Phase phase;
        if (pod.hasEnded()) {
            phase = Phase.ENDED;
        } else if (deadline != null && now.isAfter(deadline)) {
            phase = Phase.OVERDUE;
        } else if (deadline != null || approved) {
            phase = Phase.TERMINATING;
        } else {
            boolean runs = JsonStreams.values(status.path("containerStatuses"))
                    .anyMatch(each -> each.path("state").has("running"));
            phase = runs ? Phase.RUNNING : Phase.NOT_RUNNING;
        }
        JsonNode ready = JsonStreams.values(status.path("conditions"))
                .filter(each -> each.path("type").asText().equals("Ready"))
                .findFirst()
                .orElse(MissingNode.getInstance());
        Instant since = Objects.requireNonNullElse(PodObject.time(ready.path("lastTransitionTime")), now);
        return new PodState(
                phase,
                ready.path("status").asText().equals("True")
                        ? -1
                        : Math.max(0, Duration.between(since, now).toSeconds()));
    }

    boolean ready() {
        return unreadySeconds < 0;
    }
}
