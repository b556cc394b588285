package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.Serving;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an incident says where it has no settled cause to name. */
final class Observation {

    private Observation() {}

    /** Reports firing conditions, with the first step for the most severe one. */
    static Candidate of(CaseFile file, List<Verdict> conditions) {
        Candidate unknown = UnknownCause.of(file, conditions);
        Verdict worst = Collections.min(conditions, new CauseGraph(file).mostSevereFirst());
        String first = worst.condition() + Runbook.FIRST;
        return new Candidate(
                unknown.id(),
                unknown.status(),
                unknown.likelihood(),
                new Evidence(unknown.evidence().supporting(), List.of(), List.of("the diagnosis has not settled yet")),
                file.runbook().remedies().containsKey(first) ? Step.about(first, worst) : unknown.step(),
                conditions,
                unknown.reach());
    }

    /** Returns the step while the fault's member, or else its cluster, does not serve; null if it does. */
    static @Nullable Step ofMissingService(CaseFile file, Candidate fault, Instant now) {
        MemberCase member = file.member(fault.id().subject());
        if (member == null) {
            return file.state().service(now).fails() ? Step.of("unknown.cluster-waiting") : null;
        }
        Serving serving = file.state().serving(member.name(), now);
        if (!member.looked() || serving.serves() || serving.reason() == Serving.Reason.LEARNER) {
            return null;
        }
        return Step.of("unknown.not-serving", member).with("reason", serving.label());
    }
}
