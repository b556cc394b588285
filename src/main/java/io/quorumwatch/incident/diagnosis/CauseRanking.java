package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The causes of an incident at one moment.
 *
 * @param candidates the most important first
 * @param explanations the best explanation of each firing condition
 */
record CauseRanking(List<Candidate> candidates, Map<Topic, CauseId> explanations) {

    /** The firing conditions for which the candidate is the best explanation. */
    List<Verdict> explainedBy(Candidate candidate) {
        return candidate.explained().stream()
                .filter(verdict -> candidate.id().equals(explanations.get(verdict.topic())))
                .toList();
    }

    /** Whether it explains nothing best without being a certain fault of its own, or is an earlier stage of a fault that ranks above it on the same member. */
    boolean isAlternative(Candidate candidate) {
        if (!candidate.status().isPast()) {
            boolean secondFault = candidate.isCertain()
                    && candidates.subList(0, candidates.indexOf(candidate)).stream()
                            .noneMatch(other -> Objects.equals(
                                    other.id().subject(), candidate.id().subject()));
            return !leads(candidate) && !secondFault;
        }
        return candidate.status() != Candidate.Status.RECOVERED
                && candidates.subList(0, candidates.indexOf(candidate)).stream()
                        .anyMatch(other -> !other.is(Cause.UNKNOWN)
                                && !other.is(Cause.PLANNED_WORK)
                                && candidate.id().subject() != null
                                && candidate.id().subject().equals(other.step().member()));
    }

    /** Whether it leads, or ranks only behind faults that have ended. */
    boolean isFirstInLine(Candidate candidate) {
        return leads(candidate)
                || candidates.subList(0, candidates.indexOf(candidate)).stream()
                        .allMatch(other -> other.status() == Candidate.Status.RECOVERED);
    }

    /** Whether it ranks first, overall or for a condition. The same fault on several members ranks together. */
    boolean leads(Candidate candidate) {
        return Stream.concat(Stream.of(candidates.get(0).id()), explanations.values().stream())
                .anyMatch(first -> candidate.is(first.cause()));
    }
}
