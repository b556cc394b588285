package io.quorumwatch.measure;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.process.AgentProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A thousand targets of which a third hangs: the others must not notice, nor who asks for the health. */
final class HangingMeasure implements Measure {

    private static final Duration BETWEEN_PROBES = Duration.ofMillis(20);

    @Override
    public String name() {
        return "hanging";
    }

    @Override
    public List<Row> rows(Effort effort) {
        Duration time = effort.pick(Duration.ofSeconds(120), Duration.ofSeconds(20));
        try (ManyTargets targets = ManyTargets.start(effort.pick(334, 34), EtcdPage.MEMBERS);
                AgentProcess agent = AgentProcess.run(targets.configuration())) {
            var unused = probeHealth(agent, time.dividedBy(2));
            var unusedGaps = targets.gaps();
            List<Double> answers = probeHealth(agent, time);
            JsonNode gaps = targets.gaps();
            double late = gaps.path("p99_ms").asDouble(Double.NaN);
            double slow = Figures.of(answers).percentile(99);
            String method = "a third of %d mock targets accept connections and never respond; %d s"
                    .formatted(targets.size(), time.toSeconds());
            return List.of(
                    Row.forComparison(
                            "Scrape jitter of healthy targets while others hang",
                            "p99 " + Figures.say(late, 1) + " ms",
                            method),
                    Row.forComparison(
                            "/health latency while targets hang", "p99 " + Figures.say(slow, 1) + " ms", method));
        }
    }

    private static List<Double> probeHealth(AgentProcess agent, Duration time) {
        List<Double> answers = new ArrayList<>();
        long endAt = System.nanoTime() + time.toNanos();
        try (PlainClient client = new PlainClient(agent.http().base(), "/health")) {
            while (System.nanoTime() < endAt) {
                answers.add(client.ask() / 1e6);
                Passage.of(BETWEEN_PROBES);
            }
        }
        return answers;
    }
}
