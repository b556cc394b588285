package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.CheckFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What client checks show and scrapes do not: a leader that rejects requests, or a member that only the agent's scrapes cannot reach. */
final class ClientCheckDiagnosis implements Diagnosis {

    static final String FAILING = "client-requests-failing";
    private static final String CLOSED = "monitoring-port-closed";

    /** Errors in which the server names the cause itself, whether or not it leads. */
    private static final Map<Fault, String> NAMED_CAUSES =
            Map.of(Fault.DATA_FILES, "data-files-unusable", Fault.POOL_DISABLED, "pool-disabled");

    private static final Set<String> NOT_RUNNING =
            Set.of(Cause.MEMBER_STOPPED, Cause.MEMBER_FROZEN, Cause.MEMBER_NEVER_JOINED, Cause.MEMBER_STARVED);

    /** The errors that name the fault itself. A timeout or a connection limit also follows from other faults. */
    private static final Set<Fault> CONCLUSIVE = Set.of(Fault.READ_ONLY, Fault.NO_SPACE, Fault.REFUSED);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            if (isClosed(file, member)) {
                List<Fact> proof = List.of(runs(member));
                // A hung process also stops accepting connections, and with an external election the server outlives
                // it.
                hypotheses.add(
                        new Hypothesis(CLOSED, member.name(), proof, proof, List.of(), () -> Step.of(CLOSED, member))
                                .provenIf(file.state().topology() != Topology.EXTERNAL));
            }
            String storage = storageError(file);
            if (ProcessFacts.respondsWithServerError(member) && storage != null) {
                hypotheses.add(Hypothesis.likely(
                        storage,
                        member.name(),
                        List.of(ProcessFacts.answersUnusably(member)),
                        () -> Step.of(storage, member)));
            }
            for (ClientCheck check : member.history().observed().outageChecks()) {
                String named = check.fault() == null ? null : NAMED_CAUSES.get(check.fault());
                if (named != null) {
                    String error = describe(member, check);
                    hypotheses.add(Hypothesis.proven(
                            named,
                            member.name(),
                            List.of(Fact.observed(() -> error)),
                            () -> Step.of(named, member).with("error", error)));
                } else if (check.fault() != Fault.CERTIFICATE_EXPIRED && leadsWithoutService(file, member)) {
                    hypotheses.add(failing(file, member, check));
                }
            }
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        return member != null && NOT_RUNNING.contains(other.cause()) && isClosed(file, member)
                ? List.of(runs(member))
                : List.of();
    }

    /** An earlier check proves nothing. With an external election, the server may have outlived the process that is scraped. */
    private static boolean isClosed(CaseFile file, MemberCase member) {
        Instant since = member.failingSince();
        return since != null
                && !file.stands(Condition.SPLIT_BRAIN_RISK, member.name())
                && (member.gone()
                        ? file.plan().catalogue().topology() != Topology.EXTERNAL
                        : member.look().reachesNobody())
                && member.history().observed().checks().stream()
                        .anyMatch(check -> check.passed() && check.at().isAfter(since));
    }

    private static Fact runs(MemberCase member) {
        return Fact.observed(() -> member.name() + " passes its client check, but scraping it fails: "
                + member.look().failureText());
    }

    /** Without a leader, checks fail as a consequence. */
    private static boolean leadsWithoutService(CaseFile file, MemberCase member) {
        return file.leaders().contains(member.name()) && member.answers() && file.stands(Condition.NO_SERVING_MEMBER);
    }

    private static String describe(MemberCase member, ClientCheck check) {
        return "The " + check.kind().word() + " check through " + member.name() + " fails: \"" + check.error() + "\".";
    }

    private static Hypothesis failing(CaseFile file, MemberCase leader, ClientCheck check) {
        String error = describe(leader, check);
        String fault = CheckFailure.timedOut(check)
                ? "timeout"
                : check.fault() == null ? "" : check.fault().word();
        // A runbook has these causes only if nothing else in its system gives the same result.
        String specific = check.fault() == Fault.NO_SPACE
                ? file.runbook().causeWith(Behaviour.NO_SPACE)
                : CheckFailure.timedOut(check) ? storageError(file) : null;
        String cause = specific == null ? FAILING : specific;
        return Hypothesis.likely(
                        cause,
                        leader.name(),
                        List.of(Fact.observed(() -> error)),
                        () -> Step.of(cause, leader).with("error", error).with("fault", fault))
                .provenIf(check.fault() != null && CONCLUSIVE.contains(check.fault()));
    }

    private static @Nullable String storageError(CaseFile file) {
        return file.state().topology() == Topology.EXTERNAL ? file.runbook().causeWith(Behaviour.STORAGE_ERROR) : null;
    }
}
