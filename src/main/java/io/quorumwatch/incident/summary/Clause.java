package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Prose;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of a sentence, such as "m1 and m2 refuse connections".
 *
 * @param members the members or links that it is about
 */
record Clause(String text, List<String> members) {

    static final Clause NONE = new Clause("", List.of());

    /** The members with the predicate that fits their number; empty without any. */
    static Clause of(List<String> members, String singular, String plural) {
        return members.isEmpty()
                ? NONE
                : new Clause(Prose.list(members) + (members.size() == 1 ? singular : plural), members);
    }

    static Clause join(List<Clause> clauses) {
        List<Clause> stated = clauses.stream().filter(Clause::isPresent).toList();
        return new Clause(
                stated.stream().map(Clause::text).collect(Collectors.joining(", and ")),
                stated.stream().flatMap(each -> each.members.stream()).toList());
    }

    boolean isPresent() {
        return !text.isEmpty();
    }

    /** The members that a reader learns of. A runbook's headline need not name its subjects. */
    Stream<String> named() {
        return members.stream().filter(member -> Prose.mentions(text, member));
    }
}
