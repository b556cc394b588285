package io.quorumwatch.restart;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the result of a check into {@link RestartAdvice}, with its warnings and what ends a refusal. */
final class AdviceComposer {

    private final RestartCase restart;
    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final RestartConditions conditions;
    private final Repairs repairs;
    private final Providers providers;
    private final List<Situation> situations;
    private final List<String> permitting;
    private final RestartCost cost;
    private final RestartText text;
    private final Instant now;

    AdviceComposer(RestartCase restart) {
        this.restart = restart;
        state = restart.state();
        target = restart.target();
        quorum = restart.quorum();
        conditions = restart.conditions();
        repairs = restart.repairs();
        providers = restart.providers();
        situations = restart.situations();
        permitting = restart.permitting();
        cost = restart.cost();
        text = restart.text();
        now = restart.now();
    }

    Optional<RestartAdvice> refuse(Reason reason, List<String> blocking) {
        return blocking.isEmpty() ? Optional.empty() : Optional.of(advice(reason, blocking));
    }

    RestartAdvice nonVoter() {
        return advice(Reason.NO_VOTE, List.of(target.name()));
    }

    RestartAdvice notServing() {
        String reason = Objects.requireNonNull(state.service(now).reason()).word();
        return advice(
                Reason.NOT_SERVING,
                List.of(),
                "The cluster is not known to serve (" + reason + ").",
                RefusalEnd.of(Reason.NOT_SERVING, state.plan()));
    }

    RestartAdvice advice(Reason reason, List<String> blocking) {
        return advice(reason, blocking, text.explain(reason, blocking), RefusalEnd.of(reason, state.plan()));
    }

    RestartAdvice advice(Reason reason, List<String> blocking, String explanation) {
        return advice(reason, blocking, explanation, "");
    }

    /** The end says when a refusal ends, or what ends it. */
    RestartAdvice advice(Reason reason, List<String> blocking, String explanation, String end) {
        boolean stopsProcess = reason.isSafe() && restart.mayRun();
        boolean outlasted = new LastingOutage(state, conditions, now).outlasts(reason, blocking, target.name());
        StartWarnings start = new StartWarnings(state, target, now);
        String message = Stream.of(
                        explanation,
                        outlasted && RefusalEnd.asksOnlyToWait(reason) ? "" : end,
                        outlasted ? adviceInLastingOutage() : RefusalEnd.lastsWithFault(reason) ? adviceInOutage() : "",
                        // A stopped member is also refused while nothing confirms that it is down, and is then started
                        // without approval.
                        reason.isSafe() || restart.mayRun()
                                ? ""
                                : start.unknownPosition().orElse(""))
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(" "));
        RestartWarnings warnings = new RestartWarnings(state, target, repairs, conditions, now);
        return new RestartAdvice(
                reason.isSafe(),
                reason,
                quorum.votes(),
                quorum.majority(),
                quorum.remaining(),
                tolerance(),
                restart.leaders().contains(target.name()),
                blocking,
                message.strip(),
                stopsProcess ? warnings.all() : reason.isSafe() ? start.all() : List.of(),
                stopsProcess && warnings.causesOutage(),
                RefusalEnd.nextStep(reason, situations),
                false);
    }

    /** What an approved restart stops; empty if nothing that clients still use. */
    String price() {
        return restart.mayRun() ? new RestartWarnings(state, target, repairs, conditions, now).price() : "";
    }

    /** What a step must add to a refusal that waiting may never end; empty for any other. */
    String wayOut(RestartAdvice refusal) {
        boolean outlasted =
                new LastingOutage(state, conditions, now).outlasts(refusal.reason(), refusal.blocking(), target.name());
        return outlasted ? adviceInLastingOutage() : "";
    }

    /** Such a refusal lasts as long as the outage, so a person who knows more than the agent must be able to decide. */
    private String adviceInOutage() {
        if (target.up()) {
            return state.service(now).fails() && !restart.needsRestart() ? cost.describe() : "";
        }
        return mayHang() && !state.service(now).serves() ? adviceOnHang() : "";
    }

    private String adviceInLastingOutage() {
        return mayHang() ? adviceOnHang() : cost.describeUnprovenRemedy();
    }

    private String adviceOnHang() {
        Runbook runbook = Runbook.of(state.plan().catalogue());
        return situations.stream().anyMatch(each -> runbook.has(each.cause(), Behaviour.STORAGE_ERROR))
                ? text.hangOnStorage()
                : text.unprovenHang();
    }

    private boolean mayHang() {
        return !target.up() && target.connectivity().isSilent() && permitting.isEmpty();
    }

    private long tolerance() {
        if (!providers.all().isEmpty()) {
            return providers.spare().orElse(0);
        }
        Number evaluated = conditions.failureTolerance();
        return evaluated != null
                ? evaluated.longValue()
                : Math.max(0, restart.voters(ObservedMember::up).size() - quorum.majority());
    }
}
