package io.quorumwatch.guard;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.guard.ClusterModel.Behaviour;
import io.quorumwatch.guard.ClusterModel.Node;
import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.restart.Contribution;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The real restart advice for a {@link ClusterModel}, after scrapes of a healthy cluster that develops the model's faults. No condition is
 * evaluated, so the state alone must protect the cluster. {@link SimulatedCluster} adds the conditions.
 */
final class ModelAdvice {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int HISTORY_SECONDS = 105;
    private static final int LASTING_SECONDS = 90;
    private static final int RECENT_SECONDS = 25;

    /** By the sorted faults, because a history is expensive and members are alike. */
    private static final Map<List<Fault>, List<RestartFacts>> KNOWN = new ConcurrentHashMap<>();

    private static final Comparator<Fault> ORDER =
            Comparator.comparing(Fault::behaviour).thenComparing(Fault::refuses).thenComparing(Fault::seconds);

    /** The part of a node that scrapes can show. */
    private record Fault(Behaviour behaviour, boolean refuses, int seconds) {

        static Fault of(Node node) {
            boolean refuses = node.process() == Behaviour.DEAD
                    && EnumSet.of(Phase.NOT_RUNNING, Phase.ENDED, Phase.MISSING).contains(node.phase());
            return new Fault(
                    node.process(),
                    refuses,
                    node.lasting() || node.process() == Behaviour.SOUND ? LASTING_SECONDS : RECENT_SECONDS);
        }
    }

    private ModelAdvice() {}

    static RestartFacts of(List<Node> nodes, int target) {
        List<Fault> faults = nodes.stream().map(Fault::of).toList();
        List<Integer> order = IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparing(faults::get, ORDER))
                .toList();
        RestartFacts sorted = KNOWN.computeIfAbsent(
                        order.stream().map(faults::get).toList(), ModelAdvice::observe)
                .get(order.indexOf(target));
        List<Contribution> members = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            Contribution seen = sorted.members().get(order.indexOf(i));
            members.add(new Contribution(
                    "" + i,
                    seen.voter(),
                    seen.responds(),
                    seen.kind(),
                    seen.seconds(),
                    seen.processStart(),
                    seen.answersReads()));
        }
        return new RestartFacts(
                sorted.safe(),
                sorted.reason(),
                sorted.specific(),
                sorted.explanation(),
                sorted.warnings(),
                sorted.majority(),
                members,
                sorted.passing(),
                null);
    }

    private static List<RestartFacts> observe(List<Fault> faults) {
        Instant now = ClusterModel.NOW;
        SimulatedEtcd etcd = new SimulatedEtcd("", faults.size(), 0);
        ClusterState state = ClusterState.initial(etcd.plan(INTERVAL, name -> null));
        for (long ago = HISTORY_SECONDS; ago >= 0; ago -= INTERVAL.toSeconds()) {
            for (int i = 0; i < faults.size(); i++) {
                if (faults.get(i).seconds() == ago) {
                    etcd.server(i).behaviour = faults.get(i).behaviour();
                    etcd.server(i).refuses = faults.get(i).refuses();
                }
            }
            for (MemberReading reading : etcd.scrape(now.minusSeconds(ago))) {
                state = state.with(reading);
            }
        }
        ClusterSnapshot cluster = new ClusterSnapshot(state, VerdictTable.EMPTY, List.of(), now, true);
        return IntStream.range(0, faults.size())
                .mapToObj(i -> RestartFacts.of(cluster, RestartAdvice.of(cluster, "" + i, now), now))
                .toList();
    }
}
