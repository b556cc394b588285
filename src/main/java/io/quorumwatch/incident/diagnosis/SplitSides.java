package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.ObservedMember;
import java.util.List;
import java.util.stream.Stream;

/** Lets the step for a split name a side only on evidence. It applies to runbooks that have a step for a split without any. */
record SplitSides(CaseFile file) {

    private static final String UNDECIDED = ".undecided";
    private static final String REBUILT = ".rebuilt";

    /** Returns the step, or the one that the evidence allows in its place. */
    Step review(Step step) {
        String cause = step.remedy();
        if (!file.runbook().has(cause, Behaviour.TWO_LEADERS)
                || !file.runbook().remedies().containsKey(cause + UNDECIDED)) {
            return step;
        }
        List<ObservedMember> members = file.state().members();
        if (members.stream().noneMatch(member -> member.signals().has(SignalNames.LOCKED))) {
            return hasServedWithMajority() ? step : Step.of(cause + UNDECIDED);
        }
        List<ObservedMember> primaries = members.stream()
                .filter(member -> file.leaders().contains(member.name()))
                .toList();
        if (primaries.stream()
                        .flatMap(each -> Stream.ofNullable(each.dataId()))
                        .distinct()
                        .count()
                > 1) {
            return byIdentifier(cause, primaries);
        }
        long holders = primaries.stream()
                .filter(each -> each.signals().isTrue(SignalNames.HOLDS_LOCK))
                .count();
        boolean locked = members.stream().anyMatch(each -> each.signals().isTrue(SignalNames.LOCKED));
        return primaries.size() < 2 || (holders < 2 && locked) ? step : Step.of(cause + UNDECIDED);
    }

    /** Each side has a lock of its own then, so only the agent's memory tells them apart. */
    private Step byIdentifier(String cause, List<ObservedMember> primaries) {
        List<ObservedMember> unknown = primaries.stream()
                .filter(each -> Stream.ofNullable(each.dataId()).noneMatch(file.state()::hasLedAlone))
                .toList();
        return unknown.size() == 1 && unknown.get(0).dataId() != null
                ? Step.of(cause + REBUILT, file.member(unknown.get(0).name()))
                : Step.of(cause + UNDECIDED);
    }

    /**
     * Of several members that each lead alone, the first to be scraped counts as the leader and seems to have links. Only a follower shows that
     * its side is the cluster.
     */
    private boolean hasServedWithMajority() {
        return file.state().hasServed()
                && file.committee().stream()
                        .anyMatch(member -> member.participation().everLinked()
                                && !member.history().observed().isAlone()
                                && !member.claim().leads());
    }
}
