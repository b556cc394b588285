package io.quorumwatch.source.scrape;

import io.quorumwatch.source.scrape.probe.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the members of a steady cluster take turns for the cluster-wide requests. The member whose turn it is sends its whole probe. If that
 * confirms the steady state, the others follow at once and check only themselves.
 *
 * <p>A probe that starts for any other reason is whole, so nothing waits for a member that is slow or gone. Used from one event loop only.
 */
final class ProbeTurns {

    /** How much later than usual the others probe, if the member whose turn it is has not confirmed the steady state by then. */
    static final Duration HEAD_START = Duration.ofMillis(250);

    /** The member that has sent a whole probe most recently comes last. */
    private final List<MemberProber> queue = new ArrayList<>();

    /** The member whose next probe has the head start. */
    private @Nullable MemberProber next;

    void add(MemberProber member) {
        queue.add(member);
    }

    void remove(MemberProber member) {
        queue.remove(member);
        next = member.equals(next) ? null : next;
    }

    /** Called with the result of each whole probe, once the member has stored it. */
    void onWholeProbe(MemberProber member, ProbeResult result) {
        queue.remove(member);
        if (isSteadyLike(member)) {
            queue.forEach(other -> other.follow(result));
        }
        queue.add(member);
    }

    /** Called when a probe has passed. Returns what the member adds to the interval before its next one. */
    Duration schedule(MemberProber member) {
        if (next == null || next.equals(member)) {
            // The first in line takes the turn when its own probe ends, unless that has happened already.
            next = queue.get(0).isProbing() ? null : member;
        }
        return !member.equals(next) && isSteadyLike(member) ? HEAD_START : Duration.ZERO;
    }

    private boolean isSteadyLike(MemberProber member) {
        String state = member.steadyState();
        return state != null && queue.stream().allMatch(other -> state.equals(other.steadyState()));
    }
}
