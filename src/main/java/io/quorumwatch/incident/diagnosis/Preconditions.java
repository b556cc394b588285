package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;

/** Checks the {@code if} and {@code unless} of a remedy against the current evidence. What cannot be observed does not hold. */
record Preconditions(CaseFile file, Instant now) {

    /** While one of these is active, it is not known which members hold the right data. */
    private static final List<Condition> HISTORY_IN_DOUBT =
            List.of(Condition.HISTORY_LOST, Condition.HISTORY_REWRITTEN);

    boolean allow(Remedy remedy, Step step) {
        if (remedy.destructive() && step.member() != null && file.member(step.member()) == null) {
            return false;
        }
        return remedy.requires().stream().allMatch(each -> holds(each, step, remedy.destructive()))
                && remedy.unless().stream().noneMatch(each -> holds(each, step, false));
    }

    private boolean holds(String precondition, Step step, boolean mustFire) {
        MemberCase member = file.member(step.member());
        if (precondition.equals(Remedy.HEALTHY_MAJORITY)) {
            return member != null && hasHealthyMajorityWithout(member);
        }
        if (precondition.startsWith("role=")) {
            return member != null && precondition.equals("role=" + member.role());
        }
        if (precondition.startsWith(Remedy.SIGNAL)) {
            MemberReading reading = member == null ? null : member.page();
            return reading != null && reading.signals().get(precondition.substring(Remedy.SIGNAL.length())) > 0;
        }
        if (precondition.startsWith("detail.")) {
            String[] test = precondition.substring("detail.".length()).split("=", 2);
            Object value = step.details().get(test[0]);
            return value != null && (test.length == 1 || test[1].equals(value.toString()));
        }
        return file.verdicts().symptoms().stream()
                .filter(verdict -> !mustFire || verdict.firing())
                .anyMatch(verdict -> precondition.equals(verdict.condition())
                        || (member != null
                                && member.name().equals(verdict.subject())
                                && precondition.equals("member." + verdict.condition())));
    }

    /** The healthy voters other than this member. */
    List<MemberCase> healthyPeers(MemberCase target) {
        return file.committee().stream()
                .filter(voter -> !voter.name().equals(target.name())
                        && file.state().membership().voters().contains(voter.name())
                        && isHealthy(voter))
                .toList();
    }

    private boolean hasHealthyMajorityWithout(MemberCase target) {
        List<MemberCase> healthy = healthyPeers(target);
        List<String> names = healthy.stream().map(MemberCase::name).toList();
        List<String> leaders = file.leaders();
        long leading =
                healthy.stream().filter(voter -> leaders.contains(voter.name())).count();
        boolean led = leading == 1
                || (leading == 0
                        && leaders.equals(List.of(target.name()))
                        && healthy.stream().noneMatch(voter -> Boolean.FALSE.equals(voter.linkedTo(target))));
        return led
                && file.picture().quorum().voters().areCertainMajority(voter -> names.contains(voter.member()))
                && HISTORY_IN_DOUBT.stream()
                        .allMatch(
                                condition -> file.verdicts().symptoms(condition).isEmpty())
                && !file.stands(Condition.QUORUM_LOST);
    }

    /** It was scraped recently, has a leader, is not lagging and has no condition of its own. */
    private boolean isHealthy(MemberCase voter) {
        MemberReading reading = voter.page();
        return reading != null
                && voter.answers()
                && !reading.answeredAt().isBefore(now.minus(file.plan().staleAfter()))
                && !voter.claim().isOutsideGroup()
                && !voter.claim().lacksLeader()
                && file.verdicts().symptoms().stream()
                        .filter(verdict ->
                                voter.name().equals(verdict.subject()) && verdict.severity() != Severity.INFO)
                        .noneMatch(this::disqualifies);
    }

    private boolean disqualifies(Verdict verdict) {
        return file.runbook().isDataAtRisk(verdict.condition())
                || Condition.MEMBER_LAGGING.isOf(verdict)
                || Condition.CATCH_UP_STUCK.isOf(verdict)
                || (verdict.state() != VerdictState.PENDING && !file.runbook().isShared(verdict.condition()));
    }
}
