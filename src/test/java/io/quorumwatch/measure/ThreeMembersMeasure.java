package io.quorumwatch.measure;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One real etcd cluster at 1 s, where fixed costs dominate. The agent with its {@link Callers} and both kinds of Prometheus run side by side. */
record ThreeMembersMeasure(String name, boolean mutualTls) implements Measure.Incremental {

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        List<String> secure = FreePorts.takeStable(EtcdPage.MEMBERS).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
        Iterator<String> next = secure.iterator();
        try (Certificates tls = mutualTls ? new Certificates() : null;
                EtcdCluster etcd = EtcdCluster.start(
                        EtcdPage.MEMBERS, member -> tls == null ? List.of() : tlsFlags(member, next.next(), tls))) {
            List<String> plain = etcd.members().stream()
                    .map(member -> member.clients().getAuthority())
                    .toList();
            compare(new Workload(mutualTls ? secure : plain, Duration.ofSeconds(1), tls), effort, rows);
        }
    }

    /** The plain port stays, for finding the leader. */
    private static List<String> tlsFlags(EtcdCluster.Member member, String address, Certificates tls) {
        return List.of(
                "--listen-client-urls=" + member.clients() + ",https://" + address,
                "--client-cert-auth",
                "--trusted-ca-file=" + tls.file("ca.crt"),
                "--cert-file=" + tls.file("server.crt"),
                "--key-file=" + tls.file("server.key"));
    }

    private static void compare(Workload workload, Effort effort, Consumer<Row> rows) {
        Duration warmUp = effort.pick(Duration.ofSeconds(180), Duration.ofSeconds(20));
        Duration window = effort.pick(Duration.ofMinutes(1), Duration.ofSeconds(20));
        try (MeasuredAgent agent = new MeasuredAgent(workload.configuration())) {
            rows.accept(Row.forComparison(
                    "Agent: launch until ready", agent.timeToReady().toSeconds() + " s", agent.cryptography()));
            PrometheusPeer prometheus = new PrometheusPeer(workload, warmUp, window);
            CompletableFuture<Cost> alone = PrometheusPeer.meanwhile(prometheus::alone);
            CompletableFuture<Cost> probing = PrometheusPeer.meanwhile(prometheus::withRulesAndExporter);
            try (Callers callers = new Callers(agent)) {
                Passage.of(warmUp);
                double before = scrapes(agent);
                Cost ours = new Cost(
                        "Agent", ResourceUsage.measure(agent.process().pid(), window), scrapes(agent) - before, window);
                Stream.of(ours, alone.join(), probing.join())
                        .map(cost -> cost.row(workload))
                        .forEach(rows);
                rows.accept(ours.against(alone.join(), 1.3, workload));
                callers.rows("Agent").forEach(rows);
            }
        }
    }

    private static double scrapes(MeasuredAgent agent) {
        return AgentFigures.of(agent.http(), agent.process().pid())
                .sum("quorumwatch_scrapes_total", Map.of("result", "ok"));
    }
}
