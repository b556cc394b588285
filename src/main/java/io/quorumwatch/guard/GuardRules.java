package io.quorumwatch.guard;

import static io.quorumwatch.restart.Contribution.Kind.ABSENT;
import static io.quorumwatch.restart.Contribution.Kind.SERVES;
import static io.quorumwatch.restart.Contribution.Kind.UNKNOWN;
import static io.quorumwatch.restart.Contribution.Kind.VOTES;
import static io.quorumwatch.restart.Contribution.Kind.WAITS;

import io.quorumwatch.guard.Decision.Kind;
import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.guard.Situation.Member;
import io.quorumwatch.restart.Contribution;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether removing a pod reduces what serves. Pure. {@code GuardPromisesTest} checks its promises on a model:
 *
 * <ul>
 *   <li><b>No outage.</b> An approval never takes the voters that work and stay below a majority.
 *   <li><b>No loss.</b> No approval overrides the protection of data, and only a rollout takes the last member that answers reads.
 *   <li><b>No trap.</b> Otherwise a pod that has ended may go at once, and those that have long served nobody one at a time, survivors last.
 *   <li><b>Unsure is not yes.</b> Only an agent that stays blind falls back to the pods' readiness.
 * </ul>
 */
final class GuardRules {

    static final String HOLDER = "kubernetes-guard";
    static final String RESERVED = "reserved";

    private static final String LAST_COPY = "It has survived the loss of quorum, so its data may be the last copy.";

    private final Situation situation;
    private final RestartFacts advice;

    GuardRules(Situation situation) {
        this.situation = situation;
        advice = situation.advice();
    }

    /** The first rule that applies decides. */
    Decision decide(Member pod, Workload workload, boolean rollout) {
        if (pod.phase() == Phase.ENDED || (!pod.responds() && pod.phase() == Phase.NOT_RUNNING)) {
            return Decision.atOnce("not-running");
        }
        if (!pod.responds() && workload.node() == Workload.NodeState.LOST) {
            return Decision.atOnce("node-lost");
        }
        boolean advised = advice.safe() && !situation.isBlind();
        if (advised && advice.provesDown() && !isNeeded(pod)) {
            return Decision.atOnce(advice.reason());
        }
        return checkTurn(pod)
                .or(() -> checkMajority(pod))
                .or(this::checkData)
                .or(() -> checkSurvivor(pod, rollout))
                .or(() -> checkLastReader(pod, rollout))
                .or(() -> checkScaleDown(pod, workload))
                .orElseGet(() -> advised
                        ? new Decision(
                                pod.kind() == SERVES ? Kind.PLANNED : Kind.IN_TURN, advice.reason(), advice.warnings())
                        : despiteAdvice(pod));
    }

    /** The other pod that the operator should remove first, if there is one with a fault of its own that may go now. */
    Optional<Member> mayGoInstead(Member refused) {
        if (advice.protectsData()) {
            return Optional.empty();
        }
        return others(
                        refused,
                        other -> other.hasOwnFault()
                                && switch (other.phase()) {
                                    case ENDED -> true;
                                    case NOT_RUNNING -> !other.responds();
                                    case RUNNING ->
                                        despiteAdvice(other).allowed()
                                                && !isNeeded(other)
                                                && checkTurn(other).isEmpty();
                                    case TERMINATING, OVERDUE, MISSING -> false;
                                })
                .stream()
                .findFirst();
    }

    /** Nothing says when a person's reservation will be used. */
    static Decision reservedBy(Reservation held) {
        return refusal(held.holder().equals(HOLDER), RESERVED, held.describe());
    }

    private static Decision refusal(boolean passing, String reason, String message) {
        return passing ? Decision.defer(reason, message) : Decision.refuse(reason, message);
    }

    /** Pods go one at a time. The guard's own reservation yields after a minute, unless a pod that may serve would follow a broken one. */
    private Optional<Decision> checkTurn(Member pod) {
        Predicate<Reservation> yields = held -> held.holder().equals(HOLDER)
                && !situation.now().isBefore(held.from().plusSeconds(Situation.LASTING_SECONDS))
                && (!mayServe(pod)
                        || situation
                                .member(held.member())
                                .filter(reserved -> reserved.kind() == SERVES)
                                .isPresent());
        return situation
                .reservation()
                .filter(held -> !held.member().equals(pod.name()) && !yields.test(held))
                .map(GuardRules::reservedBy)
                .or(() -> others(pod, other -> other.phase() == Phase.TERMINATING).stream()
                        .findFirst()
                        .map(other -> Decision.defer(
                                "terminating", other.name() + " is terminating. Retry when it has stopped.")));
    }

    private Optional<Decision> checkMajority(Member pod) {
        if (!isNeeded(pod)) {
            return Optional.empty();
        }
        List<String> unreliable = others(pod, other -> other.voter() && !stays(other)).stream()
                .map(Member::name)
                .toList();
        String step = unreliable.isEmpty()
                ? "The agent knows no other voter to restore, so first add one."
                : "First restore or remove the voters that do not work (" + String.join(", ", unreliable)
                        + "), as quorumwatch explain describes.";
        return Optional.of(refusal(
                situation.isSettling(),
                "majority-at-risk",
                "Voters that are known to work and stay without it: " + staying(pod) + ". A majority is "
                        + advice.majority() + ", so an override can stop the cluster or lose writes. " + step));
    }

