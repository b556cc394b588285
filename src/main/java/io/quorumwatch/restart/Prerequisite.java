package io.quorumwatch.restart;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.state.ObservedMember;
import java.util.List;

/** What must happen before a refused restart. Its text has no figures, so that it rarely changes. */
public record Prerequisite(String member, String text, Action action) {

    /**
     * Derives it from the refusal and the voters whose recovery can end that.
     *
     * @param wayOut if not empty, it follows a text that would only say to wait
     */
    static Prerequisite of(
            RestartAdvice refusal, String member, List<ObservedMember> awaited, String wayOut, String cluster) {
        List<String> blocking = refusal.blocking();
        return switch (refusal.reason()) {
            case PROFILE_CONSTRAINT,
                    DATA_AT_RISK,
                    AMBIGUOUS_ADDRESS,
                    MEMBERSHIP_UNKNOWN,
                    NO_SUCCESSOR,
                    NEEDED_TO_COMMIT,
                    SETTING_UNKNOWN,
                    LAST_SERVING,
                    MAY_BE_RUNNING ->
                new Prerequisite(
                        member, refusal.explanation(), Action.of(Action.Kind.INSPECT, blocking, Action.Aspect.STATUS));
            case RESTART_UNDER_WAY ->
                new Prerequisite(
                        member,
                        "First check whether " + blocking.get(0) + " is restarting, and let it finish.",
                        Action.of(Action.Kind.INSPECT, blocking, Action.Aspect.PROCESS));
            case CERTIFICATE_EXPIRED ->
                new Prerequisite(
                        member,
                        "First renew the expired certificate of " + Prose.list(blocking) + ".",
                        Action.of(Action.Kind.REPAIR, blocking, Action.Aspect.CERTIFICATES));
            default -> ofClusterHealth(refusal, member, awaited, wayOut, cluster);
        };
    }

    static Prerequisite ofReservation(String member, String reserved) {
        return new Prerequisite(
                member,
                "First let the reserved restart of " + reserved + " finish, or release its reservation.",
                Action.of(Action.Kind.INSPECT, List.of(reserved), Action.Aspect.PROCESS));
    }

    private static Prerequisite ofClusterHealth(
            RestartAdvice refusal, String member, List<ObservedMember> awaited, String wayOut, String cluster) {
        List<String> stopped = awaited.stream()
                .filter(ObservedMember::stopped)
                .map(ObservedMember::name)
                .toList();
        if (!stopped.isEmpty()) {
            return new Prerequisite(
                    member, "First start " + Prose.list(stopped) + ".", Action.of(Action.Kind.START, stopped));
        }
        List<String> silent = awaited.stream()
                .filter(voter -> voter.connectivity().isSilent())
                .map(ObservedMember::name)
                .toList();
        List<String> failing = awaited.stream().map(ObservedMember::name).toList();
        if (!failing.isEmpty()) {
            return new Prerequisite(
                    member,
                    "First check the process, log and network of " + Prose.list(failing) + "."
                            + (silent.isEmpty() ? "" : " Restore or replace " + Prose.list(silent) + "."),
                    Action.of(
                            Action.Kind.INSPECT,
                            failing,
                            Action.Aspect.PROCESS,
                            Action.Aspect.LOG,
                            Action.Aspect.NETWORK));
        }
        String blocking = Prose.list(refusal.blocking());
        String text = switch (refusal.reason()) {
            case MAJORITY_AT_RISK ->
                "First plan for an interruption, because no connected majority is known to remain without " + member
                        + ".";
            case CONDITION_TRUE -> "First " + blocking + " must clear.";
            case UNKNOWN -> "First the agent needs the data for " + blocking + ": see `quorumwatch check --live`.";
            case NOT_LOOKED_YET, STALE -> "First " + blocking + " must respond to the agent in time.";
            case NOT_CAUGHT_UP -> "First " + blocking + " must catch up.";
            case UNSTABLE -> "First " + blocking + " must stop dropping out.";
            default -> "First " + cluster + " must serve again.";
        };
        boolean waitsInVain = !wayOut.isEmpty() && RefusalEnd.asksOnlyToWait(refusal.reason());
        return new Prerequisite(
                member,
                waitsInVain ? text + " " + wayOut : text,
                Action.of(Action.Kind.INSPECT, List.of(member), Action.Aspect.STATUS));
    }
}
