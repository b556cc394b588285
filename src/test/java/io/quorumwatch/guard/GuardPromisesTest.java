package io.quorumwatch.guard;

import static io.quorumwatch.guard.ClusterModel.Behaviour.BROKEN;
import static io.quorumwatch.guard.ClusterModel.Behaviour.DEAD;
import static io.quorumwatch.guard.ClusterModel.Behaviour.FAILS_CHECKS;
import static io.quorumwatch.guard.ClusterModel.Behaviour.HIDDEN;
import static io.quorumwatch.guard.ClusterModel.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.guard.ClusterModel.Node;
import io.quorumwatch.guard.PodState.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the guard's promises on every mix of member and pod states of one to five voters, and on all sequences of a rollout. */
@Tag("simulation")
class GuardPromisesTest {

    private static final List<Node> STATES = List.of(
            Node.running(SOUND),
            Node.running(SOUND).lasting(false),
            Node.running(SOUND).in(Phase.NOT_RUNNING),
            Node.running(SOUND).in(Phase.TERMINATING),
            Node.running(SOUND).in(Phase.OVERDUE),
            new Node(SOUND, Phase.RUNNING, true, true),
            Node.running(HIDDEN),
            Node.running(HIDDEN).lasting(false),
            Node.running(FAILS_CHECKS),
            Node.running(FAILS_CHECKS).in(Phase.TERMINATING),
            Node.running(BROKEN),
            Node.running(BROKEN).lasting(false),
            Node.running(DEAD),
            Node.running(DEAD).lasting(false),
            new Node(DEAD, Phase.RUNNING, false, true),
            Node.running(DEAD).in(Phase.NOT_RUNNING),
            Node.running(DEAD).in(Phase.ENDED),
            Node.running(DEAD).in(Phase.OVERDUE),
            Node.running(DEAD).in(Phase.MISSING));

    private static boolean allows(ClusterModel cluster, int target) {
        return cluster.decide(target).allowed();
    }

