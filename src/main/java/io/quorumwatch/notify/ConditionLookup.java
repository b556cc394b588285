package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.CauseGuide;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.internal.ErrorBarrier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the conditions of one cluster, with its configured thresholds and its system's terms.
 *
 * @param plan null if the cluster is not configured; the built-in definitions apply then
 * @param barrier guards the texts that are derived from them
 */
public record ConditionLookup(@Nullable WatchPlan plan, ErrorBarrier barrier) {

    /** Returns something derived from the incident's summary, or the fallback if that throws. */
    <T> T summarize(Incident incident, Function<IncidentSummary, T> use, Supplier<T> fallback) {
        return barrier.call("the incident summary", () -> use.apply(new IncidentSummary(incident, plan)), fallback);
    }

    /** A condition without a definition, such as a rule removed by a reload, goes to on-call instead of being dropped. */
    Audience audience(IncidentCondition condition) {
        return audience(condition.condition());
    }

    Audience audience(String condition) {
        ConditionSpec spec = plan == null ? Condition.ofKey(condition) : plan.condition(condition);
        return spec == null ? Audience.ON_CALL : spec.audience();
    }

    boolean meansOutage(IncidentCondition condition) {
        return plan == null || plan.availability(condition.condition()) != Availability.AFFECTED;
    }

    boolean mayFollowFromStop(IncidentCondition condition) {
        CauseSpec stopped = plan == null ? null : Runbook.of(plan.catalogue()).cause(Cause.MEMBER_STOPPED);
        return stopped != null && stopped.explains().contains(condition.condition());
    }

    /** Whether the conditions are the same, or signs of the same risk to data, such as a split brain. */
    boolean areOneRisk(String condition, String other) {
        return condition.equals(other)
                || (plan != null
                        && Runbook.of(plan.catalogue()).causes().stream()
                                .anyMatch(each ->
                                        each.dataAtRisk() && each.when().containsAll(List.of(condition, other))));
    }

    boolean isLossOfData(String condition) {
        return plan != null && Runbook.of(plan.catalogue()).isLossOfData(condition);
    }

    /** Whether the condition was true at that time, and its pending period had yet to end. */
    boolean wasPendingAt(IncidentCondition condition, Instant time) {
        ConditionSpec spec = plan == null ? null : plan.condition(condition.condition());
        Timing timing = plan == null || spec == null ? null : plan.timing(spec);
        Duration pending = timing == null ? null : timing.pageAfter();
        return pending != null
                && !time.isBefore(condition.since())
                && time.isBefore(condition.since().plus(pending));
    }

    /** Whether the generated runbook lists the cause, which it does if an enabled condition can lead to it. */
    boolean hasRunbookSection(String cause) {
        return plan != null && CauseGuide.causes(plan).contains(cause);
    }

    String description(IncidentCondition condition) {
        return plan == null ? "" : plan.text().description(condition.condition(), condition.subject());
    }

    /** The audiences that the plan's conditions can notify, in their natural order. */
    static Stream<Audience> audiencesOf(WatchPlan plan) {
        return plan.enabled().stream().map(ConditionSpec::audience).distinct().sorted();
    }
}
