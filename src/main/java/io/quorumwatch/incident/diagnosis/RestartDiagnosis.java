package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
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
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Processes that began anew, once or again and again. */
final class RestartDiagnosis implements Diagnosis {

    /** Members that begin so close to one another may begin together, as long as the committee was not seen to have settled before. */
    private static final Duration ONE_BEGINNING = Duration.ofSeconds(60);

    /** A process may be asked for its page a little before it writes that it is up. */
    private static final Duration ANSWERS_BEFORE_IT_IS_UP = Duration.ofSeconds(5);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            hypotheses.add(
                    Starting.awaitsCredentials(file, member, now)
                            ? starting(file, member)
                            : restarted(file, member, now));
        }
        return hypotheses;
    }

    /** The history counts a start only once a scrape succeeds. */
    private static Hypothesis starting(CaseFile file, MemberCase member) {
        boolean alone = !file.leaders().isEmpty() && file.runbook().remedies().containsKey(Starting.EMPTIED);
        Fact fact = Fact.observed(() -> member.name() + " refused connections at "
                + time(member.connectivity().refusedAt())
                + ", and does not yet accept the credentials that it accepted before");
        return Hypothesis.likely(
                        Cause.MEMBER_RESTARTED,
                        member.name(),
                        List.of(fact),
                        () -> Step.of(alone ? Starting.EMPTIED : "member-restarted.rejecting", member))
                .provenBy(List.of(fact));
    }

    static Hypothesis restarted(CaseFile file, MemberCase member, Instant now) {
        Instant start = member.starts().last();
        boolean recent = start != null && !start.isBefore(now.minus(ProcessFacts.RECENT));
        boolean stillOut = start != null && member.inCommittee() && member.outsideFor(ProcessFacts.JOINS_WITHIN, now);
        boolean anew = start != null && (recent || stillOut) && othersRanBefore(file, member, start);
        Fact begun = Fact.of(
                anew,
                () -> member.name() + " restarted at " + time(start) + (stillOut ? " and has not joined since" : ""),
                () -> member.name() + " has not restarted in the last 5 min while others ran");
        Instant overAt = stillOut ? null : member.startOverAt();
        boolean catchingUp = member.events().recently(EventKind.CATCH_UP_STARTED, now, ProcessFacts.RECENT);
        return new Hypothesis(
                Cause.MEMBER_RESTARTED,
                member.name(),
                List.of(begun),
                List.of(Fact.of(
                        Truth.seen(member.log().followed() || catchingUp, catchingUp),
                        () -> member.name() + " logged at "
                                + time(member.events().last(EventKind.CATCH_UP_STARTED)) + " that it is catching up",
                        () -> "the log of " + member.name() + " shows no catch-up",
                        () -> "whether " + member.name() + " is catching up (its log is not read)")),
                isBetweenStarts(file, member) ? List.of() : List.of(ProcessFacts.refusing(member)),
                () -> Step.of(Cause.MEMBER_RESTARTED, member),
                new Hypothesis.Reach(member.lastSeenBeforeAStart(now.minus(ProcessFacts.RECENT)), start, overAt, false)
                        .endedIf(overAt != null && !file.stands(Condition.CRASH_LOOP, member.name())));
    }

    /** One that starts again and again is down in between, and has only stopped when it stays so. */
    private static boolean isBetweenStarts(CaseFile file, MemberCase member) {
        Verdict down = file.verdicts().of(Condition.MEMBER_DOWN, member.name());
        return file.stands(Condition.CRASH_LOOP, member.name()) && (down == null || !down.firing());
    }

    /**
     * When the whole committee begins, no member restarts; once it had settled, that beginning is over. From then on those who have begun
     * while the member's life before went on ran before it, however soon one begins after the other.
     */
    private static boolean othersRanBefore(CaseFile file, MemberCase member, Instant start) {
        boolean there = member.seenBefore(start.minus(ANSWERS_BEFORE_IT_IS_UP));
        if (file.committee().size() == 1) {
            return there;
        }
        Instant settledAt = file.beginning().settledAt();
        Instant latest = start.minus(ONE_BEGINNING);
        if (settledAt != null && settledAt.isBefore(start) && member.seenBefore(settledAt)) {
            Instant lifeBefore = member.lastSeenBeforeAStart(start.minusNanos(1));
            latest = Instants.later(latest, Instants.later(lifeBefore, settledAt));
        }
        return anotherBegan(file, member, latest, there);
    }

    /** Whoever was there when the watch began may have begun just then, unless the member itself had been there before its start. */
    private static boolean anotherBegan(CaseFile file, MemberCase member, Instant before, boolean memberWasThere) {
        for (MemberCase other : file.committee()) {
            Instant begun = other.begunAt();
            boolean ranBefore = begun == null ? memberWasThere || other.seenBefore(before) : begun.isBefore(before);
            if (other != member && other.everStarted() && ranBefore) {
                return true;
            }
        }
        return false;
    }
}
