package io.quorumwatch.restart;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.member.Reachability;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The restart of one member at one time, with the facts that its checks share.
 *
 * @param permitting the causes of the situations that permit this restart
 */
record RestartCase(
        ClusterState state,
        ObservedMember target,
        RestartQuorum quorum,
        RestartConditions conditions,
        List<Situation> situations,
        List<String> permitting,
        Repairs repairs,
        Providers providers,
        RestartPolicy policy,
        RestartCost cost,
        RestartText text,
        Instant now) {

    static RestartCase of(
            ClusterState state, List<Verdict> verdicts, List<Situation> situations, String name, Instant now) {
        ObservedMember target = state.member(name);
        if (target == null) {
            throw new IllegalArgumentException("no such member: " + name);
        }
        RestartConditions conditions = new RestartConditions(state.plan(), verdicts, now);
        RestartQuorum quorum = new RestartQuorum(state, conditions, target, now);
        List<Situation> own = situations.stream()
                .filter(each -> each.restarts().contains(name))
                .toList();
        return new RestartCase(
                state,
                target,
                quorum,
                conditions,
                situations,
                own.stream().map(Situation::cause).distinct().toList(),
                new Repairs(state, target, quorum, conditions, own, now),
                new Providers(state, now),
                RestartPolicy.of(state.plan().catalogue()),
                new RestartCost(state, target, quorum, now),
                new RestartText(state, target, quorum, now),
                now);
    }

    /** The situation for which the member was stopped, if a plain start would bring it back. */
    Optional<Situation> fence(ObservedMember member) {
        Runbook runbook = Runbook.of(state.plan().catalogue());
        return situations.stream()
                .filter(each -> !member.up()
                        && each.proven()
                        && each.subjects().contains(member.name())
                        && runbook.keepsStopped(each.cause()))
                .findFirst();
    }

    /** Whether there is evidence for that: a fault of its own, a step that restarts it, or a repair of the profile. */
    boolean needsRestart() {
        Serving.Reason fault = state.serving(target.name(), now).reason();
        return (fault != null && fault.isOwnFault() && fault != Serving.Reason.CUT_OFF)
                || MemberFitness.failedToStart(target)
                || !permitting.isEmpty()
                || repairs.needed().isPresent();
    }

    boolean mayRun() {
        return target.reachability(now) != Reachability.REFUSED
                || state.picture(now).presence(target.name()).runs();
    }

    List<String> leaders() {
        return state.leaders(now).stream().sorted().toList();
    }

    List<String> voters(Predicate<ObservedMember> filter) {
        return names(quorum.voters(), filter);
    }

    static List<String> names(List<ObservedMember> members, Predicate<ObservedMember> filter) {
        return members.stream()
                .filter(filter)
                .map(ObservedMember::name)
                .sorted()
                .toList();
    }

    /** The voters whose recovery can end a refusal. A repair needs no quorum, and so waits only for those that do not respond. */
    List<ObservedMember> awaitedVoters() {
        boolean isRepair = repairs.needed().isPresent() || !repairs.permitted().isEmpty();
        return quorum.mayVote(target)
                ? quorum.unreliable().stream()
                        .filter(voter -> fence(voter).isEmpty() && !(isRepair && voter.up()))
                        .toList()
                : List.of();
    }
}
