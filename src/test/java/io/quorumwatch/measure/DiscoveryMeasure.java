package io.quorumwatch.measure;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Compares the time to apply 2,000 file_sd changes with the time for 200, in one running agent. */
final class DiscoveryMeasure implements Measure {

    @Override
    public String name() {
        return "discovery";
    }

    @Override
    public List<Row> rows(Effort effort) {
        int many = ManyTargets.scaled(effort.pick(2_000, 200));
        int few = many / 10;
        try (ManyTargets targets = ManyTargets.startSmall(many);
                MeasuredAgent agent = new MeasuredAgent(targets.discoveryConfiguration())) {
            double load = ResourceUsage.measure(
                            agent.process().pid(), effort.pick(Duration.ofSeconds(20), Duration.ofSeconds(5)))
                    .load();
            double fewSeconds = removeAndAdd(targets, agent, few);
            double manySeconds = removeAndAdd(targets, agent, many);
            return List.of(Row.ratio(
                    "Time to apply %d discovery changes against %d".formatted(many, few),
                    manySeconds / fewSeconds,
                    12,
                    "%.1f / %.1f s".formatted(manySeconds, fewSeconds),
                    "%d clusters; mean of removing and adding a member, including 1 to 2 s of file polling; load average %.1f"
                            .formatted(many, load)));
        }
    }

    private static double removeAndAdd(ManyTargets targets, MeasuredAgent agent, int clusters) {
        return (apply(targets, agent, clusters, EtcdPage.MEMBERS - 1)
                        + apply(targets, agent, clusters, EtcdPage.MEMBERS))
                / 2;
    }

    /** Returns the seconds from the first write until the agent logs that it monitors the expected number of members. */
    private static double apply(ManyTargets targets, MeasuredAgent agent, int clusters, int members) {
        Set<String> earlier = Set.copyOf(agent.process().output());
        int expected = targets.size() - clusters * (EtcdPage.MEMBERS - members);
        long started = System.nanoTime();
        for (int cluster = 0; cluster < clusters; cluster++) {
            var unused = targets.publish(cluster, members);
        }
        var unused = agent.awaitLine(
                expected + " members",
                line -> line.contains("members_changed")
                        && !earlier.contains(line)
                        && new JsonObject(line).getInteger("members") == expected);
        return (System.nanoTime() - started) / 1e9;
    }
}
