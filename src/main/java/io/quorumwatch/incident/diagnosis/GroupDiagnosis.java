package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.runbook.Cause;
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
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A member reports another group than its peers, or all members report another group than the configuration. */
final class GroupDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        file.committee().stream()
                .filter(member -> member.group() != null)
                .forEach(member -> hypotheses.add(otherGroup(file, member)));
        String configured = file.plan().cluster().parameters().text("group");
        if (configured != null) {
            hypotheses.add(outdatedGroup(file, configured));
        }
        return hypotheses;
    }

    private static Hypothesis otherGroup(CaseFile file, MemberCase member) {
        String own = label(member);
        List<String> others = file.committee().stream()
                .filter(other -> !other.equals(member))
                .map(GroupDiagnosis::label)
                .filter(Objects::nonNull)
                .toList();
        boolean comparable =
                own != null && others.size() >= 2 && Set.copyOf(others).size() == 1;
        Fact differs = Fact.of(
                Truth.seen(comparable, comparable && !others.get(0).equals(own)),
                () -> member.name() + " is in " + own + ", the others are in " + others.get(0),
                () -> member.name() + " is in the same group as the others",
                () -> "the group of " + member.name());
        return Hypothesis.likely(
                        Cause.WRONG_GROUP, member.name(), List.of(differs), () -> Step.of(Cause.WRONG_GROUP, member))
                .provenBy(List.of(differs));
    }

    private static Hypothesis outdatedGroup(CaseFile file, String configured) {
        List<String> reported = file.committee().stream()
                .filter(MemberCase::answers)
                .map(MemberCase::group)
                .filter(Objects::nonNull)
                .toList();
        boolean agree =
                reported.size() >= file.majority() && Set.copyOf(reported).size() == 1;
        Fact differs = Fact.of(
                Truth.seen(!reported.isEmpty(), agree && !reported.get(0).equals(configured)),
                () -> "the members are in group " + reported.get(0) + ", and the configuration says " + configured,
                () -> "the members are in the configured group",
                () -> "which group the members are in");
        return Hypothesis.likely(Cause.WRONG_GROUP, null, List.of(differs), () -> Step.of("wrong-group.configured"))
                .provenBy(List.of(differs));
    }

    private static @Nullable String label(MemberCase member) {
        if (!member.answers() || member.group() == null) {
            return null;
        }
        return (member.network() == null ? "" : "network " + member.network() + " ") + "group " + member.group();
    }
}
