package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which refusals stop promising an end once the cluster has been down for a while. Such a refusal can wait for the very restart that
 * it refuses, and only a person may know that.
 *
 * <p>The same holds once the member itself has put the service in doubt for that long, or has paged a person for it. The refusal then says what
 * the restart would cost, and still exits with 1.
 */
record LastingOutage(ClusterState state, RestartConditions conditions, Instant now) {

    /** An election or a start that ends an outage by itself rarely takes longer. */
    private static final Duration DURATION = Duration.ofSeconds(30);

    /**
     * Whether waiting may never end this refusal. That is not so for one that protects data, waits for a scrape or for another restart, or
     * names a member that is making progress.
     */
    boolean outlasts(Reason reason, List<String> blocking, String target) {
        if (!hasLasted(target)) {
            return false;
        }
        return switch (reason) {
            case NOT_CAUGHT_UP -> blocking.stream().map(state::member).noneMatch(LastingOutage::makesProgress);
            case CONDITION_TRUE ->
                conditions.active(target, verdict -> !blocking.contains(verdict.condition())).stream()
                        .noneMatch(conditions::isDataAtRisk);
            case UNSTABLE, NO_SUCCESSOR, NEEDED_TO_COMMIT, SETTING_UNKNOWN -> true;
            default -> RefusalEnd.lastsWithFault(reason);
        };
    }

    private boolean hasLasted(String target) {
        Service service = state.service(now);
        List<Verdict> doubts = conditions.puttingServiceInDoubt(target);
        return doubts.stream().anyMatch(doubt -> doubt.severity().pages())
                || (service.fails() ? isOld(service.since()) : doubts.stream().anyMatch(doubt -> isOld(doubt.since())));
    }

    private boolean isOld(@Nullable Instant since) {
        return since != null && !now.isBefore(since.plus(DURATION));
    }

    private static boolean makesProgress(@Nullable ObservedMember member) {
        MemberReading latest = member == null || !member.up() ? null : member.lastSuccess();
        MemberReading previous = member == null ? null : member.previousSuccess();
        return latest != null
                && previous != null
                && !latest.restarted()
                && Stream.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX)
                        .anyMatch(index ->
                                latest.signals().get(index) > previous.signals().get(index));
    }
}
