package io.quorumwatch.measure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs 10,000 discovered members for ten minutes and compares the CPU per scrape with that of 1,000. */
final class ScaleMeasure implements Measure {

    private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(60);

    @Override
    public String name() {
        return "scale";
    }

    @Override
    public List<Row> rows(Effort effort) {
        Duration warmUp = effort.pick(Duration.ofSeconds(30), Duration.ofSeconds(10));
        Run large = run(effort.pick(3_334, 334), warmUp, effort.pick(Duration.ofMinutes(10), Duration.ofSeconds(30)));
        System.err.println(large.row().markdown() + " " + Figures.say(large.millisPerScrape(), 3) + " ms per scrape");
        // With a tenth of the scrapes, JIT compilation takes longer to settle.
        Run small = run(effort.pick(334, 34), warmUp.multipliedBy(6), warmUp.multipliedBy(2));
        return List.of(
                small.row(),
                large.row(),
                Row.ratio(
                        "CPU per scrape, %d against %d members".formatted(large.members(), small.members()),
                        large.millisPerScrape() / small.millisPerScrape(),
                        1.3,
                        "%.3f / %.3f ms".formatted(large.millisPerScrape(), small.millisPerScrape()),
                        "18 kB mock targets at 10 s, one file_sd file per cluster"));
    }

    /** Only the 10,000 members, for two minutes: enough to try JVM options. */
    static final class Brief implements Measure {

        @Override
        public String name() {
            return "scale-brief";
        }

        @Override
        public List<Row> rows(Effort effort) {
            Run run = run(
                    effort.pick(3_334, 334),
                    effort.pick(Duration.ofSeconds(30), Duration.ofSeconds(10)),
                    effort.pick(Duration.ofMinutes(2), Duration.ofSeconds(30)));
            return List.of(
                    run.row(),
                    Row.forComparison("CPU per scrape", Figures.say(run.millisPerScrape(), 3) + " ms", "same run"));
        }
    }

    private record Run(int members, double millisPerScrape, Row row) {}

    private static Run run(int clusters, Duration warmUp, Duration window) {
        try (ManyTargets targets = ManyTargets.startSmall(ManyTargets.scaled(clusters))) {
            String configuration = targets.discoveryConfiguration();
            long launched = System.nanoTime();
            try (MeasuredAgent agent = new MeasuredAgent(configuration)) {
                double startSeconds = (System.nanoTime() - launched) / 1e9;
                MeasuredAgent.Window result = agent.measure(warmUp, window, EXPORT_INTERVAL);
                String health =
                        agent.http().get("/health").json().path("status").asText();
                agent.saveHeapHistogram(Path.of("target", "heap-" + targets.size() + ".txt"));
                return new Run(
                        targets.size(),
                        result.millisPerScrape(),
                        Row.withGoal(
                                "%d discovered members for %d s".formatted(targets.size(), window.toSeconds()),
                                "%d up, health %s, %d of %d scrapes failed, %d pauses, %.0f MB resident"
                                        .formatted(
                                                result.membersUp(),
                                                health,
                                                result.failedScrapes(),
                                                result.scrapes(),
                                                result.pauses(),
                                                result.usage().peakMegabytes()),
                                "all up, ready",
                                result.membersUp() == targets.size() && health.equals("ready"),
                                "started in %.0f s; event loop lag p99 ≤ %.0f ms; load average %.1f"
                                        .formatted(
                                                startSeconds,
                                                1000 * result.lagP99Seconds(),
                                                result.usage().load())));
            }
        }
    }
}
