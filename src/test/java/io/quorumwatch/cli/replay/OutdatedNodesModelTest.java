package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.state.OutdatedNodes;
import io.quorumwatch.testing.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@link OutdatedNodes} with a model of Patroni that knows which node has which write. */
@Tag("simulation")
class OutdatedNodesModelTest {

    /** One write a second, for as long as the agent may take two stops for one failure. */
    private static final int SAME_FAILURE_WRITES = 10;

    private static final int PAUSE_SECONDS = 14;

    private static final class Node {
        final String name;
        List<Integer> writes = new ArrayList<>();
        int timeline = 1;
        boolean runs = true;
        boolean gone;

        /** False for a node that has not run since a restore. */
        boolean comparable = true;

        Node(int index) {
            name = "m" + index;
        }

        long lacks(Node other) {
            return other.writes.stream()
                    .filter(write -> !writes.contains(write))
                    .count();
        }
    }

    /** The agent watches the first three nodes. */
    private static final class World {
        final SignalCluster agent = new SignalCluster("profile: patroni", 3);
        final Random random;
        final List<Node> nodes;
        Node lastPrimary;
        boolean hasPrimary = true;
        int written;

        World(int seed) {
            random = new Random(seed * 7919L);
            nodes = IntStream.range(0, 3 + seed % 2).mapToObj(Node::new).toList();
            lastPrimary = nodes.get(0);
            run(PAUSE_SECONDS);
        }

        List<Node> watched() {
            return nodes.subList(0, 3);
        }

        void drawEvent() {
            Node node = nodes.get(random.nextInt(nodes.size()));
            boolean othersRun = watched().stream().anyMatch(other -> other.runs && !other.equals(node));
            int event = random.nextInt(8);
            if (!node.runs) {
                node.runs = true;
            } else if (event < 4 && othersRun) {
                stop(node);
                run(3);
                elect();
            } else if (event < 7 && !node.equals(lastPrimary)) {
                promote(node);
            } else if (event == 7 && watched().contains(lastPrimary)) {
                restore();
            }
            run(PAUSE_SECONDS);
        }

        void stop(Node node) {
            node.runs = false;
            if (hasPrimary && node.equals(lastPrimary)) {
                // Its last writes were not replicated, and give the old timeline a long tail.
                IntStream.range(0, random.nextInt(2) * 500).forEach(unused -> node.writes.add(++written));
                hasPrimary = false;
            }
        }

        void powerCut() {
            nodes.forEach(node -> node.runs = false);
            hasPrimary = false;
            run(PAUSE_SECONDS);
        }

        void restore() {
            if (lastPrimary.timeline > 1) {
                lastPrimary.writes = new ArrayList<>(lastPrimary.writes.subList(0, 5));
                lastPrimary.timeline = 1;
                nodes.forEach(node -> node.comparable = false);
            }
        }

        /** As Patroni does: by position alone, among the nodes that run. */
        void elect() {
            if (!hasPrimary) {
                nodes.stream()
                        .filter(node -> node.runs)
                        .max(Comparator.comparingInt(node -> node.writes.size()))
                        .ifPresent(this::promote);
            }
        }

        void promote(Node node) {
            node.timeline++;
            lastPrimary = node;
            hasPrimary = true;
        }

        void run(int seconds) {
            for (int second = 0; second < seconds; second++) {
                if (hasPrimary) {
                    lastPrimary.writes.add(++written);
                    nodes.stream().filter(node -> node.runs).forEach(this::follow);
                }
                IntStream.range(0, 3).forEach(index -> report(nodes.get(index), agent.member(index)));
                agent.run(1);
            }
        }

        private void follow(Node node) {
            node.writes = new ArrayList<>(lastPrimary.writes);
            node.timeline = lastPrimary.timeline;
            node.comparable = true;
        }

        private void report(Node node, SignalCluster.Member member) {
            if (!node.runs) {
                member.stop();
            } else if (member.failure != null) {
                member.start();
            }
            int leads = hasPrimary && node.equals(lastPrimary) ? 1 : 0;
            int locked = hasPrimary ? 1 : 0;
            member.set("leads", leads).set("holds-lock", leads).set("streaming", locked - leads);
            member.set("locked", locked).set("hears-leader", locked);
            member.set("term", node.timeline).set("commit-index", node.writes.size());
        }

        OutdatedNodes advice() {
            return new OutdatedNodes(agent.watch.clusterState(), agent.now);
        }

        /** Starts those that can return, and returns the one that is promoted. */
        @Nullable
        Node start(Predicate<Node> chosen) {
            nodes.stream().filter(chosen).forEach(node -> node.runs = !node.gone);
            elect();
            return hasPrimary ? lastPrimary : null;
        }
    }

    static IntStream seeds() {
        return Seeds.first(12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followingTheAdviceAfterAPowerCutKeepsTheWritesAndEndsWithAPrimary(int seed) {
        World world = new World(seed);
        for (int events = 2 + world.random.nextInt(5); events > 0; events--) {
            world.drawEvent();
            assertThat(world.advice().names()).as("while there is a primary").isEmpty();
        }
        world.powerCut();
        Node last = world.lastPrimary;
        List<String> outdated = world.advice().names();
        List<String> current = world.advice().current();
        boolean unseen = world.advice().lostUnseenPrimary();

        assertThat(unseen).isEqualTo(!world.watched().contains(last));
        for (Node node : world.watched()) {
            if (outdated.contains(node.name)) {
                assertThat(node.lacks(last)).as("outdated " + node.name).isPositive();
            } else if (node.comparable) {
                assertThat(node.lacks(last)).as("current " + node.name).isLessThanOrEqualTo(SAME_FAILURE_WRITES);
            }
        }

        world.nodes.forEach(node -> node.gone = world.random.nextInt(3) == 0);
        world.nodes.get(world.random.nextInt(3)).gone = false;
        Node promoted = world.start(node -> current.contains(node.name) || (unseen && node.equals(last)));
        if (promoted == null) {
            promoted = world.start(node -> outdated.contains(node.name));
        } else if (promoted.comparable) {
            assertThat(promoted.lacks(last)).isLessThanOrEqualTo(SAME_FAILURE_WRITES);
        }
        assertThat(promoted).isNotNull();
        world.run(PAUSE_SECONDS);
        if (world.watched().stream().anyMatch(node -> node.runs)) {
            assertThat(world.advice().names()).as("after the promotion").isEmpty();
        }
    }
}
