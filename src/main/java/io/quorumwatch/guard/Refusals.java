package io.quorumwatch.guard;

import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.restart.Reservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Completes a refusal with what Kubernetes shows of its cause, and with what ends it. Pure.
 *
 * @param recent the cluster's held and recently expired reservations
 * @param workload that of the refused pod
 */
record Refusals(
        String cluster,
        String namespace,
        PodView pods,
        List<Reservation> recent,
        Workload workload,
        Situation situation) {

    static Decision heldBy(String budget) {
        return Decision.refuse(
                "disruption-budget",
                "The disruption budget " + budget
                        + " allows no eviction of it now. If it is the primary, switch over first. The override does not lift a budget.");
    }

    static Decision unusedApproval(Instant nextTurn, boolean eviction, String namespace) {
        String suspect = eviction
                ? "a disruption budget (kubectl get pdb -n " + namespace + ") or another webhook"
                : "another webhook";
        return Decision.refuse(
                "approval-unused",
                "It was approved but not removed, so check for " + suspect
                        + " that refuses it. Other pods may go first until " + Decision.time(nextTurn) + ".");
    }

    Decision explain(Decision refusal, Situation.Member refused, Optional<Situation.Member> broken) {
        Decision cause = situation
                .reservation()
                .filter(held -> refusal.reason().equals(GuardRules.RESERVED))
                .map(this::reserved)
                .orElse(refusal);
        List<String> sentences = new ArrayList<>(cause.messages());
        broken.flatMap(member -> pods.pod(member.name()).flatMap(pod -> repair(member, pod)))
                .ifPresent(sentences::add);
        if (workload.intent() == Workload.Intent.ORPHAN) {
            sentences.add(
                    "Its StatefulSet is gone, so nothing would replace it. Create the StatefulSet again, or use the override on each pod to take the cluster down.");
        } else if (workload.intent() == Workload.Intent.SCALE_DOWN
                && !refused.hasOwnFault()
                && cause.kind() == Decision.Kind.REFUSED) {
            sentences.add(
                    "Lowering replicas removes this pod, so either restore replicas, or first remove its member from the cluster.");
        }
        return cause.withMessage(String.join(" ", sentences));
    }

    private Decision reserved(Reservation held) {
        String member = held.member();
        if (Turns.isUnused(held, pods)) {
            return Decision.defer(
                    GuardRules.RESERVED,
                    held.describe() + " If its pod is not removed, that ends at " + Decision.time(Turns.end(held))
                            + ".");
        }
        if (held.approval() != null && held.approval().permanent()) {
            return Decision.defer(
                    GuardRules.RESERVED, member + " is being removed for good. Retry when its pod is gone.");
        }
        if (held.approval() != null && pods.pod(member).isEmpty()) {
            return Decision.defer(
                    GuardRules.RESERVED,
                    held.describe() + " It has no pod. If that lasts, see kubectl events -n " + namespace
                            + ", and check that a controller still owns it.");
        }
        return pods.pod(member)
                .filter(pod -> isReplacement(pod) && cannotRun(pod.status()) && !waitsForNode(pod))
                .map(pod -> new Decision(
                        // A pod is often pending for a moment, for example until its volume is released.
                        pod.status().state() == Pod.State.PENDING && situation.isSettling()
                                ? Decision.Kind.DEFERRED
                                : Decision.Kind.REFUSED,
                        "replacement-failed",
                        List.of("The new pod of " + member + " does not run ("
                                + pod.status().detail() + "). Retry when it serves.")))
                .orElseGet(() -> GuardRules.reservedBy(held));
    }

    /** Advises a deletion only if it can change something. */
    private Optional<String> repair(Situation.Member member, PodObject pod) {
        Pod status = pod.status();
        String target = "-n " + namespace + " " + pod.name();
        if (pod.isTerminating()) {
            return pod.hasEnded() && !pod.finalizers().isEmpty()
                    ? Optional.of(pod.name() + " has stopped, but cannot be replaced while it has the finalizers "
                            + String.join(", ", pod.finalizers()) + ".")
                    : Optional.empty();
        }
        if (waitsForNode(pod)) {
            return Optional.of(pod.name()
                    + " has left a cordoned node and fits no other. Uncordon the node when it is back, or see kubectl describe pod "
                    + target + ".");
        }
        if (member.responds()
                && !workload.hasNewRevisionFor(pod)
                && diagnosedStep().isPresent()) {
            return diagnosedStep().map(step -> pod.name() + " does not serve. " + step);
        }
        boolean retried =
                isReplacement(pod) || status.state() == Pod.State.PENDING || (cannotRun(status) && pod.hasRestarted());
        if (!retried || pod.hasEnded() || workload.hasNewRevisionFor(pod)) {
            return Optional.of(
                    pod.name() + " does not serve. Repair it, or delete it first: kubectl delete pod " + target + ".");
        }
        if (!cannotRun(status) && !member.isLasting()) {
            return Optional.empty();
        }
        if (status.state() == Pod.State.STARTING) {
            return Optional.of(pod.name() + " is still starting: see kubectl describe pod " + target + ".");
        }
        String command = status.state() == Pod.State.PENDING ? "kubectl describe pod " : "kubectl logs ";
        return Optional.of(pod.name() + (member.voter() ? "" : " is not a voter, and")
                + " needs a repair, not another restart: see " + command + target
                + " and quorumwatch explain " + cluster + ".");
    }

    private Optional<String> diagnosedStep() {
        return Optional.ofNullable(situation.advice().nextStep()).map(step -> "Next step: " + step);
    }

    private boolean waitsForNode(PodObject pod) {
        return recent.stream()
                .anyMatch(each -> each.member().equals(pod.name())
                        && situation.now().isBefore(each.until())
                        && each.approval() != null
                        && each.approval().waitsForNode(pod.status()));
    }

    /** Whether it follows an approved removal whose reservation was never fulfilled. */
    private boolean isReplacement(PodObject pod) {
        return recent.stream()
                .anyMatch(each -> each.member().equals(pod.name())
                        && each.approval() != null
                        && each.approval().isReplacedBy(pod.status())
                        && each.until().isAfter(Turns.end(each)));
    }

    private static boolean cannotRun(Pod pod) {
        return !pod.terminating() && (pod.state() == Pod.State.EXITED || pod.state() == Pod.State.PENDING);
    }
}
