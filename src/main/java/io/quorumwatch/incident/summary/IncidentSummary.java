package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.internal.ErrorBarrier;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One snapshot of an incident, with the texts that its cluster's profile gives it.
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

    /** Returns the message's title and facts, followed by the detail that it has no room for. */
    public String text() {
        return new MessageComposer(this).inFull();
    }

    /** Returns the incident with its {@link #text}, or without one if that throws. */
    public Incident attached(ErrorBarrier barrier) {
        return barrier.call("the incident summary", () -> incident.withSummary(text()), () -> incident);
    }

    /** The situation that gives the title and the step. */
    public Situation leading() {
        return Situation.leading(Situation.of(incident), incident.conditions());
    }

    /** The other situations that state a fault of their own, in the order of the table. */
    List<Situation> further() {
        Situation leading = leading();
        return Situation.of(incident).stream()
                .filter(each -> !each.equals(leading) && each.title() != null)
                .filter(each -> each.proven() || each.explains().contains(each.cause()))
                .filter(each -> !leading.urgent()
                        || each.subjects().isEmpty()
                        || !each.subjects().equals(leading.subjects()))
                .filter(each -> each.explains().isEmpty()
                        || incident.conditions().stream()
                                .filter(IncidentCondition::unplanned)
                                .anyMatch(each::explains))
                .toList();
    }

    /** Returns the whole procedure of each situation that the text names, that of the message's step first. */
    public String nextSteps() {
        return Stream.concat(Stream.of(leading()), further().stream())
                .map(Situation::next)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** The conditions that are observed now, the most severe first. */
    public List<IncidentCondition> symptoms() {
        return incident.conditions().stream()
                .filter(each -> each.firing() && !each.recovering())
                .toList();
    }

    /** Describes each kind of symptom that {@link #text} does not mention, once. */
    public String otherSymptoms() {
        String text = text();
        return unstatedSymptoms()
                .map(each -> describe(each.condition(), symptoms()))
                .distinct()
                .filter(clause -> !text.contains(clause))
                .collect(Collectors.joining("; "));
    }

    /** The conditions that threaten data now, and those that have shown a loss in this incident. */
    public Stream<String> dataConditions() {
        Stream<String> threats = incident.conditions().stream()
                .filter(each -> incident.resolved()
                        || isLossOfData(each.condition())
                        || (each.firing() && (!each.recovering() || each.severity() == Severity.CRITICAL)))
                .map(IncidentCondition::condition)
                .filter(this::threatensData);
        Stream<String> losses = facts().facts(Set.of(Kind.DATA_LOST)).flatMap(fact -> Stream.ofNullable(fact.detail()));
        return Stream.concat(losses, threats).distinct();
    }

    /** Whether several sides may have accepted writes during this incident. */
    boolean hadSplit() {
        return facts().facts(Set.of(Kind.SPLIT)).findAny().isPresent();
    }

    /** Whether committed data was lost during this incident. */
    boolean lostData() {
        return dataConditions().anyMatch(this::isLossOfData);
    }

    boolean isLossOfData(String condition) {
        return plan == null
                ? Condition.isLossOfData(condition)
                : Runbook.of(plan.catalogue()).isLossOfData(condition);
    }

    private boolean threatensData(String condition) {
        return plan == null
                ? isLossOfData(condition) || condition.equals(Condition.HISTORY_DIVERGING.key())
                : Runbook.of(plan.catalogue()).threatensData(condition);
    }

    /** Whether the condition can be the reason why a cluster that still responds may serve wrong data. */
    boolean canRiskData(String condition) {
        return threatensData(condition) || (!STATED_BY_FACTS.contains(condition) && canStopService(condition));
    }

    boolean canStopService(String condition) {
        return plan == null
                || STATED_BY_FACTS.contains(condition)
                || plan.availability(condition) != Availability.AFFECTED;
    }

    /** Whether the title of a situation states the condition. */
    boolean isInTitle(String condition) {
        return Stream.concat(Stream.of(leading()), further().stream())
                .filter(each -> each.title() != null)
                .anyMatch(each -> {
                    CauseSpec spec =
                            plan == null ? null : Runbook.of(plan.catalogue()).cause(each.cause());
                    return each.cause().equals(condition)
                            || (spec != null && spec.when().contains(condition));
                });
    }

    /** The symptoms that neither a title nor the facts state. */
    Stream<IncidentCondition> unstatedSymptoms() {
        boolean linksStated = facts().has(Kind.LINK_DOWN);
        return symptoms().stream()
                .filter(each -> !isInTitle(each.condition()))
                .filter(each -> incident.impact() == null || !STATED_BY_FACTS.contains(each.condition()))
                .filter(each -> !linksStated || !OF_LINKS.contains(each.condition()));
    }

    /** How close the cluster is to losing its quorum; empty if it has a margin, or if that is not known. */
    String quorum() {
        Impact impact = incident.impact();
        String voters = impact == null ? "" : impactText(impact).quorum();
        return voters.isEmpty() && lacksMargin()
                ? Prose.sentence(describe(Condition.QUORUM_MARGIN.key(), symptoms()))
                : voters;
    }

    /** A condition that the facts usually state and that is still true, for a title that has nothing else to say. */
    Optional<String> statedByImpact() {
        return symptoms().stream()
                .map(IncidentCondition::condition)
                .filter(key -> key.equals(Condition.QUORUM_MARGIN.key()) ? lacksMargin() : service() != Service.SERVING)
                .filter(key -> STATED_BY_FACTS.contains(key) && !key.equals(Condition.CLUSTER_NOT_READY.key()))
                .findFirst();
    }

    private boolean lacksMargin() {
        return service() == Service.SERVING
                && facts().has(Kind.NO_MARGIN)
                && symptoms().stream().anyMatch(each -> each.condition().equals(Condition.QUORUM_MARGIN.key()));
    }

    ImpactText impactText(Impact impact) {
        return new ImpactText(
                impact,
                plan == null ? ServiceNeeds.Kind.MAJORITY : plan.serviceNeeds().kind());
    }

    /** What the incident was about, for a reader who has no earlier message. */
    String pastSymptom() {
        return incident.conditions().stream()
                .map(IncidentCondition::condition)
                .min(Comparator.comparing(Condition.CLUSTER_NOT_READY.key()::equals))
                .map(key -> "The last symptom was: " + describe(key, incident.conditions()) + ".")
                .orElse("");
    }

    Service service() {
        Impact impact = incident.impact();
        return impact == null ? Service.SERVING : impact.service();
    }

    /** When the outage that the title states began; empty if it states none. */
    public Optional<Instant> downSince() {
        return facts().facts(Set.of(Kind.OUTAGE))
                .filter(fact -> service() == Service.NOT_SERVING)
                .flatMap(fact -> Stream.ofNullable(fact.since()))
                .findFirst();
    }

    Durations durations() {
        return Objects.requireNonNullElse(incident.durations(), Durations.ZERO);
    }

    FactText facts() {
        return new FactText(incident, plan == null ? "leader" : plan.catalogue().term("leader"));
    }

    static List<String> subjectsOf(String key, List<IncidentCondition> conditions) {
        return conditions.stream()
                .filter(each -> each.condition().equals(key))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .sorted()
                .toList();
    }

    String describe(String key, List<IncidentCondition> conditions) {
        List<String> subjects = subjectsOf(key, conditions);
        return Prose.about(
                plan == null
                        ? key
                        : Prose.clause(plan.text().summary(key, subjects.size() == 1 ? subjects.get(0) : null)),
                subjects);
    }
}