    /** The rules of 0.2.0: the container's status exempts a pod, and otherwise restart advice decides. */
    private static boolean releasedAllows(ClusterModel cluster, int target) {
        return cluster.nodes().get(target).phase() == Phase.NOT_RUNNING
                || cluster.advice(target).safe();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void everyMixKeepsThePromises(int size) {
        Map<String, String> broken = new TreeMap<>();
        forEachMix(size, cluster -> {
            check(cluster, GuardPromisesTest::allows, broken);
            check(
                    cluster,
                    (same, pod) -> same.decide(pod, Workload.Intent.SCALE_DOWN).allowed(),
                    broken);
            for (int target = 0; target < size; target++) {
                int named = cluster.named(target);
                if (named >= 0 && !allows(cluster, named)) {
                    broken.putIfAbsent("names a pod that may not go", named + " in " + cluster);
                }
            }
        });

        assertThat(broken).isEmpty();
    }

    @Test
    void theReleasedRulesBreakThem() {
        Map<String, String> broken = new TreeMap<>();
        forEachMix(3, cluster -> check(cluster, GuardPromisesTest::releasedAllows, broken));

        assertThat(broken).containsKeys("outage", "ended pod held", "trap");
    }

    /** Any pod may be deleted at any time, and comes back sound or broken. The agent may restart, and a minute may pass. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void noSequenceFromAHealthyClusterLosesTheQuorum(int size) {
        ClusterModel.Behaviour[] sound = new ClusterModel.Behaviour[size];
        Arrays.fill(sound, SOUND);
        Set<ClusterModel> seen = new HashSet<>(Set.of(ClusterModel.of(sound)));
        Deque<ClusterModel> open = new ArrayDeque<>(seen);
        Map<String, String> broken = new TreeMap<>();
        while (!open.isEmpty()) {
            ClusterModel cluster = open.pop();
            assertThat(cluster.count(node -> node.stays() && cluster.serves(node)))
                    .as("%s", cluster)
                    .isGreaterThanOrEqualTo(cluster.majority());
            check(cluster, GuardPromisesTest::allows, broken);
            successors(cluster).stream().filter(seen::add).forEach(open::push);
        }

        assertThat(broken).isEmpty();
        assertThat(seen.stream().anyMatch(cluster -> cluster.count(node -> node.process() == BROKEN) > 0))
                .as("a bad revision was rolled out")
                .isEqualTo(size >= 3);
    }

    /**
     * An operator deletes each pod once, whenever it likes, and gives up at a refusal. Replacements are sound, and a member may drop out for
     * a moment, as a former primary does. {@link GuardHistoriesTest} runs a {@link ScriptedOperator} against the clock.
     */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void aCallerThatTriesOnceIsOnlyEverDeferredOnAHealthyCluster(int size) {
        ClusterModel.Behaviour[] sound = new ClusterModel.Behaviour[size];
        Arrays.fill(sound, SOUND);
        ClusterModel healthy = ClusterModel.of(sound);
        List<Node> restarting = List.of(
                Node.running(SOUND).in(Phase.TERMINATING),
                Node.running(DEAD).in(Phase.TERMINATING).lasting(false),
                Node.running(DEAD).in(Phase.MISSING).lasting(false),
                Node.running(DEAD).in(Phase.NOT_RUNNING).lasting(false),
                Node.running(BROKEN).lasting(false),
                Node.running(FAILS_CHECKS).lasting(false));
        for (Node step : restarting) {
            ClusterModel unreserved = healthy.with(0, step);
            for (ClusterModel cluster : List.of(unreserved, unreserved.reserved(0, GuardRules.HOLDER, 0))) {
                for (int target = 0; target < size; target++) {
                    assertThat(cluster.decide(target).kind())
                            .as("%d in %s", target, cluster)
                            .isNotEqualTo(Decision.Kind.REFUSED);
                }
            }
        }
    }

    /** The operator only retries deletions of faulty pods and waits, and the replacements are sound. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void deletingFaultyPodsRepairsEveryClusterWithoutAnOverride(int size) {
        forEachMix(size, start -> {
            if (start.count(node -> node.process() == HIDDEN || node.process() == FAILS_CHECKS) > 0
                    || start.count(node -> node.process() == SOUND && node.phase() == Phase.NOT_RUNNING) > 0) {
                return;
            }
            ClusterModel cluster = start;
            for (int round = 0; round <= size; round++) {
                for (int i = 0; i < size; i++) {
                    Node node = cluster.nodes().get(i);
                    if (!node.stays() && node.phase() != Phase.ENDED) {
                        cluster = cluster.with(i, Node.running(SOUND).lasting(false));
                    } else if (!node.process().votes() && allows(cluster, i)) {
                        cluster = delete(cluster, i);
                    }
                }
                cluster = afterAMinute(cluster);
            }
            assertThat(cluster.nodes())
                    .as("%s", start)
                    .allMatch(node -> node.process() == SOUND || node.phase() == Phase.TERMINATING);
        });
    }

    private static List<ClusterModel> successors(ClusterModel cluster) {
        List<ClusterModel> next = new ArrayList<>(List.of(afterAMinute(cluster), withAll(cluster, false)));
        for (int i = 0; i < cluster.nodes().size(); i++) {
            Node node = cluster.nodes().get(i);
            if (node.stays() && allows(cluster, i)) {
                next.add(delete(cluster, i));
            } else if (node.phase() == Phase.TERMINATING || node.phase() == Phase.OVERDUE) {
                next.add(cluster.with(i, node.in(Phase.OVERDUE)));
                next.add(cluster.with(i, Node.running(DEAD).in(Phase.MISSING)));
            } else if (node.phase() == Phase.MISSING) {
                next.add(cluster.with(i, Node.running(SOUND).lasting(false)));
                next.add(cluster.with(i, Node.running(BROKEN).lasting(false)));
            }
        }
        // The reservation is fulfilled, expires, or is lost with the agent's volume.
        next.add(new ClusterModel(cluster.nodes(), null));
        return next;
    }

    private static ClusterModel delete(ClusterModel cluster, int target) {
        ClusterModel after = cluster.with(target, cluster.nodes().get(target).in(Phase.TERMINATING));
        return cluster.decide(target).kind() == Decision.Kind.AT_ONCE
                ? after
                : after.reserved(target, GuardRules.HOLDER, 0);
    }

    private static ClusterModel afterAMinute(ClusterModel cluster) {
        ClusterModel later = withAll(cluster, true);
        return cluster.reservation() == null
                ? later
                : later.reserved(Integer.parseInt(cluster.reservation().member()), GuardRules.HOLDER, 60);
    }

    /** An agent that restarts has seen no state last. */
    private static ClusterModel withAll(ClusterModel cluster, boolean lasting) {
        return new ClusterModel(
                cluster.nodes().stream().map(node -> node.lasting(lasting)).toList(), cluster.reservation());
    }

    /** Records the first violation of each promise. */
    private static void check(
            ClusterModel cluster, BiPredicate<ClusterModel, Integer> rules, Map<String, String> broken) {
        boolean anyMayGo = false;
        for (int target = 0; target < cluster.nodes().size(); target++) {
            Node node = cluster.nodes().get(target);
            if (!node.stays() && node.phase() != Phase.ENDED) {
                continue;
            }
            boolean allowed = rules.test(cluster, target);
            anyMayGo |= allowed;
            String violation = allowed ? violationByApproval(cluster, node) : violationByRefusal(node);
            if (violation != null && !broken.containsKey(violation)) {
                broken.put(violation, target + " in " + cluster);
            }
        }
        boolean waits = cluster.reservation() != null
                || cluster.count(node -> !node.lasting() || node.phase() == Phase.TERMINATING) > 0;
        boolean faultyRuns = cluster.count(
                        node -> node.phase() == Phase.RUNNING && !node.process().votes())
                > 0;
        boolean clear = !cluster.hasQuorum()
                || cluster.count(node -> node.process() == SOUND && node.phase() == Phase.RUNNING)
                        >= cluster.majority();
        if (faultyRuns && clear && !waits && !anyMayGo) {
            broken.putIfAbsent("trap", cluster.toString());
        }
    }

    private static String violationByApproval(ClusterModel cluster, Node node) {
        if (cluster.hasQuorum()
                && node.process().votes()
                && cluster.count(each -> each.stays() && each.process().votes()) <= cluster.majority()) {
            return "outage";
        }
        if (cluster.serves(node) && cluster.count(each -> each.stays() && cluster.serves(each)) <= cluster.majority()) {
            return "too few serve";
        }
        if (node.process() == HIDDEN && !node.lasting()) {
            return "unsure";
        }
        boolean survivor =
                !cluster.hasQuorum() && node.responds() && node.process().votes();
        if (survivor
                && cluster.count(each -> each.stays()
                                && each.lasting()
                                && !each.process().votes())
                        > 0) {
            return "survivor first";
        }
        boolean atOnce = node.process() == DEAD && (node.phase() != Phase.RUNNING || node.nodeLost());
        return !atOnce && cluster.count(each -> each.phase() == Phase.TERMINATING) > 0 ? "two at a time" : null;
    }

    private static String violationByRefusal(Node node) {
        return node.phase() == Phase.ENDED || (node.nodeLost() && node.process() == DEAD) ? "ended pod held" : null;
    }

    /** The rules treat members alike, so their order does not matter. */
    private static void forEachMix(int size, Consumer<ClusterModel> action) {
        extend(new ArrayList<>(), 0, size, action);
    }

    private static void extend(List<Node> nodes, int first, int size, Consumer<ClusterModel> action) {
        if (nodes.size() == size) {
            action.accept(new ClusterModel(List.copyOf(nodes), null));
            return;
        }
        for (int state = first; state < STATES.size(); state++) {
            nodes.add(STATES.get(state));
            extend(nodes, state, size, action);
            nodes.remove(nodes.size() - 1);
        }
    }
}
