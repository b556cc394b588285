package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Instant;

/** One fault often shows as several conditions in turn. This finds out whether the next one is about to fire. */
record ImminentConditions(CaseFile file) {

    /** Whether an outage continues or another condition is expected to fire soon, so that a resolution would be followed by a new alert. */
    boolean expected(Incident incident, Instant now) {
        return outageMayContinue(now)
                || awaitsRound(incident, now)
                || file.verdicts().pending().stream()
                        .anyMatch(verdict -> verdict.severity() != Severity.INFO
                                // The restarts that it counts may have been the repair.
                                && !Condition.CRASH_LOOP.isOf(verdict)
                                && file.plan().periods().firesBy(verdict, now.plus(Timing.SOON)));
    }

    /** The next downtime of rounds is dated from the last round, so it joins this one unless a second round has followed. */
    private boolean outageMayContinue(Instant now) {
        ServiceTimeline timeline = file.state().timeline();
        ServiceTimeline.Period downtime = timeline.latestDowntime();
        Instant round = file.state().findings().lastRoundAt();
        if (round == null) {
            return timeline.isDown();
        }
        return downtime != null
                && !round.isAfter(downtime.until())
                && now.isBefore(round.plus(file.plan().terms().roundStallLimit()));
    }

    /** A round stall has no pending period, so it is imminent if no round was finalized since the fault began. */
    private boolean awaitsRound(Incident incident, Instant now) {
        Verdict stall = file.verdicts().of(Condition.ROUND_STALL, null);
        RoundFigures rounds = stall == null ? null : RoundFigures.of(stall.evidence());

        if (rounds == null) {
            return false;
        }
        Instant last = rounds.lastAt();
        boolean finalizedSince = last != null
                && incident.conditions().stream()
                        .allMatch(condition -> condition.since().isBefore(last));
        // An agent that has taken the incident over may have seen no round at all.
        Instant stallsAt = (last == null ? incident.openedAt() : last)
                .plus(file.plan().terms().roundStallLimit());
        return !finalizedSince && now.isBefore(stallsAt) && !stallsAt.isAfter(now.plus(Timing.SOON));
    }
}
