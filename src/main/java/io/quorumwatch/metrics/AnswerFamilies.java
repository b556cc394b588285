package io.quorumwatch.metrics;

import io.quorumwatch.answer.Answers;
import io.quorumwatch.answer.CurrentValues;
import io.quorumwatch.catalogue.Question;
import java.time.Instant;
import java.util.List;

/** The answers to a profile's questions, and the values in them that the profile itself defines. */
final class AnswerFamilies {

    private AnswerFamilies() {}

    static void states(FamilySamples samples, ClusterMeters cluster, Instant now) {
        cluster.snapshot().stream()
                .flatMap(snapshot -> new Answers(snapshot, now).all().stream())
                .forEach(answer -> samples.add(
                        1,
                        cluster.name(),
                        answer.question().key(),
                        answer.state().word()));
    }

    static void figures(FamilySamples samples, ClusterMeters cluster, Instant now) {
        cluster.snapshot().ifPresent(snapshot -> {
            CurrentValues values = new CurrentValues(snapshot, now);
            List<String> names = Question.of(snapshot.state().plan().catalogue()).stream()
                    .flatMap(Question::ownValues)
                    .distinct()
                    .toList();
            for (String name : names) {
                double value = values.number(name);
                if (!Double.isNaN(value)) {
                    samples.add(value, cluster.name(), name);
                }
            }
        });
    }
}
