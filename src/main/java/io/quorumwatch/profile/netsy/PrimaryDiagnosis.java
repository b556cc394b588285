package io.quorumwatch.profile.netsy;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Why a cluster has no Primary, and why a Primary with enough healthy Replicas does not use quorum writes. */
public final class PrimaryDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase node : file.committee()) {
            hypotheses.add(staleNodeCount(file, node));
            hypotheses.add(noElection(file, node, now));
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        if (other.cause().equals(NodeDiagnosis.LOADING)) {
            return file.committee().stream()
                    .flatMap(node -> noElection(file, node, now).required().stream())
                    .filter(Fact::isTrue)
                    .toList();
        }
        if (!other.cause().equals(Cause.NETWORK_PARTITION)) {
            return List.of();
        }
        if (file.leaders().isEmpty() && file.gone() > 0) {
            return List.of(Fact.observed(() -> "there are no replication streams without a Primary"));
        }
        // A Replica forwards writes to the Primary's peer port, so its missing stream is no fault of the network.
        MemberCase apart = file.member(file.shape().cutOff());
        boolean forwards = apart != null
                && !file.leaders().contains(apart.name())
                && apart.history().observed().checks().stream()
                        .anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE && check.passed());
        return apart != null && forwards
                ? List.of(Fact.observed(() -> "writes through " + apart.name() + " reach the Primary"))
                : List.of();
    }

    /** The Primary learns the number of nodes only at its election. */
    private static Hypothesis staleNodeCount(CaseFile file, MemberCase node) {
        Signals signals = NodeDiagnosis.lastSignals(node);
        double healthy = signals.get("healthy-replicas");
        double required = signals.get("required-receipts");
        boolean syncPath = node.signal(Signal.LEADS) == 1
                && signals.isFalse(Signal.QUORUM_WRITES)
                && file.verdicts().symptoms(Condition.QUORUM_WRITES_LOST).stream()
                        .anyMatch(Verdict::firing);
        return hypothesis(
                "primary-node-count-stale",
                node,
                Fact.of(
                        syncPath && healthy >= required,
                        () -> node.name() + " uses the sync path although it has enough healthy Replicas ("
                                + (long) healthy + ", required " + (long) required + ")",
                        () -> node.name() + " is not ignoring healthy Replicas"));
    }

    /** The Elector only elects when it has no Primary on record, and does not notice one that stepped down but still sends heartbeats. */
    private static Hypothesis noElection(CaseFile file, MemberCase node, Instant now) {
        List<MemberCase> waiting = waitingForPrimary(file, now);
        boolean allReplicas =
                file.committee().stream().allMatch(each -> isHealthyReplica(each) || waiting.contains(each));
        boolean electing = node.signal(Signal.HEARS_LEADER) == 0;
        boolean overdue =
                !waiting.isEmpty() || file.verdicts().firing(now).stream().anyMatch(Condition.LEADER_ABSENT::isOf);
        return hypothesis(
                "primary-not-replaced",
                node,
                Fact.of(
                        node.signal(Signal.ELECTOR) == 1
                                && isHealthyReplica(node)
                                && allReplicas
                                && overdue
                                && !electing,
                        () -> "all nodes are Replicas, and the Elector " + node.name() + " runs no election",
                        () -> node.name() + " is not withholding an election"));
    }

    private static boolean isHealthyReplica(MemberCase node) {
        return node.signal(Signal.IN_GROUP) == 1
                && node.signal(Signal.DEGRADED) == 0
                && node.signal(Signal.CHANGES_LEAD) == 0
                && node.signal(Signal.LEADS) == 0;
    }

    /** A node cannot finish loading while the Elector refers it to a Primary that has resigned. Only a Primary stores chunks. */
    private static List<MemberCase> waitingForPrimary(CaseFile file, Instant now) {
        boolean resigned = file.committee().stream()
                .anyMatch(node -> isHealthyReplica(node)
                        && NodeDiagnosis.lastSignals(node).get("storage-writes") > 0);
        return resigned && file.state().service(now).fails()
                ? file.committee().stream()
                        .filter(node -> NodeDiagnosis.stuckLoading(node, now).isTrue())
                        .toList()
                : List.of();
    }

    private static Hypothesis hypothesis(String cause, MemberCase node, Fact proof) {
        return Hypothesis.likely(cause, node.name(), List.of(proof), () -> Step.of(cause, node))
                .provenBy(List.of(proof));
    }
}
