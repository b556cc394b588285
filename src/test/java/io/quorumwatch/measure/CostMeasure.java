package io.quorumwatch.measure;

import io.quorumwatch.testing.process.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Mock members at 10 s. The programs run in turn: Prometheus, the agent with its {@link Callers}, and for
 * {@link #PLAIN} the release whose launcher {@code BENCHMARK_BASELINE} names. Prometheus goes first, so that its warm-up also warms up the mocks.
 *
 * @param minutes how long the agent runs once it is ready; each minute is reported
 * @param target the aim for the agent's CPU, relative to that of Prometheus alone
 */
record CostMeasure(String name, int clusters, int minutes, double target) implements Measure.Incremental {

    static final CostMeasure PLAIN = new CostMeasure("cost", 1_000, 4, 0.7);
    static final CostMeasure TLS = new CostMeasure("cost-tls", 300, 3, 1.8);

    /** The responses have 18 kB and are not compressed, like those of some other systems. */
    static final CostMeasure SMALL = new CostMeasure("cost-small", 2_000, 10, Double.NaN);

    /** One member of every tenth cluster refuses connections. */
    static final CostMeasure FAULTS = new CostMeasure("cost-faults", 1_000, 3, Double.NaN);

    /** The agent is a fleet of one. */
    static final CostMeasure FLEET = new CostMeasure("cost-fleet", 1_000, 3, Double.NaN);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Compiling has mostly ended by then. Both releases are compared at this age. */
    private static final int BASELINE_MINUTES = 3;

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        int size = ManyTargets.scaled(effort.pick(clusters, 10));
        try (Certificates tls = equals(TLS) ? new Certificates() : null;
                ManyTargets targets = equals(SMALL) ? ManyTargets.startSmall(size) : ManyTargets.startFull(size, tls)) {
            Workload workload = new Workload(targets.addresses(), INTERVAL, tls);
            if (tls != null) {
                rows.accept(sessionReuse(tls, targets.addresses()));
            }
            PrometheusPeer prometheus = new PrometheusPeer(
                    workload, INTERVAL.multipliedBy(effort.pick(12, 1)), INTERVAL.multipliedBy(effort.pick(6, 1)));
            Cost alone = prometheus.alone();
            rows.accept(alone.row(workload));
            // With more members, the rules and the exporter would need more than two CPUs.
            Cost probing = equals(TLS) ? prometheus.withRulesAndExporter() : null;
            List<Cost> agent = measureAgent(null, workload, targets, effort, rows);
            Cost settled = agent.get(agent.size() - 1);
            rows.accept(settled.against(alone, target, workload));
            if (probing != null) {
                rows.accept(probing.row(workload));
                rows.accept(settled.against(probing, 1, workload));
            }
            Installation release = Installation.baseline().orElse(null);
            if (release != null && equals(PLAIN)) {
                List<Cost> baseline = measureAgent(release, workload, targets, effort, rows);
                int last = baseline.size() - 1;
                rows.accept(agent.get(last).against(baseline.get(last), Double.NaN, workload));
            }
        }
    }

    /** Real members have their own session keys. Mocks that shared them would make the agent's handshakes look cheaper. */
    private static Row sessionReuse(Certificates tls, List<String> members) {
        boolean shared = tls.resumes(members.get(0), members.get(1));
        return Row.withGoal(
                "A member resumes another's TLS session",
                Boolean.toString(shared),
                "false",
                !shared,
                "by openssl; of its own: " + tls.resumes(members.get(0), members.get(0)));
    }

    private List<Cost> measureAgent(
            @Nullable Installation baseline,
            Workload workload,
            ManyTargets targets,
            Effort effort,
            Consumer<Row> rows) {
        String program = baseline == null ? "Agent" : "Baseline";
        Duration window = effort.pick(Duration.ofMinutes(1), Callers.SCRAPE_INTERVAL.plus(INTERVAL));
        int windows = effort.pick(baseline == null ? minutes : BASELINE_MINUTES, 1);
        List<Cost> costs = new ArrayList<>();
        try (MeasuredAgent agent = new MeasuredAgent(
                workload.configuration(baseline == null) + (equals(FLEET) ? fleetOfOne() : ""), baseline)) {
            rows.accept(Row.forComparison(
                    program + ": launch until ready", agent.timeToReady().toSeconds() + " s", agent.cryptography()));
            int stopped = equals(FAULTS) ? targets.stopSome() : 0;
            try (Callers callers = new Callers(agent)) {
                var unused = targets.gaps();
                for (int minute = 1; minute <= windows; minute++) {
                    Cost cost = new Cost(
                            program + ", minute " + minute,
                            ResourceUsage.measure(agent.process().pid(), window),
                            targets.gaps().path("count").asDouble(),
                            window);
                    costs.add(cost);
                    rows.accept(cost.row(workload));
                }
                callers.rows(program).forEach(rows);
                long incidents = agent.incidentsOpened();
                rows.accept(Row.withGoal(
                        program + ": incidents",
                        Long.toString(incidents),
                        Integer.toString(stopped),
                        incidents == stopped,
                        "in the latest lines of its log"));
                rows.accept(agent.heap(program));
                if (baseline == null) {
                    rows.accept(callers.responseTime("full", 3));
                    rows.accept(callers.responseTime("basic", 1));
                }
            }
        }
        return costs;
    }

    private static String fleetOfOne() {
        List<Integer> ports = FreePorts.takeStable(2);
        return "fleet: {listen: '127.0.0.1:%1$d', peers: ['127.0.0.1:%1$d'], event-bus: {listen: '127.0.0.1:%2$d'}}\n"
                .formatted(ports.get(0), ports.get(1));
    }
}
