package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of voters as it really is, and what the agent and Kubernetes would report about it. Members are named by their index. */
record ClusterModel(List<Node> nodes, Reservation reservation) {

    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** What a member's process does. */
    enum Behaviour {
        SOUND,
        /** Sound, but the agent cannot reach it. */
        HIDDEN,
        /** It votes, but fails its own checks. */
        FAILS_CHECKS,
        /** It responds, but does not vote: sealed, stalled, or of a revision that never joins. */
        BROKEN,
        /** It neither responds nor votes. */
        DEAD;

        boolean votes() {
            return this != BROKEN && this != DEAD;
        }
    }

    /** @param lasting whether it has been in this state for a minute */
    record Node(Behaviour process, Phase phase, boolean lasting, boolean nodeLost) {

        static Node running(Behaviour process) {
            return new Node(process, Phase.RUNNING, true, false);
        }

        Node in(Phase next) {
            return new Node(process, next, lasting, nodeLost);
        }

        Node lasting(boolean next) {
            return new Node(process, phase, next, nodeLost);
        }

        boolean responds() {
            return process != Behaviour.HIDDEN && process != Behaviour.DEAD;
        }

        boolean stays() {
            return phase == Phase.RUNNING || phase == Phase.NOT_RUNNING;
        }
    }

    static ClusterModel of(Behaviour... processes) {
        return new ClusterModel(List.of(processes).stream().map(Node::running).toList(), null);
    }

    ClusterModel with(int index, Node node) {
        List<Node> changed = new ArrayList<>(nodes);
        changed.set(index, node);
        return new ClusterModel(changed, reservation);
    }

    ClusterModel reserved(int index, String holder, long secondsAgo) {
        return new ClusterModel(
                nodes,
                new Reservation("kv", "" + index, holder, NOW.minusSeconds(secondsAgo), NOW.plusSeconds(600), null));
    }

    int majority() {
        return nodes.size() / 2 + 1;
    }

    long count(Predicate<Node> filter) {
        return nodes.stream().filter(filter).count();
    }

    boolean hasQuorum() {
        return count(node -> node.process().votes()) >= majority();
    }

    boolean serves(Node node) {
        return hasQuorum() && (node.process() == Behaviour.SOUND || node.process() == Behaviour.HIDDEN);
    }

    RestartFacts advice(int target) {
        return ModelAdvice.of(nodes, target);
    }

    /** A pod is ready while its member serves. */
    Situation situation(int target) {
        Map<String, PodState> pods = IntStream.range(0, nodes.size())
                .boxed()
                .collect(Collectors.toMap(
                        String::valueOf,
                        i -> new PodState(
                                nodes.get(i).phase(),
                                serves(nodes.get(i)) ? -1 : nodes.get(i).lasting() ? 60 : 59)));
        return new Situation(advice(target), pods, reservation, NOW);
    }

    static Workload workload(Workload.Intent intent, boolean nodeLost) {
        return new Workload(
                intent, nodeLost ? Workload.NodeState.LOST : Workload.NodeState.IN_SERVICE, MissingNode.getInstance());
    }

    Decision decide(int target) {
        return decide(target, Workload.Intent.REPLACE);
    }

    Decision decide(int target, Workload.Intent intent) {
        return decide(target, intent, true);
    }

    Decision evict(int target) {
        return decide(target, Workload.Intent.REPLACE, false);
    }

    private Decision decide(int target, Workload.Intent intent, boolean rollout) {
        Situation situation = situation(target);
        return new GuardRules(situation)
                .decide(
                        situation.member("" + target).orElseThrow(),
                        workload(intent, nodes.get(target).nodeLost()),
                        rollout);
    }

    /** The pod that a refusal names, or -1. */
    int named(int target) {
        Situation situation = situation(target);
        return new GuardRules(situation)
                .mayGoInstead(situation.member("" + target).orElseThrow())
                .map(other -> Integer.parseInt(other.name()))
                .orElse(-1);
    }
}
