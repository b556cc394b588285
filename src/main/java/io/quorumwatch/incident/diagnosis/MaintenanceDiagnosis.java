package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Work that somebody has declared. It is likely to be behind all that is part of it; where more is wrong, or it was to be over, somebody who
 * works on the cluster may know more, and nothing waits for that.
 */
final class MaintenanceDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Maintenance> begun = file.maintenance().stream()
                .filter(work -> work.hasBegun(now) && !PlannedWork.hasGoneWrong(file, work, now))
                .filter(work -> !followsFault(file, work, now))
                .toList();
        if (begun.isEmpty()) {
            return List.of();
        }
        boolean isAll = isAll(file, now);
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (Maintenance work : begun) {
            if (work.members().isEmpty()) {
                add(hypotheses, work, null, isAll, now);
            }
            for (String name : work.members()) {
                MemberCase member = file.member(name);
                if (member != null && shows(file, work, member, now)) {
                    add(hypotheses, work, name, isAll, now);
                }
            }
        }
        return hypotheses;
    }

    /** A window that was opened for a page or an absent member silences that fault, but does not explain it. */
    private static boolean followsFault(CaseFile file, Maintenance work, Instant now) {
        Instant from = work.from();
        return from != null
                && file.verdicts().firing(now).stream()
                        .filter(verdict ->
                                !verdict.recovering() && verdict.since().isBefore(from))
                        .filter(verdict -> verdict.severity().pages() || Condition.MEMBER_DOWN.isOf(verdict))
                        .anyMatch(verdict -> work.members().isEmpty()
                                || work.members().stream().anyMatch(name -> PlannedWork.isAbout(verdict, name)));
    }

    /** Whether nothing fires that is no part of such work. */
    private static boolean isAll(CaseFile file, Instant now) {
        PlannedWork planned = PlannedWork.at(file, now);
        return file.verdicts().firing(now).stream()
                .filter(verdict -> verdict.severity() != Severity.INFO)
                .noneMatch(verdict -> planned.includes(verdict) == Truth.FALSE);
    }

    /** Whether anything has become of the member since it was to be worked on. */
    private static boolean shows(CaseFile file, Maintenance work, MemberCase member, Instant now) {
        Instant from = work.from() == null ? now.minus(ProcessFacts.RECENT) : work.from();
        return !member.answers()
                || member.starts().after(from) > 0
                || member.breaks().after(from) > 0
                || file.verdicts().symptoms().stream().anyMatch(verdict -> PlannedWork.isAbout(verdict, member.name()));
    }

    private static void add(
            List<Hypothesis> hypotheses, Maintenance work, @Nullable String member, boolean isAll, Instant now) {
        String whom = member == null ? "the cluster" : member;
        String until = Fact.time(work.until());
        boolean over = work.isOver(now);
        Fact declared = Fact.observed(() -> "maintenance of " + whom + (over ? " was" : " is") + " scheduled until "
                + until + (work.reason() == null ? "" : ": " + work.reason()));
        Fact nothingElse = Fact.of(
                isAll,
                () -> "the maintenance window covers all firing conditions",
                () -> "the maintenance window does not cover all firing conditions");
        hypotheses.add(new Hypothesis(
                        Cause.PLANNED_WORK,
                        member,
                        List.of(declared),
                        List.of(nothingElse),
                        List.of(
                                Fact.of(
                                        over,
                                        () -> "the maintenance window has ended",
                                        () -> "the maintenance window is open"),
                                Fact.of(
                                        !isAll,
                                        () -> "other conditions are firing",
                                        () -> "no other condition is firing")),
                        () -> Step.of(Cause.PLANNED_WORK).with("until", until))
                .provenBy(List.of(declared, nothingElse)));
        if (over || !isAll) {
            hypotheses.add(new Hypothesis(
                    Cause.PLANNED_WORK,
                    member,
                    List.of(declared, Fact.unknown(() -> "whether the maintenance caused the firing conditions")),
                    List.of(),
                    List.of(),
                    () -> Step.of("planned-work.exceeded").with("target", whom),
                    new Hypothesis.Reach(null, null, work.until(), false)));
        }
    }
}
