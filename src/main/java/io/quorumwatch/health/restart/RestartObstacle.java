package io.quorumwatch.health.restart;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.util.List;

/** What must happen before a member's refused restart, in words that rarely change. */
public record RestartObstacle(String member, String text, List<Action> actions) {

    /** How every caveat starts, also in earlier releases. */
    public static final String PREFIX = "`quorumwatch safe-to-restart` refuses to restart ";

    static RestartObstacle of(
            RestartAdvice refusal,
            ObservedMember target,
            List<ObservedMember> needed,
            RestartQuorum quorum,
            ClusterState state) {
        String name = target.name();
        return switch (refusal.reason()) {
            case PROFILE_CONSTRAINT,
                    DATA_AT_RISK,
                    AMBIGUOUS_ADDRESS,
                    MEMBERSHIP_UNKNOWN,
                    NO_SUCCESSOR,
                    NEEDED_TO_COMMIT,
                    SETTING_UNKNOWN -> inspecting(name, refusal.explanation(), refusal.blocking(), Aspect.STATUS);
            case CERTIFICATE_EXPIRED ->
                new RestartObstacle(
                        name,
                        "First renew the expired certificate of " + Prose.list(refusal.blocking()) + ".",
                        List.of(Action.of(Action.Kind.REPAIR, refusal.blocking(), Aspect.CERTIFICATES)));
            case RESTART_UNDER_WAY ->
                inspecting(
                        name,
                        "First check whether " + refusal.blocking().get(0) + " is restarting, and let it finish.",
                        refusal.blocking(),
                        Aspect.PROCESS);
            case LAST_SERVING ->
                inspecting(
                        name,
                        "First bring another member back into service, or plan for an interruption.",
                        List.of(),
                        Aspect.STATUS);
            case MAY_BE_RUNNING ->
                inspecting(
                        name,
                        "First check the process of " + name + ". If it is stopped, starting it is safe.",
                        List.of(name),
                        Aspect.PROCESS);
            default -> ofClusterHealth(target, needed, quorum, state.plan().watched());
        };
    }

    private static RestartObstacle ofClusterHealth(
            ObservedMember target, List<ObservedMember> needed, RestartQuorum quorum, String cluster) {
        String name = target.name();

        List<String> stopped = needed.stream()
                .filter(ObservedMember::stopped)
                .map(ObservedMember::name)
                .toList();
        if (!stopped.isEmpty()) {
            return new RestartObstacle(
                    name, "First start " + Prose.list(stopped) + ".", List.of(Action.of(Action.Kind.START, stopped)));
        }
        List<String> failing = needed.stream().map(ObservedMember::name).toList();
        if (!failing.isEmpty()) {
            return inspecting(
                    name,
                    "First check the process, log and network of " + Prose.list(failing)
                            + ", which may not serve reliably.",
                    failing,
                    Aspect.PROCESS,
                    Aspect.LOG,
                    Aspect.NETWORK);
        }
        String text = quorum.mayVote(target) && quorum.unreliable().isEmpty() && quorum.remaining() < quorum.majority()
                ? "First plan for an interruption, because no connected majority is known to remain without " + name
                        + "."
                : "First run `quorumwatch safe-to-restart " + cluster + " " + name
                        + "`, which says what blocks the restart and when that ends.";
        return inspecting(name, text, List.of(name), Aspect.STATUS);
    }

    private static RestartObstacle inspecting(String member, String text, List<String> members, Aspect... aspects) {
        return new RestartObstacle(member, text, List.of(Action.of(Action.Kind.INSPECT, members, aspects)));
    }

    /** What a message says instead of the restart. */
    public String step() {
        return warning() + " " + text;
    }

    /** What a message adds to a step that only may restart the member. */
    public String warning() {
        return "Do not restart " + member + " yet.";
    }

    /** What follows a procedure that has the restart. */
    public String caveat() {
        return PREFIX + member + " now. " + text;
    }

    /** Returns the procedure without its caveat. */
    public static String removeFrom(String procedure) {
        int start = procedure.indexOf(" " + PREFIX);
        return start < 0 ? procedure : procedure.substring(0, start);
    }
}
