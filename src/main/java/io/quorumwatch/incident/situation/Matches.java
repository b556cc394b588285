package io.quorumwatch.incident.situation;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.incident.diagnosis.Candidate;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.incident.diagnosis.Procedure;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.restart.RestartApprovals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run of the table. A row is left out if it adds nothing: it accounts for no further condition, and proves no fault of another member. */
public final class Matches {

    private final Scene scene;
    private final boolean outage;
    private final Procedures procedures;
    private final List<Match> matches = new ArrayList<>();
    private final List<Situation> situations;

    /** Runs the table. */
    public Matches(Scene scene, Procedures procedures) {
        this.scene = scene;
        outage = scene.isDown()
                || scene.published().stream()
                        .anyMatch(each -> each.firing()
                                && !each.recovering()
                                && each.condition().equals(Condition.CLUSTER_NOT_READY.key()));
        this.procedures = procedures;
        for (Row row : SituationTable.rows()) {
            row.predicate()
                    .apply(scene)
                    .filter(this::isNew)
                    .collect(Collectors.groupingBy(this::likeness, LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .forEach(group -> add(row, group));
        }
        situations = matches.stream()
                .map(match -> match.situation(scene, procedures))
                .toList();
    }

    /** The situations with the restarts that they permit, but without steps; never empty. */
    public List<Situation> situations() {
        return situations;
    }

    /** The findings of the matches, in the order of the table. */
    public List<CauseId> findings() {
        return matches.stream()
                .flatMap(match -> match.findings().stream())
                .map(Candidate::id)
                .toList();
    }

    /**
     * The situations with the steps that restart advice allows.
     *
     * @param titled the members or links that the message's title is about
     */
    public List<Situation> withSteps(RestartApprovals approvals, List<String> titled) {
        Situation leading = Situation.leading(situations, scene.published());
        boolean explained = situations.stream()
                .anyMatch(each -> each.proven() && each.explainsOutage() && !isLoopBesideSplit(each));
        List<String> leaderless = explained ? List.of() : scene.leaderlessMajority();
        return IntStream.range(0, matches.size())
                .mapToObj(index -> {
                    Match match = matches.get(index);
                    Procedure procedure = procedures.writeObserved(
                            match.findings(),
                            match.noted(),
                            match.explainsOutage() ? leaderless : List.of(),
                            situations.get(index).equals(leading) ? titled : List.of(),
                            approvals);
                    return situations.get(index).withStep(procedure.text(), procedure.first(), procedure.disruptive());
                })
                .toList();
    }

    /** Whether the voters that do not loop have lost links among themselves. The loop is then not the only fault. */
    private boolean isLoopBesideSplit(Situation situation) {
        if (!situation.cause().equals(Condition.CRASH_LOOP.key())) {
            return false;
        }
        List<String> others = scene.leaderlessMajority().stream()
                .filter(voter -> !situation.subjects().contains(voter))
                .toList();
        return !procedures.disconnected(others).isEmpty();
    }

    private void add(Row row, List<Candidate> group) {
        if (group.stream().anyMatch(this::addsSomething)) {
            List<Verdict> leads =
                    group.stream().flatMap(this::unaccounted).distinct().toList();
            matches.add(new Match(row, group, leads, group.stream().anyMatch(this::explainsOutage)));
        }
    }

    private List<Object> likeness(Candidate finding) {
        return List.of(
                Headlines.of(scene.file().plan().catalogue()).keyOf(finding, scene.file()),
                finding.isProven(),
                scene.votes(finding));
    }

    /** A condition is no fault of its own where an earlier row accounts for it. */
    private boolean isNew(Candidate finding) {
        return matches.stream()
                        .flatMap(match -> match.findings().stream())
                        .noneMatch(each -> each.id().equals(finding.id()))
                && (finding.basis() == Basis.PROOF || finding.basis() == Basis.INFERENCE || addsSomething(finding));
    }

    private boolean addsSomething(Candidate finding) {
        boolean aboutOtherMember = finding.basis() == Basis.PROOF
                && matches.stream()
                        .flatMap(match -> match.subjects().stream())
                        .noneMatch(name -> name.equals(finding.id().subject()));
        return unaccounted(finding).findAny().isPresent()
                || aboutOtherMember
                // Restart advice learns of a fence from its row.
                || finding.id().cause().equals(scene.stopped().get(finding.id().subject()))
                || (explainsOutage(finding) && matches.stream().noneMatch(Match::explainsOutage))
                || (matches.isEmpty() && finding.is(Cause.UNKNOWN));
    }

    private boolean explainsOutage(Candidate finding) {
        return outage
                && (scene.canStopService(finding)
                        || finding.is(Cause.UNKNOWN)
                        || finding.is(Condition.LEADER_ABSENT.key())
                        || (finding.is(Condition.OUTAGES_REPEATED.key()) && scene.isBetweenOutages()));
    }

    private Stream<Verdict> unaccounted(Candidate finding) {
        return finding.explained().stream()
                .filter(verdict ->
                        matches.stream().noneMatch(match -> match.leads().contains(verdict)));
    }
}
