package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What a member of an application's own group says about whether it works. */
public final class SelfReport {

    /** The signal of a follower that has applied none of the entries that it received some seconds ago. */
    public static final String ENTRIES_WAITING = "reply-entries-waiting";

    private SelfReport() {}

    /** {@code STARTING} or {@code STOPPING} if the member's last reply said so; otherwise null. */
    public static Serving.@Nullable Reason transition(ObservedMember member) {
        if (member.signals().isTrue("reply-starting")) {
            return Serving.Reason.STARTING;
        }
        return member.signals().isTrue("reply-stopping") ? Serving.Reason.STOPPING : null;
    }

    /** Whether the member leads, and a proposal has waited for longer than its clients do. */
    public static boolean hasOverdueProposal(WatchPlan plan, ObservedMember member) {
        double seconds = member.signals().get("reply-oldest-wait-seconds");
        return seconds > 0
                && member.signals().isTrue(Signal.LEADS)
                && seconds * 1000 > proposalTimeout(plan).toMillis();
    }

    private static Duration proposalTimeout(WatchPlan plan) {
        return plan.cluster().parameters().duration("proposal-timeout", ServingHistory.CLIENT_TIMEOUT);
    }
}
