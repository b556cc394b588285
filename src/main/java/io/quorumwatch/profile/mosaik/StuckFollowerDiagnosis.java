package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A follower that holds up every round because it applies no entries, although nothing separates it from the leader. */
public final class StuckFollowerDiagnosis implements Diagnosis {

    private static final String STEP = Cause.MEMBER_FROZEN + ".stuck";

    /** While rounds stall, a follower misses only a few entries, and their state sync takes under a second. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        Fact healthy = CommitteeFacts.healthy(file);
        return file.committee().stream()
                .map(server -> Hypothesis.proven(
                        Cause.MEMBER_FROZEN,
                        server.name(),
                        List.of(stuck(file, server, now), healthy),
                        () -> Step.of(STEP, server)))
                .filter(Hypothesis::isProven)
                .toList();
    }

    /** A new process has no index until it has loaded the whole log, which can take long. */
    private static Fact stuck(CaseFile file, MemberCase server, Instant now) {
        Serving serving = file.state().serving(server.name(), now);
        Instant since = serving.reason() == Serving.Reason.STALLED ? serving.since() : null;
        ObservedMember leader = file.state().soleLeader(now);
        return Fact.of(
                since != null
                        && !now.isBefore(since.plus(STUCK_AFTER))
                        && leader != null
                        && server.signal(Signal.COMMIT_INDEX) < leader.current(Signal.COMMIT_INDEX)
                        && file.stands(Condition.ROUND_STALL),
                () -> server.name() + " has been behind the leader without applying an entry since " + Fact.time(since),
                () -> server.name() + " is not stuck behind the leader");
    }
}
