package io.quorumwatch.measure;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.PrometheusServer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A sidecar with a tenth of a CPU: whether the death of a real etcd follower fails a probe of the other members. */
final class ThrottledMeasure implements Measure.Incremental {

    @Override
    public String name() {
        return "throttled";
    }

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        try (EtcdCluster etcd = EtcdCluster.start(EtcdPage.MEMBERS);
                MeasuredAgent agent = MeasuredAgent.restarted(
                        new Workload(
                                        etcd.members().stream()
                                                .map(member -> member.clients().getAuthority())
                                                .toList(),
                                        Duration.ofSeconds(1),
                                        null)
                                .configuration(),
                        Installation.CURRENT);
                ChildProcess throttle = Throttle.start(agent.process(), 10);
                PrometheusServer prometheus =
                        PrometheusServer.startOn(agent.http().base(), Callers.SCRAPE_INTERVAL)) {
            int follower = etcd.follower(etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT)));
            List<String> survivors = IntStream.range(0, EtcdPage.MEMBERS)
                    .filter(place -> place != follower)
                    .mapToObj(place -> "/health/cluster-0/members/member-" + place)
                    .toList();
            Duration phase = effort.pick(Duration.ofSeconds(50), Duration.ofSeconds(10));
            Row starting = probe("Probes while the agent warms up", agent, survivors, phase.multipliedBy(3));
            rows.accept(Row.forComparison(starting.measure(), starting.figure(), starting.how()));
            rows.accept(probe("Probes before the fault", agent, survivors, phase.dividedBy(2)));
            etcd.kill(follower);
            rows.accept(probe("Probes of the survivors", agent, survivors, phase));
            rows.accept(Row.withGoal(
                    "The throttled agent noticed",
                    agent.incidentsOpened() + " incidents",
                    "≥ 1",
                    throttle.alive() && agent.incidentsOpened() > 0,
                    "Prometheus scraped it %.0f times".formatted(prometheus.sum("sum_over_time(up[1h])"))));
        }
    }

    private static Row probe(String name, MeasuredAgent agent, List<String> paths, Duration duration) {
        try (Prober prober = new Prober(agent.http().base(), paths)) {
            Passage.of(duration);
            return prober.row(name);
        }
    }
}
