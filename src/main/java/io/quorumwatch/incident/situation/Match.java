package io.quorumwatch.incident.situation;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.incident.diagnosis.Candidate;
import io.quorumwatch.incident.diagnosis.Procedures;
import java.util.List;
import java.util.stream.Stream;

/**
 * The findings for which a row matches, which share a title and a remedy.
 *
 * @param leads the conditions that no earlier match accounts for
 * @param explainsOutage whether it accounts for {@code cluster-not-ready}
 */
record Match(Row row, List<Candidate> findings, List<Verdict> leads, boolean explainsOutage) {

    /** The situation before restart advice, which reads it. It has no procedure yet. */
    Situation situation(Scene scene, Procedures procedures) {
        Candidate first = findings.get(0);
        Stream<Verdict> explained =
                first.is(Cause.UNKNOWN) ? leads.stream() : findings.stream().flatMap(each -> each.explained().stream());
        Titles titles = new Titles(scene, this);
        return new Situation(
                row.name(),
                first.id().cause(),
                subjects(),
                Stream.concat(
                                explained.map(Verdict::condition),
                                Stream.of(Condition.CLUSTER_NOT_READY.key()).filter(key -> explainsOutage))
                        .distinct()
                        .sorted()
                        .toList(),
                titles.title(),
                titles.fact(),
                "",
                null,
                procedures.restarts(findings, noted()),
                first.isProven(),
                false,
                isUrgent(scene));
    }

    boolean isUrgent(Scene scene) {
        return row.urgent() || scene.threatensData(findings.get(0));
    }

    /** The conditions whose notes belong to its procedure. */
    List<Verdict> noted() {
        return leads.stream().filter(verdict -> !verdict.recovering()).toList();
    }

    List<String> subjects() {
        return findings.stream()
                .flatMap(Candidate::subjects)
                .distinct()
                .sorted()
                .toList();
    }
}
