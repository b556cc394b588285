package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.PeerFacts;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A member that is started again whenever it exits. Starting it is no remedy, so the loop replaces the stop that each exit looks like.
 * Scrapes do not show why it exits: a lost data directory and a full disk look the same.
 */
public final class CrashLoopDiagnosis implements Diagnosis {

    private static final String CAUSE = Condition.CRASH_LOOP.key();

    /** A member that has not been started for this long counts as stopped, however slow its loop was. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .flatMap(member -> loop(file, member, now).stream())
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        if (member == null) {
            return List.of();
        }
        if (other.cause().equals(Cause.MEMBER_STOPPED) && !isRemoved(file, member)) {
            return loop(file, member, now).map(Hypothesis::required).orElse(List.of());
        }
        return JoinDiagnosis.FROM_SILENCE.contains(other.cause())
                ? failedStarts(file, member).map(Hypothesis::required).orElse(List.of())
                : List.of();
    }

    private static Optional<Hypothesis> loop(CaseFile file, MemberCase member, Instant now) {
        if (!file.stands(Condition.CRASH_LOOP, member.name())) {
            return Optional.empty();
        }
        if (isRemoved(file, member)) {
            Fact removed =
                    Fact.observed(() -> member.name() + " keeps being started, but was removed from the cluster");
            return Optional.of(Hypothesis.likely(
                            CAUSE, member.name(), List.of(removed), () -> Step.of("member-stopped.removed", member))
                    .provenBy(List.of(removed)));
        }
        return failedStarts(file, member).or(() -> repeatedExits(file, member, now));
    }

    private static boolean isRemoved(CaseFile file, MemberCase member) {
        return !member.answers()
                && PeerFacts.removed(file, member) == Truth.TRUE
                && MemberEntries.of(file.state(), member.name()).isEmpty();
    }

    /** Only starts since its last successful scrape count, and only under the same id: the condition outlasts a repair. */
    private static Optional<Hypothesis> failedStarts(CaseFile file, MemberCase member) {
        MemberReading last = member.page();
        long failed = starts(file, member).stream()
                .filter(start -> last == null || start.isAfter(last.answeredAt()))
                .count();
        return MemberEntries.of(file.state(), member.name())
                .filter(Peer::started)
                .filter(entry -> failed >= 2 && (last == null || entry.id().equals(last.identity())))
                .map(entry -> proven(
                        member.name() + " is in the member list, but keeps exiting before it serves",
                        member,
                        JoinDiagnosis.step(CAUSE + ".failed-starts", member, entry)));
    }

    /** The loop lasts until its next start is overdue. Supervisors at most double their delay. */
    private static Optional<Hypothesis> repeatedExits(CaseFile file, MemberCase member, Instant now) {
        List<Instant> starts = starts(file, member);
        if (starts.size() < 2) {
            return Optional.empty();
        }
        Instant last = starts.get(starts.size() - 1);
        Duration period = Duration.between(starts.get(starts.size() - 2), last);
        Instant overdue = Instants.earlier(last.plus(period.multipliedBy(2)), last.plus(MAX_PAUSE));
        String fact = member.name() + " has started " + starts.size() + " times since " + Fact.time(starts.get(0));
        List<Fact> facts = List.of(Fact.observed(() -> fact));
        // Two starts may be an operator's own work.
        List<Fact> proof = starts.size() > 2 ? facts : List.of();
        return Optional.of(new Hypothesis(CAUSE, member.name(), facts, proof, List.of(), () -> Step.of(CAUSE, member))
                        .provenBy(proof))
                .filter(loop -> now.isBefore(overdue));
    }

    private static List<Instant> starts(CaseFile file, MemberCase member) {
        Verdict loop = file.verdicts().of(Condition.CRASH_LOOP, member.name());
        return loop == null || !file.stands(Condition.CRASH_LOOP, member.name())
                ? List.of()
                : loop.timesUntil(loop.at());
    }

    private static Hypothesis proven(String fact, MemberCase member, Step step) {
        List<Fact> proof = List.of(Fact.observed(() -> fact));
        return Hypothesis.proven(CAUSE, member.name(), proof, () -> step);
    }
}
