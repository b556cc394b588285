package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.restart.DcsHealth;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The advice for a case file's firing conditions, without an incident around them. */
public final class TestAdvice {

    private TestAdvice() {}

    public static IncidentAdvisor.Advice of(IncidentAdvisor advisor, List<Verdict> firing, DcsHealth dcs, Instant now) {
        return advisor.advise(firing, List.of(), null, List.of(), Map.of(), dcs, now);
    }

    public static IncidentAdvisor.Advice of(CaseFile file, Instant now) {
        return of(new IncidentAdvisor(file, ErrorBarrier.NONE), file.verdicts().firing(now), DcsHealth.UNKNOWN, now);
    }

    /** The situations that stand in for these causes, as in an incident from an older agent. */
    public static List<Situation> situationsOf(List<RankedCause> causes) {
        return causes.isEmpty()
                ? List.of()
                : Situation.of(new Incident(
                        "acme",
                        "acme-1",
                        IncidentState.OPENED,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        null,
                        Severity.WARNING,
                        List.of(),
                        causes));
    }

    /** The procedure without the refusal that follows it. */
    public static String withoutRefusal(String procedure) {
        int start = procedure.indexOf(" " + Procedures.REFUSAL);
        return start < 0 ? procedure : procedure.substring(0, start);
    }
}
