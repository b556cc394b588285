package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Service;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Relates steps to what the profile says service needs, while the cluster is down. */
record OutageSteps(CaseFile file, Instant now) {

    /** No member serves without these, however many run. */
    private static final Set<Aspect> DEPENDENCIES = Set.of(Aspect.DCS, Aspect.STORAGE, Aspect.CERTIFICATES);

    /** Whether the step of this cause supplies what the service lacks. */
    boolean restores(Candidate cause, Instruction first) {
        return QuorumFacts.restoresService(cause.step())
                || (file.state().service(now).fails()
                        && cause.isProven()
                        && cause.isPresent()
                        && first.actions().stream().anyMatch(this::supplies));
    }

    private boolean supplies(Action action) {
        return switch (action.kind()) {
            case REPAIR -> action.aspects().stream().anyMatch(DEPENDENCIES::contains);
            case INSPECT -> action.aspects().contains(Aspect.DCS);
            case START -> action.members().stream().anyMatch(this::isAwaited);
            default -> false;
        };
    }

    private boolean isAwaited(String member) {
        if (CrashDiagnosis.loops(file, member, now)) {
            return false;
        }
        Providers providers = new Providers(file.state(), now);
        return switch (file.plan().serviceNeeds().kind()) {
            // QuorumFacts counts the voters.
            case MAJORITY -> false;
            case PRIMARY -> member.equals(file.state().picture(now).leadership().last());
            case EVERY_MEMBER, ANY_MEMBER ->
                providers.all().stream().anyMatch(each -> each.name().equals(member));
        };
    }

    /** The check that best separates the reasons for which the service can lack what it does. */
    Optional<Step> separatingCheck() {
        Service.Reason reason = file.state().service(now).reason();
        if (reason == Service.Reason.BOOTING) {
            return Optional.of(Step.of(Condition.MEMBER_BOOTING.key() + Runbook.FIRST));
        }
        return lacksLeader() ? Optional.of(Step.of(Condition.LEADER_ABSENT.key() + Runbook.FIRST)) : Optional.empty();
    }

    /** The check that comes before a step which cannot end the outage: one about the agent, a side symptom or no reason at all. */
    Optional<Step> checkBefore(Candidate cause, Instruction procedure) {
        if (file.state().service(now).fails()
                && !procedure.actions().isEmpty()
                && procedure.actions().stream()
                        .allMatch(action -> action.aspects().equals(List.of(Aspect.AGENT)))) {
            return separatingCheck().or(() -> Optional.of(Step.of(Condition.NO_SERVING_MEMBER.key() + Runbook.FIRST)));
        }

        boolean isSideSymptom = !cause.isProven()
                && cause.isPresent()
                && lacksLeader()
                && cause.basis() == Candidate.Basis.INFERENCE
                && file.committee().stream().allMatch(MemberCase::answers)
                && !new CauseGraph(file).explains(cause.id().cause(), Condition.LEADER_ABSENT.key());
        return isSideSymptom || cause.is(Condition.CLUSTER_NOT_READY.key()) ? separatingCheck() : Optional.empty();
    }

    private boolean lacksLeader() {
        return file.plan().serviceNeeds().leader()
                && file.state().service(now).fails()
                && !file.state().picture(now).leadership().exists();
    }
}
