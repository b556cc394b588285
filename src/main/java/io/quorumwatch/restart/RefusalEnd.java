package io.quorumwatch.restart;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says when a refusal ends, or what ends it. */
final class RefusalEnd {

    private static final Set<Reason> OF_A_FAULT = EnumSet.of(
            Reason.CONDITION_TRUE,
            Reason.UNKNOWN,
            Reason.NOT_CAUGHT_UP,
            Reason.NOT_SERVING,
            Reason.NO_SINGLE_LEADER,
            Reason.MAJORITY_AT_RISK,
            Reason.LAST_SERVING,
            Reason.CERTIFICATE_EXPIRED);

    private RefusalEnd() {}

    /** Empty for an approval, and for a reason whose explanation has the details of its end. */
    static String of(Reason reason, WatchPlan plan) {
        return switch (reason) {
            case NOT_LOOKED_YET, STALE -> "This ends with the next timely response.";
            case NOT_CAUGHT_UP -> "This ends when every voter has caught up" + see(plan);
            case CONDITION_TRUE -> "This ends when the conditions clear" + see(plan);
            case UNKNOWN -> "This ends when the agent has the data for them" + see(plan);
            case NO_SINGLE_LEADER -> "This ends when the voters agree on one" + see(plan);
            case MAJORITY_AT_RISK ->
                "This ends when enough other voters are known to serve: restore or add one, or plan for an interruption.";
            case NOT_SERVING -> "This ends when service is confirmed again" + see(plan);
            case LAST_SERVING -> "This ends when another one serves: restore one, or plan for an interruption.";
            case CERTIFICATE_EXPIRED ->
                "This ends when the member presents a valid one. If that takes a restart, renew the certificates of all members before it.";
            case RESTART_UNDER_WAY ->
                "This ends when it has rejoined. In an outage, or if it stays stopped, it ends after "
                        + RestartsUnderWay.LIMIT.toSeconds() + " s.";
            case DATA_AT_RISK,
                    NO_SUCCESSOR,
                    NEEDED_TO_COMMIT,
                    SETTING_UNKNOWN,
                    AMBIGUOUS_ADDRESS,
                    MEMBERSHIP_UNKNOWN,
                    PROFILE_CONSTRAINT,
                    RESERVED,
                    UNSTABLE,
                    MAY_BE_RUNNING -> "";
            case NO_VOTE, ALREADY_DOWN, TOLERATED, REPAIRS_MEMBER, ALREADY_FAILING, RECOMMENDED -> "";
        };
    }

    /** For blocking conditions. Those that remember past events cannot be repaired, so the reader needs to know how long to wait. */
    static String of(List<Verdict> blocking, WatchPlan plan, Instant now) {
        if (blocking.stream().allMatch(Verdict::recovering)) {
            long seconds = blocking.stream()
                    .mapToLong(verdict -> recoveryPeriod(verdict, plan).toSeconds())
                    .max()
                    .orElse(0);
            return "Those conditions are no longer observed, so this ends within " + seconds + " s.";
        }
        Stream<String> waits = blocking.stream()
                .filter(verdict -> !verdict.recovering())
                .flatMap(verdict -> expiry(verdict, plan, now).stream())
                .distinct();
        Stream<String> repair = blocking.stream()
                .filter(verdict -> isHistoryLost(verdict, plan))
                .map(verdict -> "A restart onto the original data needs no approval.")
                .limit(1);
        return Stream.of(Stream.of(of(Reason.CONDITION_TRUE, plan)), waits, repair)
                .flatMap(sentences -> sentences)
                .collect(Collectors.joining(" "));
    }

    private static boolean isHistoryLost(Verdict verdict, WatchPlan plan) {
        return !Condition.HISTORY_REWRITTEN.isOf(verdict)
                && Runbook.of(plan.catalogue()).isLossOfData(verdict.condition());
    }

    static boolean lastsWithFault(Reason reason) {
        return OF_A_FAULT.contains(reason);
    }

    /** Whether the end of this refusal names nothing that a person can do to end it. */
    static boolean asksOnlyToWait(Reason reason) {
        return !EnumSet.of(Reason.MAJORITY_AT_RISK, Reason.LAST_SERVING, Reason.CERTIFICATE_EXPIRED)
                .contains(reason);
    }

    /** For a refusal that lasts as long as a fault, the procedure of the first situation that is a fault; otherwise null. */
    static @Nullable String nextStep(Reason reason, List<Situation> situations) {
        return situations.stream()
                .filter(each -> lastsWithFault(reason) && !each.cause().equals(Cause.PLANNED_WORK))
                .map(Situation::next)
                .findFirst()
                .orElse(null);
    }

    private static Optional<String> expiry(Verdict verdict, WatchPlan plan, Instant now) {
        return Optional.ofNullable(verdict.time(Figures.STANDS_UNTIL))
                .filter(now::isBefore)
                .map(until -> until.plus(recoveryPeriod(verdict, plan)).truncatedTo(ChronoUnit.SECONDS))
                .map(until -> "Unless it recurs, " + verdict.condition() + " clears by " + until + ".");
    }

    private static Duration recoveryPeriod(Verdict verdict, WatchPlan plan) {
        return Optional.ofNullable(plan.condition(verdict.condition()))
                .map(plan::timing)
                .map(Timing::clearAfter)
                .orElse(Duration.ZERO);
    }

    private static String see(WatchPlan plan) {
        return "; see `quorumwatch explain " + plan.watched() + "`.";
    }
}
