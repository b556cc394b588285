package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Cause;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that a message can state: the one for its title, the further ones, and the absent voters. Pure. */
final class Faults {

    private final IncidentSummary summary;
    private final Incident incident;
    private final Observations observations;
    private final Situation leading;
    private final Clause main;

    Faults(IncidentSummary summary) {
        this.summary = summary;
        incident = summary.incident();
        observations = new Observations(summary);
        leading = summary.leading();
        main = selectMain();
    }

    /** The row's title. Without one, it is what is seen of the members, or else the most severe condition that the row accounts for. */
    Clause main() {
        return main;
    }

    /** The risks to data that the title does not name, and then up to this many further situations. */
    List<Clause> others(int limit) {
        List<String> data = summary.dataConditions().toList();
        Predicate<Situation> aboutData =
                each -> each.urgent() || each.explains().stream().anyMatch(data::contains);
        Set<String> stated = new HashSet<>(List.of("", main.text()));
        return Stream.of(
                        data.stream().filter(key -> !summary.isInTitle(key)).map(this::describeRiskToData),
                        Stream.of(titleOf(leading)),
                        summary.further().stream().filter(aboutData).map(Faults::titleOf),
                        summary.further().stream()
                                .filter(aboutData.negate())
                                .limit(limit)
                                .map(Faults::titleOf))
                .flatMap(clauses -> clauses)
                .filter(clause -> stated.add(clause.text()))
                .toList();
    }

    /** The members that the title of any situation is about. */
    Set<String> titled() {
        return Stream.concat(Stream.of(leading), summary.further().stream())
                .filter(each -> each.title() != null)
                .flatMap(each -> each.subjects().stream())
                .collect(Collectors.toSet());
    }

    /** The voters that do not respond while the cluster is down, or may be. */
    Set<String> absentVoters() {
        WatchPlan plan = summary.plan();
        boolean outage = summary.service() == Service.NOT_SERVING || summary.service() == Service.UNKNOWN;
        return incident.facts().stream()
                .filter(fact -> outage && fact.kind().isAbsence())
                .flatMap(fact -> fact.members().stream())
                .filter(member -> plan == null || plan.inCommittee(member))
                .collect(Collectors.toSet());
    }

    /** The clauses for those of the {@link #absentVoters} that the given ones do not name. */
    List<Clause> absencesBeyond(List<Clause> stated) {
        Set<String> named = stated.stream().flatMap(Clause::named).collect(Collectors.toCollection(HashSet::new));
        Set<String> absent = absentVoters();
        Predicate<Clause> addsVoter =
                clause -> clause.named().anyMatch(member -> absent.contains(member) && !named.contains(member));
        List<Clause> clauses = new ArrayList<>(summary.further().stream()
                .filter(each -> each.cause().equals(Cause.MEMBER_STOPPED))
                .map(Faults::titleOf)
                .filter(addsVoter)
                .toList());
        clauses.stream().flatMap(Clause::named).forEach(named::add);
        observations.absences(new HashSet<>(named)).stream().filter(addsVoter).forEach(clauses::add);
        return clauses;
    }

    /** Whether the main fault is only the state of a member, which would read as the reason for wrong data. A fenced member is one. */
    boolean isBesideRiskToData() {
        if (summary.service() != Service.DATA_AT_RISK || main.members().isEmpty()) {
            return false;
        }
        boolean aboutRisk = leading.urgent()
                || leading.row().equals("fenced")
                || summary.symptoms().stream()
                        .filter(leading::explains)
                        .map(IncidentCondition::condition)
                        .anyMatch(summary::canRiskData);
        return !aboutRisk || observed().filter(main::equals).isPresent();
    }

    private static Clause titleOf(Situation situation) {
        return new Clause(Objects.requireNonNullElse(situation.title(), ""), situation.subjects());
    }

    private Clause describeRiskToData(String condition) {
        boolean present = incident.conditions().stream()
                .anyMatch(each -> each.condition().equals(condition) && each.firing() && !each.recovering());
        String reading = summary.describe(condition, incident.conditions());
        String past = summary.isLossOfData(condition)
                ? "an earlier reading showed that " + reading
                : "the reading \"" + reading + "\" has cleared, but data may still be at risk";
        return new Clause(present ? reading : past, List.of());
    }

    private Clause selectMain() {
        if (leading.title() != null && mayExplainImpact()) {
            return titleOf(leading);
        }
        Optional<Clause> observed = observed();
        List<String> unstated = summary.unstatedSymptoms()
                .filter(each -> leading.explains().isEmpty() || leading.explains(each))
                .map(IncidentCondition::condition)
                .toList();
        if (!mayExplainImpact()) {
            return observed.orElseGet(this::lastResort);
        }
        // A row about a condition states that, whatever else is seen.
        return (unstated.contains(leading.cause()) ? Optional.of(describe(leading.cause())) : observed)
                .or(() -> unstated.stream().findFirst().map(this::describe))
                .orElseGet(this::lastResort);
    }

    /** The first thing that is seen of the members which no other situation is about. */
    private Optional<Clause> observed() {
        Set<String> others = new HashSet<>(titled());
        Situation.of(incident).stream()
                .filter(each -> leading.explainsOutage() && each.proven() && !each.explainsOutage())
                .forEach(each -> others.addAll(each.subjects()));
        leading.subjects().forEach(others::remove);
        return observations.except(others).stream().findFirst().map(this::aboutMemberOfStep);
    }

    /** While the cluster serves, the last row's step is about the one member that dropped out. The title must not name only others. */
    private Clause aboutMemberOfStep(Clause clause) {
        List<String> dropped = incident.conditions().stream()
                .filter(each -> each.firing() && each.condition().equals(Condition.MEMBER_NOT_SERVING.key()))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .toList();
        Impact impact = incident.impact();
        boolean aboutOthers = leading.row().equals("observed")
                && impact != null
                && impact.service() == Service.SERVING
                && dropped.size() == 1
                && !impact.members().isEmpty()
                && !impact.members().containsKey(dropped.get(0));
        return aboutOthers ? new Clause(dropped.get(0) + " failed to serve its clients earlier", dropped) : clause;
    }

    private Clause lastResort() {
        String leadership = summary.facts().leadership();
        return leadership.isEmpty()
                ? summary.statedByImpact().map(this::describe).orElse(Clause.NONE)
                : new Clause(leadership, List.of());
    }

    /** The title of an outage gives a reason, so a situation that cannot stop the service is only a further fault. */
    private boolean mayExplainImpact() {
        return summary.service() != Service.NOT_SERVING
                || leading.urgent()
                || leading.explainsOutage()
                || leading.explains().stream().anyMatch(summary::canStopService);
    }

    private Clause describe(String condition) {
        return new Clause(
                summary.describe(condition, summary.symptoms()),
                IncidentSummary.subjectsOf(condition, summary.symptoms()));
    }
}
