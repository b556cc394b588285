package io.quorumwatch.measure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One real etcd cluster at 1 s, where fixed costs dominate. The agent with its {@link Callers} and both kinds of Prometheus run side by side,
 * each on a cluster of its own. The members' share is what they use beyond those of a cluster that nothing watches.
 */
record ThreeMembersMeasure(String name, boolean mutualTls) implements Measure.Incremental {

    /** The CPU time that a program has used, and that it has added to its members, in percent of one CPU. */
    private record Shares(String program, double own, double members) {

        Shares(Cost cost, double membersSeconds) {
            this(
                    cost.program(),
                    100 * cost.usage().cpuSeconds() / cost.window().toSeconds(),
                    100 * membersSeconds / cost.window().toSeconds());
        }

        double total() {
            return own + members;
        }

        Row row() {
            return Row.forComparison(
                    program + ", and its members",
                    "%.2f%% + %.2f%% of a CPU".formatted(own, members),
                    "the members' CPU beyond that of an unwatched cluster");
        }

        Row against(Shares other) {
            return Row.ratio(
                    "CPU with the members' share against " + other.program,
                    total() / other.total(),
                    Double.NaN,
                    "%.2f%% / %.2f%%".formatted(total(), other.total()),
                    "void if scrapes were missed");
        }
    }

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        Duration warmUp = effort.pick(Duration.ofSeconds(180), Duration.ofSeconds(20));
        Duration window = effort.pick(Duration.ofMinutes(1), Duration.ofSeconds(20));
        try (Certificates tls = mutualTls ? new Certificates() : null;
                IdleEtcd unwatched = new IdleEtcd(tls);
                IdleEtcd ofAgent = new IdleEtcd(tls);
                IdleEtcd ofAlone = new IdleEtcd(tls);
                IdleEtcd ofProbing = new IdleEtcd(tls);
                MeasuredAgent agent =
                        MeasuredAgent.restarted(ofAgent.workload().configuration(true), Installation.CURRENT)) {
            rows.accept(Row.forComparison(
                    "Agent: launch until ready", agent.timeToReady().toSeconds() + " s", agent.cryptography()));
            CompletableFuture<Cost> alone =
                    PrometheusPeer.meanwhile(new PrometheusPeer(ofAlone.workload(), warmUp, window)::alone);
            CompletableFuture<Cost> probing = PrometheusPeer.meanwhile(
                    new PrometheusPeer(ofProbing.workload(), warmUp, window)::withRulesAndExporter);
            try (Callers callers = new Callers(agent)) {
                Passage.of(warmUp);
                List<IdleEtcd> watched = List.of(ofAgent, ofAlone, ofProbing);
                double before = scrapes(agent);
                double[] membersBefore = beyond(unwatched, watched);
                ResourceUsage usage = ResourceUsage.measure(agent.process().pid(), window);
                double[] membersAfter = beyond(unwatched, watched);
                List<Cost> costs = List.of(
                        new Cost("Agent", usage, scrapes(agent) - before, window), alone.join(), probing.join());
                List<Shares> shares = IntStream.range(0, costs.size())
                        .mapToObj(i -> new Shares(costs.get(i), membersAfter[i] - membersBefore[i]))
                        .toList();
                costs.forEach(cost -> rows.accept(cost.row(ofAgent.workload())));
                shares.forEach(each -> rows.accept(each.row()));
                rows.accept(costs.get(0).against(costs.get(1), 1.3, ofAgent.workload()));
                shares.stream().skip(1).map(shares.get(0)::against).forEach(rows);
                callers.rows("Agent").forEach(rows);
            }
        }
    }

    private static double[] beyond(IdleEtcd unwatched, List<IdleEtcd> watched) {
        double idle = unwatched.cpuSeconds();
        return watched.stream().mapToDouble(each -> each.cpuSeconds() - idle).toArray();
    }

    private static double scrapes(MeasuredAgent agent) {
        return AgentFigures.of(agent.http(), agent.process().pid())
                .sum("quorumwatch_scrapes_total", Map.of("result", "ok"));
    }
}