    private Optional<Decision> checkData() {
        return advice.protectsData()
                ? Optional.of(Decision.refuse(advice.reason(), advice.explanation()))
                : Optional.empty();
    }

    /** A StatefulSet may create a missing pod only after a rollout has replaced this one. */
    private Optional<Decision> checkSurvivor(Member pod, boolean rollout) {
        if (pod.kind() != WAITS) {
            return Optional.empty();
        }
        return others(
                        pod,
                        other -> other.voter() && other.hasOwnFault() && !(rollout && other.phase() == Phase.MISSING))
                .stream()
                .findFirst()
                .map(faulty -> Decision.refuse(
                        "survivor",
                        LAST_COPY + " Restore " + faulty.name() + " first, or back the data up before you override."));
    }

    /** Only what the agent observes counts, because a frozen member's pod can stay ready. */
    private Optional<Decision> checkLastReader(Member pod, boolean rollout) {
        boolean last = pod.kind() == WAITS
                && pod.answersReads()
                && others(pod, other -> other.answersReads() && other.phase() == Phase.RUNNING)
                        .isEmpty();
        return last && !rollout
                ? Optional.of(
                        refusal(
                                situation.isSettling(),
                                "last-reader",
                                "The cluster has no leader, and no other member answers reads. Restore the cluster first, as quorumwatch explain describes. A rollout may still replace the pod."))
                : Optional.empty();
    }

    /** A member that was removed from its cluster may keep running outside it, as a Vault node does. It will never serve again. */
    private Optional<Decision> checkScaleDown(Member pod, Workload workload) {
        boolean removed = workload.intent() == Workload.Intent.SCALE_DOWN
                && pod.responds()
                && pod.hasOwnFault()
                && anyVoter(SERVES)
                && !advice.specific();
        return removed ? Optional.of(new Decision(Kind.PLANNED, "scaled-away", List.of())) : Optional.empty();
    }

    /** Whether a working majority may depend on this member's vote. */
    private boolean isNeeded(Member pod) {
        if (!pod.voter() || !works() || staying(pod) >= advice.majority()) {
            return false;
        }
        // If the cluster works although too few members are present, one that seems absent is not.
        return pod.kind() != ABSENT
                || others(pod, other -> other.voter() && other.kind() != ABSENT).size() < advice.majority();
    }

    private boolean works() {
        return anyVoter(SERVES) || anyVoter(VOTES);
    }

    private int staying(Member pod) {
        return others(pod, other -> other.voter() && stays(other)).size();
    }

    /** If all members fail our checks while they replicate, the checks may be at fault, and the votes are still worth protecting. */
    private boolean stays(Member member) {
        return member.kind() == (anyVoter(SERVES) ? SERVES : VOTES) && member.phase() == Phase.RUNNING;
    }

    /** For a pod whose vote is not needed, but which restart advice does not approve. */
    private Decision despiteAdvice(Member pod) {
        if (situation.isBlind() && !pod.responds()) {
            return fromReadiness(pod);
        }
        if (mayServe(pod) || (pod.responds() && advice.specific() && works())) {
            return refusal(advice.passing() || situation.isSettling(), advice.reason(), advice.explanation());
        }
        List<String> warnings = pod.kind() == WAITS ? List.of(LAST_COPY) : List.of();
        return pod.isLasting()
                ? new Decision(Kind.IN_TURN, "serves-nobody", warnings)
                : Decision.defer(
                        "recently-failed",
                        ("It served less than a minute ago, or has only just started. If it still does not serve, it may go at "
                                        + Decision.time(
                                                situation.now().plusSeconds(Situation.LASTING_SECONDS - pod.seconds()))
                                        + ". " + String.join(" ", warnings))
                                .strip());
    }

    private Decision fromReadiness(Member pod) {
        boolean undecided = pod.kind() == UNKNOWN
                || situation.members().stream()
                        .anyMatch(each -> each.kind() == UNKNOWN && each.phase() == Phase.RUNNING);
        if (undecided) {
            return Decision.defer(
                    "unavailable",
                    "The agent cannot see the cluster. After a minute it decides from the readiness of the pods.");
        }
        return new Decision(
                Kind.IN_TURN,
                "blind",
                List.of("The agent cannot see the cluster, so it decided from the readiness of the pods."));
    }

    private static boolean mayServe(Member pod) {
        return pod.kind() == SERVES || pod.kind() == UNKNOWN;
    }

    private boolean anyVoter(Contribution.Kind kind) {
        return situation.members().stream().anyMatch(each -> each.voter() && each.kind() == kind);
    }

    private List<Member> others(Member pod, Predicate<Member> filter) {
        return situation.members().stream()
                .filter(other -> !other.name().equals(pod.name()) && filter.test(other))
                .toList();
    }
}
