package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.StuckLeader;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A leader that keeps its followers, so that they elect no other, but commits no write, or answers neither the agent nor the requests that they forward. */
final class StuckLeaderDiagnosis implements Diagnosis {

    private static final String STUCK = "leader-stuck";
    private static final String WRITES_STUCK = "writes-stuck";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        ObservedMember waiting = StuckLeader.withWaitingWrites(file.state(), now);
        MemberCase responding = waiting == null || !waiting.up() ? null : file.member(waiting.name());
        if (responding != null) {
            Fact evidence =
                    Fact.observed(() -> responding.name() + " has kept receiving writes, and its index has not moved");
            return List.of(Hypothesis.proven(
                    WRITES_STUCK, responding.name(), List.of(evidence), () -> Step.of(WRITES_STUCK, responding)));
        }
        MemberCase leader = stuckLeader(file, now);
        return leader == null
                ? List.of()
                : List.of(Hypothesis.proven(STUCK, leader.name(), evidence(leader), () -> Step.of(STUCK, leader)));
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase leader = other.cause().equals(Cause.MEMBER_STARVED) ? stuckLeader(file, now) : null;
        return leader != null && leader.name().equals(other.subject()) ? evidence(leader) : List.of();
    }

    private static @Nullable MemberCase stuckLeader(CaseFile file, Instant now) {
        ObservedMember last = file.state().lastLeader();
        MemberCase leader = last == null ? null : file.member(last.name());
        boolean stuck = leader != null
                && leader.look().isSilent()
                && file.state().failsUnderUnseenLeader(now)
                && PeerFacts.keptTo(leader);
        return stuck ? leader : null;
    }

    private static List<Fact> evidence(MemberCase leader) {
        return List.of(
                Fact.observed(() -> leader.name() + " has not responded since " + Fact.time(leader.failingSince())),
                Fact.observed(() -> "its peers still follow it, and the client checks through them fail"));
    }
}
