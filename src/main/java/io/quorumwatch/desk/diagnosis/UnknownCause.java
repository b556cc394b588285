package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.Bonds;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The honest answer where no cause of the runbook fits. */
final class UnknownCause {

    /** What members write when they lose one another, refuse one another, or come to harm. */
    private static final String WHAT_WENT_WRONG = "panic|error|warn|lost|rejected|timed out";

    private UnknownCause() {}

    /** What is found is still said, and where a round hangs is where to look. */
    public static RankedCause of(CaseFile file, List<Verdict> firing) {
        List<String> found = new ArrayList<>();
        String next = next(file, firing);
        List<String> late = List.of();
        for (Verdict verdict : firing) {
            found.add(verdict.condition()
                    + (verdict.subject() == null ? "" : " of " + verdict.subject())
                    + " since " + Fact.time(verdict.since()));
            if (verdict.evidence().get("says") instanceof String complaint) {
                found.add(verdict.subject() + " says: " + complaint);
            } else if (Symptoms.isPlain(verdict) && !verdict.evidence().isEmpty()) {
                found.add(Fact.inWords(verdict.evidence()));
            }
            MemberCase member = verdict.subject() == null ? null : file.member(verdict.subject());
            if (member != null && member.look().isUnusable()) {
                found.add(ProcessFacts.answersUnusably(member).text());
                next = member.look().failure() == ScrapeFailure.TLS
                        ? Steps.showCertificate(member.member())
                        : Steps.inspect(member.member(), file.plan().cluster().profile());
            } else if (member != null && Bonds.backTo(member)) {
                found.add("its port does not answer, and all peers have bonds to " + member.name());
                next = Steps.findAddress(member.member());
            } else if (member != null && member.look().failure() != null) {
                found.add(member.name() + " gives no page: " + member.look().failureText());
            }
            if (Symptoms.ROUNDS.contains(Condition.ofKey(verdict.condition()))
                    && verdict.evidence().get("waiting_for") instanceof String step) {
                late = verdict.texts("late_members");
                found.add("the last round waits for: " + step + (late.isEmpty() ? "" : " of " + Fact.list(late)));
            }
        }
        MemberCase first = late.isEmpty() ? null : file.member(late.get(0));
        if (first != null) {
            next = Steps.readLog(first.member(), "submitted partial|partial|error|panicked");
        }
        return new RankedCause(
                RankedCause.UNKNOWN,
                Likelihood.POSSIBLE,
                late,
                found,
                List.of(),
                firing.stream().allMatch(Symptoms::isPlain)
                        ? List.of()
                        : List.of("no cause of the runbook fits what is seen"),
                next);
    }

    /**
     * The documents know a crash loop as the aggregator's; whoever else starts again and again says in its log why. Of etcd they know
     * nothing, and a database that fills up needs no search for its cause but room.
     */
    static String next(CaseFile file, List<Verdict> firing) {
        Verdict loudest = firstToSee(file, firing);
        Condition condition = loudest == null ? null : Condition.ofKey(loudest.condition());
        MemberCase member = loudest == null ? null : whereToLook(file, loudest);
        boolean documented = condition == Condition.CRASH_LOOP
                && member != null
                && member.role().equals("aggregator");
        // What is not stored yet would be lost with the process that holds it.
        Condition told = condition == Condition.MEMBER_DEGRADED && UnstoredData.isHeld(file)
                ? Condition.OBJECT_STORAGE_BEHIND
                : condition;
        String remedy = told == null || member == null || documented ? null : Remedies.of(told, member.member());
        if (remedy != null) {
            return remedy;
        }
        String section =
                condition == null ? "section of the loudest condition" : "section '" + condition.runbook() + "'";
        return (member == null || documented ? "" : Steps.readLog(member.member(), WHAT_WENT_WRONG) + "; then ")
                + "read the runbook's " + section + ", and the blind spots of this cluster";
    }

    /** The loudest; where nobody leads because a member is stuck on its way, that. */
    private static @Nullable Verdict firstToSee(CaseFile file, List<Verdict> firing) {
        Verdict loudest = Runbook.loudest(firing);
        return loudest == null || !Symptoms.LEADERSHIP.contains(Condition.ofKey(loudest.condition()))
                ? loudest
                : file.verdicts().symptoms(Condition.LEAD_CHANGE_STUCK).stream()
                        .findFirst()
                        .orElse(loudest);
    }

    /** The member that it is about, or the one whose work is missed: who opens the rounds, who leads. */
    private static @Nullable MemberCase whereToLook(CaseFile file, Verdict verdict) {
        List<String> leaders = file.leaders();
        return Stream.of(
                        verdict.subject(),
                        verdict.evidence().get(Figures.LEADER),
                        verdict.evidence().get(Figures.OPENED_BY),
                        leaders.size() == 1 ? leaders.get(0) : null)
                .filter(Objects::nonNull)
                .map(name -> file.member(name.toString()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
