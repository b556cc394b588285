package io.quorumwatch.profile.mosaik;

import static io.quorumwatch.desk.evidence.Fact.time;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.ProcessFacts;
import java.time.Instant;
import java.util.List;

/** Members that respond but never join their group, because they cannot reach their relay. */
public final class RelayDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        boolean usesGossip = file.plan().timing(Condition.DISCOVERY_SLOW) != null
                || file.plan().universe() != null;
        return usesGossip ? List.of(relay(file, now)) : List.of();
    }

    private static Hypothesis relay(CaseFile file, Instant now) {
        List<String> outside = file.committee().stream()
                .filter(member -> member.outsideFor(ProcessFacts.JOINS_WITHIN, now))
                .map(MemberCase::name)
                .toList();
        Instant bootstrap = file.last(EventKind.BOOTSTRAP_FAILED);
        boolean most = outside.size() >= file.plan().terms().majority();
        // A member that had joined before its restart has the right settings, unless they were changed.
        boolean rejoins = file.committee().stream()
                .anyMatch(member -> outside.contains(member.name())
                        && member.participation().everInGroup());
        Fact empty = Fact.of(
                most || rejoins ? Truth.TRUE : outside.isEmpty() ? Truth.FALSE : Truth.UNKNOWN,
                () -> Fact.list(outside)
                        + (outside.size() == 1
                                ? " responds but has not joined its group"
                                : " respond but have not joined their group"),
                () -> "members have joined their group",
                () -> "why only " + Fact.list(outside) + " has not joined");
        boolean elsewhere =
                file.committee().stream().anyMatch(member -> outside.contains(member.name()) && member.group() != null);
        Fact inNone = Fact.of(
                !elsewhere,
                () -> "their metrics show no other group either",
                () -> "their metrics show a different group than expected");
        Fact said = Fact.of(
                Truth.seen(file.anyLogFollowed(), bootstrap != null),
                () -> "the routing table could not be bootstrapped at " + time(bootstrap),
                () -> "no log shows a failed bootstrap",
                () -> "whether bootstrapping failed (no log is read)");
        return new Hypothesis(
                "relay-unreachable",
                null,
                most || rejoins ? List.of(empty, inNone) : List.of(empty, inNone, said),
                List.of(said),
                List.of(),
                () -> Step.of("relay-unreachable"));
    }
}
