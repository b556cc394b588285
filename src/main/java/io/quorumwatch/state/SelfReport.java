package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a member of an application's own group says about whether it works. */
public final class SelfReport {

    /** The signal of a follower that has applied none of the entries that it received some seconds ago. */
    public static final String ENTRIES_WAITING = "reply-entries-waiting";

    private static final String STARTING = "reply-starting";
    private static final String RUNNING = "reply-running";
    private static final String STOPPING = "reply-stopping";
    private static final String OLDEST_WAIT = "reply-oldest-wait-seconds";

    private SelfReport() {}

    /** {@code STARTING} or {@code STOPPING} if the member's last reply said so; otherwise null. */
    public static Serving.@Nullable Reason transition(ObservedMember member) {
        if (member.signals().isTrue(STARTING)) {
            return Serving.Reason.STARTING;
        }
        return member.signals().isTrue(STOPPING) ? Serving.Reason.STOPPING : null;
    }

    /** Whether its last reply said that it runs, and so has replayed its log. */
    public static boolean saysItRuns(ObservedMember member) {
        return member.signals().isTrue(RUNNING);
    }

    /** Whether both replies are of one process that is starting, and have the same indexes. */
    static boolean startIsIdle(MemberReading previous, MemberReading reading) {
        return reading.signals().isTrue(STARTING)
                && previous.signals().isTrue(STARTING)
                && !reading.restarted()
                && Stream.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX)
                        .allMatch(index -> Double.compare(
                                        previous.signals().get(index),
                                        reading.signals().get(index))
                                == 0);
    }

    /** Whether the member leads, and a proposal has waited for longer than its clients do. */
    public static boolean hasOverdueProposal(WatchPlan plan, ObservedMember member) {
        double seconds = member.signals().get(OLDEST_WAIT);
        return seconds > 0
                && member.signals().isTrue(Signal.LEADS)
                && seconds * 1000 > proposalTimeout(plan).toMillis();
    }

    private static Duration proposalTimeout(WatchPlan plan) {
        return plan.cluster().parameters().duration("proposal-timeout", ServingHistory.CLIENT_TIMEOUT);
    }
}
