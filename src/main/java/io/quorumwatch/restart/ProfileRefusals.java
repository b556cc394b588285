package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RestartPolicy.Refusal;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Reachability;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates the refusals that a profile declares.
 *
 * @param recommending the causes of the situations that permit the target's restart
 */
record ProfileRefusals(ClusterState state, ObservedMember target, List<String> recommending, Instant now) {

    /** A refusal that applies, and the members whose signal exceeds its threshold. */
    record Match(Refusal refusal, List<String> members, String message) {}

    Optional<Match> first(Stream<Refusal> refusals) {
        return refusals.filter(this::isInForce)
                .flatMap(refusal -> match(refusal).stream())
                .findFirst();
    }

    /** A situation that the refusal lists accepts its price. Where that is a risk to data, only an outage justifies it. */
    private boolean isInForce(Refusal refusal) {
        boolean accepted = recommending.stream().anyMatch(refusal.unless()::contains)
                && (!refusal.protectsData() || state.service(now).fails());
        return !accepted && (!refusal.onlyWithLeader() || !state.leaders(now).isEmpty());
    }

    private Optional<Match> match(Refusal refusal) {
        List<String> members = (refusal.anyMember() ? state.members() : List.of(target))
                .stream()
                        .filter(member ->
                                member.reachability(now) != Reachability.REFUSED && !hasLostRole(member, refusal))
                        .filter(member -> member.signals().get(refusal.signal())
                                > refusal.above().in(state.plan()))
                        .map(ObservedMember::name)
                        .sorted()
                        .toList();
        return members.stream()
                .findFirst()
                .filter(first -> !isWaived(refusal, members))
                .map(first -> new Match(refusal, members, state.plan().text().render(refusal.message(), first)));
    }

    /** A waiver needs a fresh report from each member that the refusal is about, and from any that may lead. */
    private boolean isWaived(Refusal refusal, List<String> members) {
        List<ObservedMember> witnesses = state.members().stream()
                .filter(member ->
                        members.contains(member.name()) || (member.signals().isTrue(Signal.LEADS) && !member.stopped()))
                .toList();
        return refusal.unless().stream()
                .filter(entry -> entry.startsWith(Remedy.SIGNAL))
                .map(entry -> entry.substring(Remedy.SIGNAL.length()))
                .anyMatch(signal -> witnesses.stream()
                        .allMatch(member -> member.up()
                                && now.isBefore(member.staleAt())
                                && member.signals().isTrue(signal)));
    }

    /** A silent member keeps its data and its faults, but not its role once its peers have lost it or one of them has that role. */
    private boolean hasLostRole(ObservedMember member, Refusal refusal) {
        if (member.up() || refusal.protectsData() || refusal.anyMember()) {
            return false;
        }
        return state.picture(now).presence(member.name()).isGone()
                || state.members().stream()
                        .anyMatch(peer -> peer.up()
                                && peer.signals().get(refusal.signal())
                                        > refusal.above().in(state.plan()));
    }
}
