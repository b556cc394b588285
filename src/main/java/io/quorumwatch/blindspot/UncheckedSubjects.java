package io.quorumwatch.blindspot;

import io.quorumwatch.catalogue.Question;
import io.quorumwatch.catalogue.Question.Gap;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Finds the parts of a question's subject that its profile knows to be unwatched, such as a chain without a node. */
public final class UncheckedSubjects {

    private static final String VALUE = "{value}";

    private UncheckedSubjects() {}

    /** The blind spots of one question. */
    public static List<BlindSpot> of(ClusterState state, Question question) {
        return question.gaps().stream()
                .flatMap(gap -> spot(state, gap).stream())
                .toList();
    }

    /** The blind spots of all questions. One that several of them share is listed once. */
    static List<BlindSpot> of(ClusterState state) {
        return Question.of(state.plan().catalogue()).stream()
                .flatMap(question -> of(state, question).stream())
                .distinct()
                .toList();
    }

    private static Optional<BlindSpot> spot(ClusterState state, Gap gap) {
        List<String> conditions = Question.of(state.plan().catalogue()).stream()
                .filter(question -> question.gaps().contains(gap))
                .flatMap(question -> question.conditions().stream())
                .distinct()
                .toList();
        return state.members().stream()
                .filter(ObservedMember::up)
                .map(member -> member.signals().get(gap.signal()))
                .filter(value -> value > 0 && Double.isFinite(value))
                .findFirst()
                .map(value -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())
                .map(value -> new BlindSpot(
                        state.plan().watched(),
                        null,
                        conditions,
                        gap.reason().replace(VALUE, value),
                        gap.remedy().replace(VALUE, value)));
    }
}
