package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Kubernetes reports why a member stopped or cannot start. That replaces the causes that say only that it did. */
final class PodDiagnosis implements Diagnosis {

    private static final String NODE_LOST = "pod-node-lost";
    private static final Set<String> OF_RESTARTS = Set.of(Cause.MEMBER_RESTARTED, Condition.CRASH_LOOP.key());
    private static final Set<String> OF_ABSENCE = Set.of(Cause.MEMBER_STOPPED, Cause.MEMBER_NEVER_JOINED);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .flatMap(member -> diagnose(file, member, now).stream())
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        Optional<Hypothesis> sole =
                Optional.ofNullable(member).flatMap(each -> shutDown(each).or(() -> nodeLost(file, each, now)));
        if (sole.isPresent()
                && !other.cause().equals(sole.get().cause())
                && !other.cause().equals(Cause.PLANNED_WORK)) {
            return sole.get().required();
        }
        boolean replaced = member != null
                && (OF_RESTARTS.contains(other.cause())
                        || (OF_ABSENCE.contains(other.cause()) && describe(member) != null));
        return member != null && replaced
                ? diagnose(file, member, now).map(Hypothesis::required).orElse(List.of())
                : List.of();
    }

    /** Why the member does not run, according to Kubernetes; null if it runs, responds or is not a pod. */
    static @Nullable String describe(MemberCase member) {
        Pod pod = member.member().pod();
        return pod == null || member.answers()
                ? null
                : switch (pod.state()) {
                    case RUNNING, UNKNOWN -> null;
                    case STARTING -> "its pod is starting";
                    case PENDING -> "its pod cannot start (" + pod.detail() + ")";
                    case EXITED -> "its container has exited (" + pod.detail() + ")";
                    case EVICTED -> "its pod was evicted (" + pod.detail() + ")";
                    case DELETED -> "its pod was deleted";
                };
    }

    private static Optional<Hypothesis> diagnose(CaseFile file, MemberCase member, Instant now) {
        Pod pod = member.member().pod();
        if (pod == null) {
            return Optional.empty();
        }
        if (pod.shutdown() != null) {
            return shutDown(member);
        }
        Optional<Hypothesis> nodeLost = nodeLost(file, member, now);
        if (nodeLost.isPresent()) {
            return nodeLost;
        }
        String absent = describe(member);
        if (absent != null && (pod.state() == Pod.State.PENDING || pod.state() == Pod.State.EVICTED)) {
            return proven(
                    pod.state() == Pod.State.PENDING ? "pod-pending" : "pod-evicted",
                    member,
                    absent,
                    Hypothesis.Reach.ALL);
        }
        Instant killedAt = pod.oomKilledAt();
        if (killedAt == null || (absent == null && killedAt.isBefore(now.minus(ProcessFacts.RECENT)))) {
            return Optional.empty();
        }
        boolean lasts = absent != null || file.stands(Condition.CRASH_LOOP, member.name());
        Hypothesis restart = RestartDiagnosis.restarted(file, member, now);
        return !lasts && restart.isNotSo()
                ? Optional.empty()
                : proven(
                        "pod-oom-killed",
                        member,
                        "its container was OOM-killed at " + Fact.time(killedAt)
                                + (absent == null ? "" : " (" + pod.detail() + ")"),
                        lasts ? Hypothesis.Reach.ALL : restart.reach());
    }

    /** A node is also not ready when only its kubelet fails, and its pods then keep running. */
    private static Optional<Hypothesis> nodeLost(CaseFile file, MemberCase member, Instant now) {
        return Optional.ofNullable(member.member().pod())
                .map(Pod::lostNode)
                .filter(node -> member.looked()
                        && !file.state().picture(now).presence(member.name()).runs())
                .map(node -> Hypothesis.proven(
                        NODE_LOST,
                        member.name(),
                        List.of(Fact.observed(() -> "the Kubernetes node " + node.name() + " of " + member.name()
                                + (node.deleted() ? " was deleted" : " is not ready"))),
                        () -> Step.of(NODE_LOST, member)
                                .with("node_name", node.name())
                                .with("deleted", node.deleted())));
    }

    private static Optional<Hypothesis> shutDown(MemberCase member) {
        return Optional.ofNullable(member.member().pod()).map(Pod::shutdown).map(shutdown -> {
            String cause = shutdown.deleted() ? "statefulset-deleted" : "statefulset-scaled-to-zero";
            Fact fact = Fact.observed(() -> "the StatefulSet " + shutdown.statefulSet()
                    + (shutdown.deleted() ? " was deleted" : " has replicas: 0"));
            return Hypothesis.proven(
                    cause,
                    member.name(),
                    List.of(fact),
                    () -> Step.of(cause, member).with("statefulset", shutdown.statefulSet()));
        });
    }

    private static Optional<Hypothesis> proven(String cause, MemberCase member, String fact, Hypothesis.Reach reach) {
        List<Fact> facts = List.of(Fact.observed(() -> member.name() + ": " + fact));
        return Optional.of(new Hypothesis(
                cause, member.name(), facts, facts, List.of(), () -> Step.of(cause, member), reach, facts));
    }
}
