package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.Truth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The facts about a cause as text, so that they outlive the state that they were read from. */
public record Evidence(List<String> supporting, List<String> against, List<String> unknown) {

    static final Evidence NONE = observed(List.of());

    private static final String EARLIER = "earlier: ";

    static Evidence observed(List<String> facts) {
        return new Evidence(facts, List.of(), List.of());
    }

    static Evidence of(Hypothesis hypothesis) {
        List<Fact> facts = new ArrayList<>(hypothesis.required());
        facts.addAll(hypothesis.supporting());
        facts.addAll(hypothesis.proof());
        hypothesis.excluding().stream()
                .filter(fact -> fact.truth() == Truth.UNKNOWN)
                .forEach(facts::add);
        return new Evidence(texts(facts, Truth.TRUE), texts(facts, Truth.FALSE), texts(facts, Truth.UNKNOWN));
    }

    /** The required facts that are no longer known to be true. */
    static Evidence lacking(Hypothesis hypothesis) {
        return new Evidence(
                List.of(),
                texts(hypothesis.required(), Truth.FALSE),
                hypothesis.isNotSo() ? List.of() : texts(hypothesis.required(), Truth.UNKNOWN));
    }

    /** Marks the supporting facts as no longer observed. Those from the journal may have the mark already. */
    Evidence inThePast() {
        return new Evidence(
                supporting.stream()
                        .map(fact -> fact.startsWith(EARLIER) ? fact : EARLIER + fact)
                        .toList(),
                against,
                unknown);
    }

    Evidence plus(Evidence other) {
        return new Evidence(
                union(supporting, other.supporting), union(against, other.against), union(unknown, other.unknown));
    }

    private static List<String> texts(List<Fact> facts, Truth truth) {
        return facts.stream()
                .filter(fact -> fact.truth() == truth)
                .map(Fact::text)
                .distinct()
                .toList();
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
