package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.restart.DcsHealth;
import java.time.Instant;
import java.util.List;

/** The watched cluster that elects this one's leader is down. The members themselves show that late, or as other faults. */
public record DcsDiagnosis(DcsHealth health) implements Diagnosis {

    /** Whether this condition or cause says that a member cannot use its store. */
    public static boolean isLossOfStore(String key, CaseFile file) {
        return file.runbook().has(key, Behaviour.DCS_LOST) || file.runbook().has(key, Behaviour.STORAGE_ERROR);
    }

    /**
     * Applies what a store and its dependents show about each other. The agent's network is no suspect if a dependent cannot reach the
     * store either, and the step for a lost store becomes the variant {@code store-serving} once that store has served for long enough.
     */
    public static void weigh(List<Hypothesis> hypotheses, List<IncidentFact> facts, CaseFile file) {
        if (IncidentFact.find(facts, IncidentFact.Kind.DEPENDENTS_CUT_OFF) != null) {
            hypotheses.removeIf(each -> each.cause().equals(Cause.WATCHER_CUT_OFF) && !each.isProven());
        }
        if (IncidentFact.find(facts, IncidentFact.Kind.STORE_SERVING) != null) {
            hypotheses.replaceAll(each -> isLossOfStore(each.cause(), file) ? withServingStore(each) : each);
        }
    }

    private static Step withServingStore(Step step) {
        return new Step(step.remedy() + ".store-serving", step.member(), step.details());
    }

    private static Hypothesis withServingStore(Hypothesis lost) {
        return new Hypothesis(
                lost.cause(),
                lost.subject(),
                lost.required(),
                lost.supporting(),
                lost.excluding(),
                () -> withServingStore(lost.next().get()),
                lost.reach(),
                lost.proof());
    }

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        String dcs = Stores.dcsOf(file.plan());
        String cause = file.runbook().causeWith(Behaviour.DCS_OUTAGE);
        if (dcs == null || cause == null || !health.isDown(dcs)) {
            return List.of();
        }
        Fact down = Fact.observed(() -> "the agent also watches its store " + dcs + ", which does not serve");
        return List.of(Hypothesis.proven(cause, null, List.of(down), () -> Step.of(cause)));
    }
}
