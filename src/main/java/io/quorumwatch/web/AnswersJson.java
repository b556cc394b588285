package io.quorumwatch.web;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.question.Answers;
import io.quorumwatch.question.FigureText;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.StoreDoubt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The part of a cluster's details that says what is well: the answers to its questions, and its passing checks. */
final class AnswersJson {

    private AnswersJson() {}

    static Map<String, Object> of(ClusterSnapshot cluster, DcsHealth stores, Instant now) {
        Answers answers = new Answers(cluster, StoreDoubt.of(cluster.state(), stores), now);
        FigureText figures =
                new FigureText(cluster, stores.isStoreDown(cluster.state().plan()), now);
        List<?> answered = answers.all().stream()
                .map(answer -> new TreeMap<>(Map.of(
                        "key", answer.question().key(),
                        "question", answer.question().ask(),
                        "state", answer.state().word(),
                        "figure", figures.of(answer.question()),
                        "reasons", answer.reasons(),
                        "conditions", answers.conditions(answer.question()))))
                .toList();
        return Map.of(
                "answers",
                answered,
                "passing_conditions",
                answers.passing(),
                "passing_client_checks",
                clientChecks(cluster, now));
    }

    private static List<?> clientChecks(ClusterSnapshot cluster, Instant now) {
        return cluster.state().members().stream()
                .filter(member -> member.reachable(now))
                .flatMap(member -> member.checks().stream()
                        .filter(ClientCheck::passed)
                        .map(check -> new TreeMap<String, Object>(Map.of(
                                "member", member.name(), "kind", check.kind().word(), "seconds", check.seconds()))))
                .toList();
    }
}
