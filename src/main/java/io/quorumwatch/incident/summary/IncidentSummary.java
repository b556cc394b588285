package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Cause;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.state.Serving;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one snapshot of an incident allows to be stated. Only a proven cause is named as the cause.
 *
 * @param plan null if the cluster is no longer configured
 */
public record IncidentSummary(Incident incident, @Nullable WatchPlan plan) {

    /** The impact and the facts state these as they are now, whereas a condition starts late and ends late. */
    private static final Set<String> STATED_BY_FACTS = Stream.of(
                    Condition.CLUSTER_NOT_READY,
                    Condition.NO_SERVING_MEMBER,
                    Condition.MEMBER_DOWN,
                    Condition.MEMBER_NOT_SERVING,
                    Condition.LEADER_ABSENT,
                    Condition.QUORUM_LOST,
                    Condition.QUORUM_MARGIN,
                    Condition.WATCHER_BLIND)
            .map(Condition::key)
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> OF_LINKS = Set.of(Condition.BOND_MISSING.key(), Condition.PARTITION.key());

    private static final Set<String> OF_HISTORY =
            Set.of(Condition.HISTORY_REWRITTEN.key(), Condition.HISTORY_DIVERGING.key());

    /** Returns the message's title and facts, followed by the detail that it has no room for. */
    public String text() {
        return new MessageComposer(this).inFull();
    }

    /** Returns the incident with its {@link #text}, or without one if that throws. */
    public Incident attached(ErrorBarrier barrier) {
        return barrier.call("the incident summary", () -> incident.withSummary(text()), () -> incident);
    }

