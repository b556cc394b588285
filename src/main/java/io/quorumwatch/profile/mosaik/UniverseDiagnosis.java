package io.quorumwatch.profile.mosaik;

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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Several instances fail together while their nodes cannot discover peers. The fault is then not in any one instance. */
public final class UniverseDiagnosis implements Diagnosis {

    private static final String CAUSE = "universe-discovery-slow";
    private static final Set<String> CONSEQUENCES =
            Set.of(Cause.NETWORK_PARTITION, Cause.LINK_CUT, Cause.SPLIT_AT_START);
    private static final Duration LINE_AGE = Duration.ofMinutes(5);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Fact> logged =
                CommitteeFacts.loggedAfter(file, EventKind.BOOTSTRAP_FAILED, now.minus(LINE_AGE))
                        .map(CommitteeFacts::quote)
                        .stream()
                        .toList();
        return List.of(new Hypothesis(
                        CAUSE,
                        null,
                        List.of(universeWide(file)),
                        logged,
                        List.of(),
                        () -> instances(file).isEmpty()
                                ? Step.of("discovery-slow")
                                : Step.of(CAUSE).with("clusters", instances(file)))
                .provenBy(logged));
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        return CONSEQUENCES.contains(other.cause()) ? List.of(universeWide(file)) : List.of();
    }

    private static Fact universeWide(CaseFile file) {
        List<String> instances = instances(file);
        // The first instance to page cannot know about the others yet.
        if (instances.isEmpty()
                && file.stands(Condition.QUORUM_LOST)
                && file.committee().stream().allMatch(server -> bootstrapFails(file, server))) {
            return new Fact(
                    Truth.TRUE, () -> "the servers have lost each other, and none can bootstrap its routing table");
        }
        return Fact.of(
                !instances.isEmpty() && file.stands(Condition.DISCOVERY_SLOW),
                () -> "peer discovery is failing, and these instances failed together: " + Fact.list(instances),
                () -> "discovery is not failing across instances");
    }

    private static boolean bootstrapFails(CaseFile file, MemberCase server) {
        Verdict verdict = file.verdicts().of(Condition.DISCOVERY_SLOW, server.name());
        return server.answers() && verdict != null && "bootstrap-failed".equals(verdict.text("sign"));
    }

    private static List<String> instances(CaseFile file) {
        return file.verdicts().symptoms(Condition.UNIVERSE_INCIDENT).stream()
                .flatMap(verdict -> verdict.texts("clusters").stream())
                .toList();
    }
}
