package io.quorumwatch.restart;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.DroppedVoters;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.OutdatedNodes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a restart or a start that could lose data, and applies the refusals that a profile declares.
 *
 * <p>A second leader that was stopped to end a split brain is refused until it follows the leader or is no longer watched. If the agent cannot tell
 * which side is the cluster, that holds for whichever leader stops. The steps to rejoin it need no approval, and Kubernetes may still delete its
 * pod. mosaik and zipnet have no such refusal, because a restart is their repair.
 */
final class DataChecks {

    private final RestartCase restart;
    private final AdviceComposer composer;
    private final ClusterState state;
    private final ObservedMember target;
    private final RestartPolicy policy;
    private final List<String> permitting;
    private final RestartCost cost;
    private final RestartText text;
    private final Instant now;

    DataChecks(RestartCase restart, AdviceComposer composer) {
        this.restart = restart;
        this.composer = composer;
        state = restart.state();
        target = restart.target();
        policy = restart.policy();
        permitting = restart.permitting();
        cost = restart.cost();
        text = restart.text();
        now = restart.now();
    }

    Optional<RestartAdvice> check() {
        return checkRefusals(policy.refusals().stream().filter(RestartPolicy.Refusal::protectsData))
                .or(this::checkDropped)
                .or(this::checkFence)
                .or(this::checkOutdated)
                .or(this::checkSharedId);
    }

    /** The incident remembers a change of the member list from before the agent's start. */
    private Optional<RestartAdvice> checkDropped() {
        boolean dropped = state.droppedVoters().contains(target.name())
                || restart.fence(target)
                        .filter(fence -> fence.cause().equals(DroppedVoters.CAUSE))
                        .isPresent();
        return dropped
                ? Optional.of(composer.advice(Reason.DATA_AT_RISK, List.of(target.name()), text.dropped()))
                : Optional.empty();
    }

    private Optional<RestartAdvice> checkFence() {
        return restart.fence(target)
                .map(fence -> composer.advice(Reason.DATA_AT_RISK, List.of(target.name()), text.fenced(fence)));
    }

    private Optional<RestartAdvice> checkOutdated() {
        OutdatedNodes outdated = new OutdatedNodes(state, now);
        return outdated.contains(target.name())
                ? Optional.of(composer.advice(Reason.DATA_AT_RISK, List.of(target.name()), text.outdated(outdated)))
                : Optional.empty();
    }

    private Optional<RestartAdvice> checkSharedId() {
        return state.leadsUnderSharedId(target.name())
                ? Optional.of(composer.advice(Reason.AMBIGUOUS_ADDRESS, List.of(target.name()), text.sharedId()))
                : Optional.empty();
    }

    Optional<RestartAdvice> checkLastCopy() {
        return state.service(now).fails() && cost.holdsLastCopy()
                ? Optional.of(composer.advice(
                        Reason.DATA_AT_RISK,
                        List.of(target.name()),
                        cost.lastCopy() + " This ends when another member responds."))
                : Optional.empty();
    }

    /**
     * The first member that reaches its DCS again finds no peer there to compare itself with, so it takes the leader lock however far
     * behind it is.
     */
    Optional<RestartAdvice> checkFirstAtDcs() {
        Runbook runbook = Runbook.of(state.plan().catalogue());
        List<String> cutOff = restart.situations().stream()
                .filter(each -> runbook.has(each.cause(), Behaviour.DCS_LOST))
                .flatMap(each -> each.restarts().stream())
                .toList();
        if (!cutOff.contains(target.name()) || !restart.leaders().isEmpty()) {
            return Optional.empty();
        }
        List<String> ahead = RestartCase.names(
                state.members(), peer -> !peer.equals(target) && cutOff.contains(peer.name()) && !hasAllOf(peer));
        return ahead.isEmpty()
                ? Optional.empty()
                : Optional.of(composer.advice(
                        Reason.DATA_AT_RISK,
                        List.of(target.name()),
                        "The first member to reach the DCS again can take over, and " + target.name()
                                + " may lack writes of " + Prose.list(ahead)
                                + ". Restart the member with the latest data first."));
    }

    /** False if a position is unknown. */
    private boolean hasAllOf(ObservedMember peer) {
        return target.current(Signal.TERM) > peer.current(Signal.TERM)
                || (!(target.current(Signal.TERM) < peer.current(Signal.TERM))
                        && target.current(Signal.COMMIT_INDEX) >= peer.current(Signal.COMMIT_INDEX));
    }

    Optional<RestartAdvice> checkRefusals(Stream<RestartPolicy.Refusal> refusals) {
        return new ProfileRefusals(state, target, permitting, now)
                .first(refusals)
                .map(match -> composer.advice(
                        match.refusal().protectsData() ? Reason.DATA_AT_RISK : Reason.PROFILE_CONSTRAINT,
                        match.members(),
                        match.message()));
    }
}
