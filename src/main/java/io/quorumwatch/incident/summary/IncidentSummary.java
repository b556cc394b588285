package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.incident.diagnosis.Cause;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An incident as a colleague would report it: impact and cause first. All texts come from one snapshot of the incident, and leave out
 * the conditions that its impact has overtaken, so they cannot contradict each other.
 *
 * @param plan null if the cluster is no longer configured
 */
public record IncidentSummary(Incident incident, @Nullable WatchPlan plan) {

    private static final String NO_CAUSE = "The cause is not known yet.";

    /** The impact says these more precisely. */
    private static final Set<String> STATED_BY_IMPACT =
            Set.of(Condition.MEMBER_DOWN.key(), Condition.MEMBER_NOT_SERVING.key(), Condition.CLUSTER_NOT_READY.key());

    /** Returns the headline and the sentences that complete it. */
    public String text() {
        Stream<String> sentences = incident.resolved() ? resolution() : report();
        return sentences.filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    }

    /** Returns the step for each present cause that the text names. Harmless steps come first: a disruptive one may need them done. */
    public String nextSteps() {

        return Stream.concat(Stream.of(cause()), presentCauses().stream())
                .sorted(Comparator.comparing(RankedCause::disruptive))
                .map(RankedCause::next)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** The cause that the text leads with. Planned work does not explain what is notified in spite of it. */
    public RankedCause cause() {
        List<RankedCause> causes = causes();
        return Stream.concat(causes.stream().filter(this::fitsImpact), causes.stream())
                .findFirst()
                .orElse(incident.firstCause());
    }

    /** The causes of the conditions that are notified, the most important first. Alternative explanations are left out. */
    public List<RankedCause> causes() {
        Set<String> notified = incident.conditions().stream()
                .filter(IncidentCondition::unplanned)
                .map(IncidentCondition::condition)
                .collect(Collectors.toSet());
        return incident.causes().stream()
                .filter(cause -> !cause.alternative() && !cause.cause().equals(Cause.PLANNED_WORK))
                .filter(cause -> cause.explains().stream().anyMatch(notified::contains))
                .toList();
    }

    /** The conditions that fire and agree with the impact, the most severe first. */
    public List<IncidentCondition> symptoms() {
        return incident.conditions().stream()
                .filter(each -> each.firing() && !isOvertaken(each))
                .toList();
    }

    /** Describes each kind of symptom that {@link #text} does not mention, once. */
    public String otherSymptoms() {
        String text = text();
        return symptoms().stream()
                .map(IncidentCondition::condition)
                .distinct()
                .filter(key -> !isStatedByImpact(key))
                .filter(key ->
                        causes().stream().noneMatch(cause -> cause.cause().equals(key)))
                .map(key -> describe(key, symptoms()))
                .filter(symptom -> !text.contains(symptom))
                .collect(Collectors.joining("; "));
    }

    private Stream<String> report() {
        List<String> faults = faults();
        boolean explained = fitsImpact(cause());
        int stated = explained && !faults.isEmpty() ? 1 : 0;
        String others = faults.size() == stated
                ? ""
                : "Also, " + String.join("; ", faults.subList(stated, faults.size())) + ".";
        return Stream.of(
                headline(stated == 0 ? "" : faults.get(0)),
                pastOutage(),
                quorum(),
                explained ? origin(faults) : NO_CAUSE,
                others);
    }

    /** An older fault that stops nothing, such as an expiring certificate, must not be given as the reason for an outage. */
    private boolean fitsImpact(RankedCause cause) {
        Impact impact = incident.impact();
        if (plan == null || impact == null || impact.service() != Service.NOT_SERVING || cause.headline() == null) {
            return true;
        }
        CauseSpec spec = Runbook.of(plan.catalogue()).cause(cause.cause());
        for (String key : spec == null ? cause.explains() : spec.explains()) {
            if (STATED_BY_IMPACT.contains(key) || plan.availability(key) != Availability.AFFECTED) {
                return true;
            }
        }
        return cause.explains().stream().anyMatch(STATED_BY_IMPACT::contains);
    }

    private String headline(String fault) {
        String cluster = incident.watched();
        Impact impact = incident.impact();

        String because = fault.isEmpty() ? "." : ": " + fault + ".";
        if (impact == null) {
            return cluster + because;
        }
        String serving = cluster + (pastOutage().isEmpty() ? " is serving" : " is serving again");
        return switch (impact.service()) {
            case SERVING -> serving + (fault.isEmpty() ? "." : ", but " + fault + ".");
            case NOT_SERVING -> cluster + " is down" + because;
            case DATA_AT_RISK -> cluster + " may serve wrong data" + because;
            case UNKNOWN -> cluster + " may not be serving" + because;
        };
    }

    /** What is wrong now: the present cause or else what is observed, then the other causes, and the members that none of them names. */
    private List<String> faults() {
        List<RankedCause> present = presentCauses();
        Set<String> named =
                present.stream().flatMap(cause -> cause.subjects().stream()).collect(Collectors.toSet());
        Impact impact = incident.impact();
        String members = impact == null ? "" : new ImpactText(impact).members(named);
        Set<String> faults = new LinkedHashSet<>();
        if (!present.contains(cause())) {
            faults.add(observation(members));
        }
        present.forEach(cause -> faults.add(cause.headline()));
        faults.add(members);
        faults.remove("");
        return List.copyOf(faults);
    }

    private List<RankedCause> presentCauses() {
        return Stream.concat(Stream.of(cause()), causes().stream())
                .filter(cause -> cause.headline() != null && !cause.recovered())
                .toList();
    }

    /** The most severe symptom. Below a page, the state of the members says more. */
    private String observation(String members) {
        return symptoms().stream()
                .filter(each -> !isStatedByImpact(each.condition())
                        && (members.isEmpty() || each.severity().pages()))
                .findFirst()
                .map(each -> describe(each.condition(), symptoms()))
                .orElse(members);
    }

    private String quorum() {
        Impact impact = incident.impact();
        return impact == null ? "" : new ImpactText(impact).quorum();
    }

    /** What can be said of a cause that the headline does not name. */
    private String origin(List<String> faults) {
        RankedCause first = cause();
        if (first.recovered() && first.headline() != null) {
            return "Earlier, " + first.headline() + ".";
        }
        Impact impact = incident.impact();
        if (faults.isEmpty() && (impact == null || impact.service() == Service.SERVING)) {
            return pastSymptom();
        }
        return first.cause().equals(RankedCause.UNKNOWN) ? NO_CAUSE : "";
    }

    private String pastSymptom() {
        return incident.conditions().isEmpty()
                ? ""
                : "The alert was: " + describe(incident.conditions().get(0).condition(), incident.conditions()) + ".";
    }

    private String pastOutage() {
        Impact impact = incident.impact();
        Durations durations = incident.durations();
        return impact != null && impact.service() == Service.SERVING && durations != null && durations.downMs() > 0
                ? "It was down for " + Durations.format(durations.downMs()) + "."
                : "";
    }

    private Stream<String> resolution() {
        if (incident.resolution() == Resolution.REMOVED) {
            return Stream.of(incident.watched() + " is no longer monitored.");
        }
        String cause = incident.causes().stream()
                .filter(each -> !each.alternative()
                        && each.cause().equals(incident.firstCause().cause()))
                .flatMap(each -> Stream.ofNullable(each.headline()))
                .distinct()
                .collect(Collectors.joining(", and "));
        String about = cause.isEmpty() ? pastSymptom() : "Cause: " + cause + ".";
        if (incident.resolution() == null) {
            return Stream.of("This alert for " + incident.watched() + " has ended.", about);
        }
        Durations durations = incident.durations();
        return Stream.of(incident.watched() + " has recovered.", durations == null ? "" : durations.describe(), about);
    }

    /** A condition keeps firing for its recovery period, and while it cannot be evaluated. */
    private boolean isOvertaken(IncidentCondition condition) {
        Impact impact = incident.impact();
        String key = condition.condition();
        if (impact == null || plan == null) {
            return false;
        }
        if (key.equals(Condition.QUORUM_MARGIN.key())
                && (impact.service() != Service.SERVING
                        || (incident.causeOf(condition).recovered()
                                && impact.members().isEmpty()))) {
            return true;
        }
        return condition.recovering() || (impact.service() == Service.SERVING && HealthPolicy.explainsService(key));
    }

    private boolean isStatedByImpact(String key) {
        boolean aboutQuorum = key.equals(Condition.QUORUM_LOST.key()) || key.equals(Condition.QUORUM_MARGIN.key());
        return (incident.impact() != null && STATED_BY_IMPACT.contains(key)) || (aboutQuorum && !quorum().isEmpty());
    }

    private String describe(String key, List<IncidentCondition> conditions) {
        List<String> subjects = conditions.stream()
                .filter(each -> each.condition().equals(key))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .sorted()
                .toList();
        return Prose.about(
                plan == null
                        ? key
                        : Prose.clause(plan.text().summary(key, subjects.size() == 1 ? subjects.get(0) : null)),
                subjects);
    }
}
