package io.quorumwatch.runtime;

import io.quorumwatch.catalogue.Question;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.metrics.AnswerCollector;
import io.quorumwatch.question.Answers;
import io.quorumwatch.question.CurrentValues;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads each cluster's answers for the metrics. */
record AnswerMetrics(ClusterSnapshots clusters, AgentClock clock) {

    List<AnswerCollector.Cluster> read() {
        Instant now = clock.wall();
        return clusters.all().values().stream()
                .map(cluster ->
                        new AnswerCollector.Cluster(cluster.name(), states(cluster, now), figures(cluster, now)))
                .toList();
    }

    private static Map<String, String> states(ClusterSnapshot cluster, Instant now) {
        return new Answers(cluster, now)
                .all().stream()
                        .collect(Collectors.toMap(
                                answer -> answer.question().key(),
                                answer -> answer.state().word()));
    }

    private static Map<String, Double> figures(ClusterSnapshot cluster, Instant now) {
        CurrentValues values = new CurrentValues(cluster, now);
        Map<String, Double> figures = new HashMap<>();
        Question.of(cluster.state().plan().catalogue()).stream()
                .flatMap(Question::ownValues)
                .forEach(name -> figures.put(name, values.number(name)));
        figures.values().removeIf(value -> value.isNaN());
        return figures;
    }
}
