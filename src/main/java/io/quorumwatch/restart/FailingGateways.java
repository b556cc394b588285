package io.quorumwatch.restart;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.GatewayFailure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A voter whose gateway works does not rely on peers whose gateway fails, because its restart may load the same fault. A voter whose own
 * gateway fails takes nothing from the gateway's clients, so such voters do not block each other's repair.
 */
record FailingGateways(RestartCase restart, AdviceComposer composer) {

    Optional<RestartAdvice> check() {
        ObservedMember target = restart.target();
        RestartQuorum quorum = restart.quorum();
        List<ObservedMember> failing =
                quorum.serving().stream().filter(FailingGateways::fails).toList();
        if (failing.isEmpty()
                || fails(target)
                || !quorum.mayVote(target)
                || !restart.state().serving(target.name(), restart.now()).serves()
                || quorum.serving().size() - failing.size() >= quorum.majority()) {
            return Optional.empty();
        }
        List<String> names = RestartCase.names(failing, member -> true);
        String error = Objects.requireNonNull(GatewayFailure.of(failing.get(0))).error();
        return Optional.of(composer.advice(
                Reason.NOT_SERVING,
                names,
                "The HTTP gateway fails on " + Prose.list(names) + " (\"" + error
                        + "\"), so too few voters would serve its clients without " + target.name() + ".",
                "This ends when that gateway works again. A member whose gateway fails may restart first."
                        + " If no client uses the gateway, set the parameter grpc-port, or go on without approval."));
    }

    private static boolean fails(ObservedMember member) {
        return GatewayFailure.of(member) != null;
    }
}
