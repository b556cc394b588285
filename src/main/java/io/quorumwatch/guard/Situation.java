package io.quorumwatch.guard;

import static io.quorumwatch.restart.Contribution.Kind.ABSENT;
import static io.quorumwatch.restart.Contribution.Kind.FAULTY;
import static io.quorumwatch.restart.Contribution.Kind.SERVES;
import static io.quorumwatch.restart.Contribution.Kind.UNKNOWN;
import static io.quorumwatch.restart.Contribution.Kind.VOTES;

import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.restart.Contribution;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the guard knows about one cluster: the agent's observations, weighed against the pods. Immutable. */
final class Situation {

    /** How long a member must serve nobody, or the agent be blind, before the guard acts on it. */
    static final long LASTING_SECONDS = 60;

    /** A member and its pod. */
    record Member(
            String name,
            boolean voter,
            boolean responds,
            Contribution.Kind kind,
            long seconds,
            Phase phase,
            boolean answersReads) {

        boolean hasOwnFault() {
            return kind == ABSENT || kind == FAULTY;
        }

        boolean isLasting() {
            return seconds >= LASTING_SECONDS;
        }
    }

    private final RestartFacts advice;
    private final @Nullable Reservation reservation;
    private final Instant now;
    private final boolean blind;
    private final List<Member> members = new ArrayList<>();

    Situation(RestartFacts advice, Map<String, PodState> pods, @Nullable Reservation reservation, Instant now) {
        this.advice = advice;
        this.reservation = reservation;
        this.now = now;
        long readyButUnseen = advice.members().stream()
                .filter(seen -> seen.voter() && !seen.responds())
                .filter(seen ->
                        pods.getOrDefault(seen.member(), PodState.MISSING).ready())
                .count();
        blind = advice.members().stream().noneMatch(Contribution::responds)
                || (readyButUnseen >= Math.max(1, advice.majority())
                        && advice.members().stream()
                                .noneMatch(seen -> seen.voter() && (seen.kind() == SERVES || seen.kind() == VOTES)));
        advice.members().forEach(seen -> members.add(weigh(seen, pods.getOrDefault(seen.member(), PodState.MISSING))));
    }

    /** Stands in for advice that has been unavailable for this long. Every pod counts as a voter. */
    static RestartFacts withoutAdvice(String error, long seconds, List<String> pods, int replicas) {
        return new RestartFacts(
                false,
                "unavailable",
                true,
                "The guard has no advice: " + error + ".",
                List.of(),
                Math.max(pods.size(), replicas) / 2 + 1,
                pods.stream()
                        .map(pod -> new Contribution(pod, true, false, UNKNOWN, seconds, null, false))
                        .toList(),
                true,
                null);
    }

    /** What the agent observes comes first. Kubernetes fills in only for a member that does not respond. */
    private Member weigh(Contribution seen, PodState pod) {
        Contribution.Kind kind = seen.kind();
        long seconds = seen.seconds();
        if (!seen.responds() && (pod.phase() == Phase.NOT_RUNNING || pod.phase() == Phase.ENDED)) {
            kind = ABSENT;
        } else if ((blind && !seen.responds()) || kind == UNKNOWN) {
            boolean lasting = seconds >= LASTING_SECONDS;
            if (lasting && pod.unreadySeconds() >= LASTING_SECONDS) {
                kind = FAULTY;
            } else {
                kind = lasting && blind && pod.ready() ? SERVES : UNKNOWN;
            }
        }
        return new Member(
                seen.member(), seen.voter(), seen.responds(), kind, seconds, pod.phase(), seen.answersReads());
    }

    RestartFacts advice() {
        return advice;
    }

    Optional<Reservation> reservation() {
        return Optional.ofNullable(reservation);
    }

    Instant now() {
        return now;
    }

    /** Whether no member responds, or ready pods that it cannot reach could be the majority. The agent may be the one that is cut off. */
    boolean isBlind() {
        return blind;
    }

    /** Whether a member has only just stopped serving, as during a restart or a change of leader. */
    boolean isSettling() {
        return members.stream().anyMatch(each -> each.kind() != SERVES && !each.isLasting());
    }

    List<Member> members() {
        return members;
    }

    Optional<Member> member(String name) {
        return members.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