    /** Returns the whole procedure of the message's step, and of each cause that the text names. */
    public String nextSteps() {
        List<RankedCause> ordered = new StepChoice(this).ordered();
        List<RankedCause> named = Stream.of(Stream.of(ordered.get(0), cause()), stated().stream(), guess().stream())
                .flatMap(causes -> causes)
                .toList();
        return ordered.stream()
                .filter(named::contains)
                .map(RankedCause::next)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** The first of {@link #causes}, which may be a guess or unknown. */
    public RankedCause cause() {
        return causes().stream().findFirst().orElse(incident.firstCause());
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

    /** The conditions that are observed now, the most severe first. */
    public List<IncidentCondition> symptoms() {
        return incident.conditions().stream()
                .filter(each -> each.firing() && !each.recovering())
                .toList();
    }

    /** Describes each kind of symptom that {@link #text} does not mention, once. */
    public String otherSymptoms() {
        Optional<String> mentioned = leadingSymptom();
        return unstatedSymptoms()
                .map(IncidentCondition::condition)
                .distinct()
                .filter(key -> !mentioned.equals(Optional.of(key)))
                .map(key -> describe(key, symptoms()))
                .collect(Collectors.joining("; "));
    }

    /** The present causes that may be stated as facts: those that are proven, or only put a condition into words. */
    List<RankedCause> stated() {
        return Stream.concat(Stream.of(cause()), causes().stream())
                .distinct()
                .filter(cause -> cause.headline() != null && !cause.recovered() && !cause.guessed())
                .filter(cause -> !isOutOfSight(cause))
                .toList();
    }

    /** A member that has stopped may be back by now, if the agent has lost sight of every member since. */
    private boolean isOutOfSight(RankedCause cause) {
        return cause.cause().equals(Cause.MEMBER_STOPPED)
                && service() == Service.UNKNOWN
                && plan != null
                && facts().members(Kind.SILENT).size() == plan.members().size();
    }

    /** Whether the fault itself is no longer observed, and its member only does not serve yet. */
    boolean isAftermath(RankedCause cause) {
        Impact impact = incident.impact();
        if (cause.cause().equals(Cause.MEMBER_STOPPED)) {
            Set<String> absent = Set.of(Serving.Reason.DOWN.word(), Serving.Reason.UNKNOWN.word());
            return impact != null
                    && !cause.subjects().isEmpty()
                    && cause.subjects().stream()
                            .map(impact.members()::get)
                            .allMatch(reason -> reason != null && !absent.contains(reason));
        }
        List<IncidentCondition> proofs = incident.conditions().stream()
                .filter(each -> isShownBy(cause, each.condition()))
                .filter(each -> each.subject() == null
                        || cause.subjects().isEmpty()
                        || cause.subjects().contains(each.subject()))
                .toList();
        return !proofs.isEmpty()
                && proofs.stream().noneMatch(each -> symptoms().contains(each) || threatensData(each.condition()));
    }

    boolean leadsWithCause() {
        return stated().contains(cause()) && mayExplainImpact(cause());
    }

    /** Whether the condition means that data is lost, differs between members or is about to be. */
    boolean threatensData(String condition) {
        return OF_HISTORY.contains(condition)
                || (plan != null && Runbook.of(plan.catalogue()).isDataAtRisk(condition));
    }

    /** Whether stating the cause also states the condition. */
    boolean isShownBy(RankedCause cause, String condition) {
        CauseSpec spec = plan == null ? null : Runbook.of(plan.catalogue()).cause(cause.cause());
        return cause.cause().equals(condition) || (spec != null && spec.when().contains(condition));
    }

    /** The headline of an outage gives a reason, so only a cause of something that can stop the service belongs in it. */
    boolean mayExplainImpact(RankedCause cause) {
        return service() != Service.NOT_SERVING || mayStopService(cause);
    }

    boolean mayStopService(RankedCause cause) {
        CauseSpec spec = plan == null ? null : Runbook.of(plan.catalogue()).cause(cause.cause());
        Stream<String> explainable =
                Stream.concat(cause.explains().stream(), spec == null ? Stream.empty() : spec.explains().stream());
        return explainable.anyMatch(this::canStopService);
    }

    private boolean canStopService(String condition) {
        return plan == null
                || STATED_BY_FACTS.contains(condition)
                || plan.availability(condition) != Availability.AFFECTED;
    }

    private boolean hasObservations() {
        return !new Observations(this).unexplained().isEmpty()
                || ((voters().isEmpty() || service() == Service.SERVING)
                        && !facts().leadership().isEmpty());
    }

    /** The condition in the headline: one that pages, or the most severe one if there is nothing else to say. */
    Optional<String> leadingSymptom() {
        if (leadsWithCause()) {
            return Optional.empty();
        }
        boolean alone = !hasObservations();
        return Stream.concat(
                        unstatedSymptoms()
                                .filter(each -> alone || each.severity().pages()),
                        symptoms().stream().filter(each -> alone && isStillTrue(each.condition())))
                .map(IncidentCondition::condition)
                .filter(key -> service() != Service.NOT_SERVING || canStopService(key))
                .findFirst();
    }

    /** A member's lost links say more than what follows from them, such as its lag. */
    boolean isOfUnlinkedMember(String condition) {
        return symptoms().stream()
                .filter(each -> each.condition().equals(condition))
                .allMatch(each -> facts().lacksLinks(each.subject()));
    }

    /** For a condition that the facts state, where they have no words of their own. */
    private boolean isStillTrue(String condition) {
        return condition.equals(Condition.QUORUM_MARGIN.key())
                ? facts().has(Kind.NO_MARGIN) && service() == Service.SERVING
                : service() != Service.SERVING
                        && STATED_BY_FACTS.contains(condition)
                        && !condition.equals(Condition.CLUSTER_NOT_READY.key());
    }

    Stream<IncidentCondition> unstatedSymptoms() {
        Set<String> restated = stated().stream().map(RankedCause::cause).collect(Collectors.toSet());
        boolean linksStated = facts().has(Kind.LINK_DOWN);
        return symptoms().stream()
                .filter(each -> !restated.contains(each.condition()))
                .filter(each -> incident.impact() == null || !STATED_BY_FACTS.contains(each.condition()))
                .filter(each -> !linksStated || !OF_LINKS.contains(each.condition()));
    }

    String quorum() {
        String voters = voters();
        boolean unstated = voters.isEmpty()
                && !leadingSymptom().equals(Optional.of(Condition.QUORUM_MARGIN.key()))
                && symptoms().stream().anyMatch(each -> each.condition().equals(Condition.QUORUM_MARGIN.key()))
                && isStillTrue(Condition.QUORUM_MARGIN.key());
        return unstated ? Prose.sentence(describe(Condition.QUORUM_MARGIN.key(), symptoms())) : voters;
    }

    ImpactText impactText(Impact impact) {
        return new ImpactText(
                impact,
                plan == null ? ServiceNeeds.Kind.MAJORITY : plan.serviceNeeds().kind());
    }

    private String voters() {
        Impact impact = incident.impact();
        return impact == null ? "" : impactText(impact).quorum();
    }

    /** The best guess, unless a proven cause leads and leaves no observation to explain. */
    Optional<RankedCause> guess() {
        return leadsWithCause() && cause().proven() && !hasObservations()
                ? Optional.empty()
                : causes().stream()
                        .filter(cause -> cause.guessed() && !cause.recovered() && cause.headline() != null)
                        .findFirst();
    }

    /** What was wrong, once nothing is. */
    String past() {
        RankedCause first = cause();
        if (!first.proven() || first.headline() == null) {
            return pastSymptom();
        }
        // The headline of a cause that is a condition may have no past tense.
        return (first.explains().contains(first.cause()) ? "The alert was: " : "Earlier, ")
                + new Observations(this).headline(first) + ".";
    }

    /** Empty after an outage: the downtime says more, and any one of its symptoms would be taken for the cause. */
    String pastSymptom() {
        if (durations().downMs() > 0) {
            return "";
        }
        return incident.conditions().stream()
                .map(IncidentCondition::condition)
                .min(Comparator.comparing(Condition.CLUSTER_NOT_READY.key()::equals))
                .map(key -> "The alert was: " + describe(key, incident.conditions()) + ".")
                .orElse("");
    }

    Service service() {
        Impact impact = incident.impact();
        return impact == null ? Service.SERVING : impact.service();
    }

    Durations durations() {
        return Objects.requireNonNullElse(incident.durations(), Durations.ZERO);
    }

    FactText facts() {
        return new FactText(incident, plan == null ? "leader" : plan.text().render("{term:leader}", null));
    }

    String describe(String key, List<IncidentCondition> conditions) {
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
