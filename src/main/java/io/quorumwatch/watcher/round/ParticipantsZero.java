package io.quorumwatch.watcher.round;

import static io.quorumwatch.catalogue.Condition.PARTICIPANTS_ZERO;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** True when the last {@link Limit#EMPTY_ROUNDS} rounds had no participants, although clients have had time to register. */
record ParticipantsZero(RoundHistory rounds) implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        UnknownReason doubt = rounds.whyParticipantsUnknown(now, view);
        Supplier<Map<String, Object>> evidence = () -> rounds.evidence(now);
        if (doubt != null) {
            findings.reportUnknown(PARTICIPANTS_ZERO, null, doubt, evidence);
        } else if (now.isBefore(rounds.participantsDueAt())) {
            findings.reportFalse(PARTICIPANTS_ZERO, null, evidence);
        } else {
            boolean empty = rounds.emptyRounds() >= view.plan().limit(Limit.EMPTY_ROUNDS);
            findings.reportSeen(empty, PARTICIPANTS_ZERO, null, now, evidence);
        }
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return PARTICIPANTS_ZERO.isOf(fired) ? Attendance.GOSSIP_CYCLE : Duration.ZERO;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return Instants.earlierAfter(now, Instant.MAX, rounds.participantsDueAt());
    }
}
