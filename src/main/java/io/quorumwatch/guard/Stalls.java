package io.quorumwatch.guard;

import io.quorumwatch.client.PodObject;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows refused removals, to find those that are safe but no longer retried, and rollouts that are held without an alert. Pure. */
final class Stalls {

    private static final Duration RECHECK = Duration.ofSeconds(20);
    private static final Duration STALLED_AFTER = Duration.ofMinutes(2);

    /** Longer than a controller's backoff or an operator's resynchronization. After that, the removal is probably no longer wanted. */
    private static final Duration REPORTED_FOR = Duration.ofHours(1);

    private static final Duration FOLLOWED_FOR = Duration.ofDays(1);

    /** These refuse in a cluster without any fault, so no incident says that something needs a person. */
    private static final Set<String> WITHOUT_INCIDENT = Stream.concat(
                    Stream.of(VolumeClaims.REASON),
                    Stream.of(
                                    Reason.PROFILE_CONSTRAINT,
                                    Reason.NO_SUCCESSOR,
                                    Reason.NEEDED_TO_COMMIT,
                                    Reason.SETTING_UNKNOWN,
                                    Reason.AMBIGUOUS_ADDRESS,
                                    Reason.MEMBERSHIP_UNKNOWN)
                            .map(Reason::word))
            .collect(Collectors.toUnmodifiableSet());

    /** Since when a refusal has held a rollout, and its message once that is worth a warning. */
    private record Hold(Instant since, @Nullable String message) {}

    /** The latest refusal of one pod. */
    static final class Refused {

        final Removal removal;
        final PodObject pod;
        private final Instant at;
        private Instant checkedAt;
        private @Nullable Instant safeSince;
        private boolean stalled;
        private @Nullable Hold hold;

        private Refused(Removal removal, PodObject pod, Instant at) {
            this.removal = removal;
            this.pod = pod;
            this.at = at;
            checkedAt = at;
        }

        /** Takes the result of a dry run. */
        void checked(Decision decision, Instant now) {
            // The StatefulSet controller leaves its refusals only in events.
            if (removal.isByStatefulSet() && WITHOUT_INCIDENT.contains(decision.reason())) {
                Instant since = hold == null ? now : hold.since();
                hold = new Hold(
                        since, now.isBefore(since.plus(STALLED_AFTER)) ? null : String.join(" ", decision.messages()));
            } else {
                hold = null;
            }
            if (!decision.allowed()) {
                safeSince = null;
            } else if (safeSince == null) {
                safeSince = now;
            } else {
                stalled = !now.isBefore(safeSince.plus(STALLED_AFTER));
            }
        }

        private boolean hasExpired(Instant now) {
            return now.isAfter(stalled ? checkedAt.plus(REPORTED_FOR) : at.plus(FOLLOWED_FOR));
        }
    }

    private final Map<String, Refused> byPod = new TreeMap<>();

    void add(Removal removal, PodObject pod, Instant now) {
        Refused latest = new Refused(removal, pod, now);
        Refused earlier = byPod.put(pod.name(), latest);
        if (earlier != null && earlier.pod.uid().equals(pod.uid())) {
            latest.hold = earlier.hold;
        }
    }

    void forget(Refused refused) {
        byPod.remove(refused.pod.name(), refused);
    }

    /** Forgets the pods that were removed after all, and returns the refusals that are due for a dry run. */
    List<Refused> due(PodView pods, Instant now) {
        byPod.values()
                .removeIf(each -> each.hasExpired(now)
                        || pods.pod(each.pod.name())
                                .filter(pod -> pod.uid().equals(each.pod.uid()) && !pod.isTerminating())
                                .isEmpty());
        List<Refused> due = byPod.values().stream()
                .filter(each -> !each.stalled && !now.isBefore(each.checkedAt.plus(RECHECK)))
                .toList();
        due.forEach(each -> each.checkedAt = now);
        return due;
    }

    /** What has stalled and how to resume it, by the pod's namespace and name. */
    SortedMap<String, String> steps() {
        SortedMap<String, String> steps = new TreeMap<>();
        for (Refused each : byPod.values()) {
            String held = each.hold == null ? null : each.hold.message();
            if (each.stalled || held != null) {
                steps.put(
                        each.removal.namespace() + "/" + each.pod.name(),
                        each.stalled
                                ? step(each)
                                : "The guard holds the StatefulSet " + each.pod.statefulSet() + ". " + held);
            }
        }
        return steps;
    }

    private static String step(Refused refused) {
        Removal removal = refused.removal;
        String resume;
        if (removal.isEviction()) {
            resume = "Drain the node " + refused.pod.json().at("/spec/nodeName").asText() + " again, or uncordon it.";
        } else if (removal.isByStatefulSet()) {
            resume = "Make it retry now: `kubectl annotate statefulset -n " + removal.namespace() + " "
                    + refused.pod.statefulSet() + " --overwrite quorumwatch.io/retry=$(date +%s)`.";
        } else {
            resume = "If the removal is still wanted, repeat the command. If the caller is an operator, restart it.";
        }
        return "The guard refused a request of " + removal.user() + " at " + Decision.time(refused.at)
                + ". The removal has since become safe, but was not retried. " + resume;
    }
}
