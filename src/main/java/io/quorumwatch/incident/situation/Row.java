package io.quorumwatch.incident.situation;

import io.quorumwatch.incident.diagnosis.Candidate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One row of the {@link SituationTable}.
 *
 * @param description what its predicate tests, for readers of the table
 * @param predicate returns a finding for each member or link that it matches. The finding's step names the remedy, and the remedy's
 *     actions name the restart that the row permits
 * @param urgent see {@link Situation#urgent}
 */
public record Row(
        String name, String description, Function<Scene, Stream<Candidate>> predicate, Title title, boolean urgent) {

    /** Where a row's title comes from. It claims no more than the predicate has tested. */
    public enum Title {
        /** The headline of the finding in the runbook, if that is proven or only restates a condition. Otherwise {@link #OBSERVED}. */
        HEADLINE,
        /** The headline under the row's own name. */
        OWN,
        /** The state of the members and links, from the incident's facts. */
        OBSERVED,
        /** The number of restarts, and the time that they span. */
        RESTARTS
    }

    static Row row(String name, String description, Function<Scene, Stream<Candidate>> predicate) {
        return new Row(name, description, predicate, Title.HEADLINE, false);
    }

    Row titled(Title source) {
        return new Row(name, description, predicate, source, urgent);
    }

    Row beforeAnyPage() {
        return new Row(name, description, predicate, title, true);
    }
}
