package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.metrics.ExportedConditions;
import io.quorumwatch.notify.PagerAndChat;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one agent's pager, chat, health and metrics show of one cluster, and the promises that must hold at every moment of that. */
final class SettingsOutcome {

    /** Collecting the metrics costs more than an evaluation. */
    private static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    final List<Instant> chat = new ArrayList<>();
    final List<String> violations = new ArrayList<>();
    final List<String> history = new ArrayList<>();

    /** Whether a chat message has said that a majority has stopped. */
    boolean reportedStoppedMajority;

    private final ReplayedAgent agent;
    private final WatchPlan plan;
    private final Instant start;
    private final PagerAndChat receivers;
    private final ExportedConditions metrics;
    private final List<String> serviceChanges = new ArrayList<>();
    private Service service = Service.NOT_SCRAPED;
    private @Nullable Incident open;
    private Instant checkedAt = Instant.EPOCH;

    SettingsOutcome(ReplayedAgent agent, WatchPlan plan, Instant start) {
        this.agent = agent;
        this.plan = plan;
        this.start = start;
        receivers = new PagerAndChat(plan, start, this::onChat);
        metrics = new ExportedConditions(plan, agent.snapshots());
    }

    List<Instant> wakes() {
        return receivers.wakes();
    }

    /** Call before the agent gets a reading, so that the receivers get what was due before it. */
    void advanceTo(Instant time) {
        receivers.advanceTo(time);
    }

    void accept(Incident incident) {
        receivers.advanceTo(incident.at());
        var unused = passOnWaits();
        open = incident.resolved() ? null : incident;
        metrics.update(incident);
        receivers.update(incident);
        List<String> conditions = firing().map(each -> each.condition() + " " + Objects.toString(each.subject(), "")
                        + " " + each.severity().word() + (each.recovering() ? " recovering" : ""))
                .toList();
        note(incident.at(), conditions + " " + Situation.of(incident).get(0).cause());
    }

    /** Call after the agent has evaluated a reading. */
    void check(Instant now) {
        WaitResults waits = passOnWaits();
        noteService(now);
        if ((open == null && waits.results().isEmpty()) || now.isBefore(checkedAt.plus(CHECK_EVERY))) {
            return;
        }
        checkedAt = now;
        Map<String, Severity> exported = metrics.firing(now);
        exported.forEach((condition, severity) -> {
            boolean ordersMessages = waits.results().stream()
                    .anyMatch(each ->
                            each.verdict().condition().equals(condition) && each.waitsFor(WaitResult.Reason.CHORE));
            // A partition's page waits in the incident until it is known whether clients fail.
            Severity least = condition.equals(Condition.PARTITION.key()) ? Severity.WARNING : severity;
            if (severity != Severity.INFO
                    && !ordersMessages
                    && firing().noneMatch(each -> isAtLeast(each, condition, least))) {
                violate(now, "only the metric has " + condition + " as a " + severity.word());
            }
        });
        firing().filter(each -> !each.recovering() && isTrue(each))
                .filter(each -> !exported.containsKey(each.condition()))
                .forEach(each -> violate(now, "only the incident has " + each.topic()));
    }

    private void noteService(Instant now) {
        Service next = agent.state(plan.watched()).service(now);
        if (!next.equals(service)) {
            service = next;
            serviceChanges.add(second(now) + " " + Objects.toString(next.reason(), "SERVES"));
        }
    }

    private WaitResults passOnWaits() {
        WaitResults waits = agent.waitResults(plan.watched());
        metrics.update(waits);
        receivers.update(waits);
        return waits;
    }

    private static boolean isAtLeast(IncidentCondition condition, String key, Severity severity) {
        return condition.condition().equals(key) && condition.severity().compareTo(severity) >= 0;
    }

    /** The incident keeps a condition that cannot be evaluated, or that has returned and is pending. The metric does not. */
    private boolean isTrue(IncidentCondition condition) {
        Verdict verdict =
                agent.snapshots().verdicts(plan.watched()).verdict(condition.condition(), condition.subject());
        return verdict != null
                && (verdict.firing()
                        || (Condition.MEMBER_DOWN.isOf(verdict) && verdict.state() == VerdictState.PENDING));
    }

    private Stream<IncidentCondition> firing() {
        return Stream.ofNullable(open)
                .flatMap(each -> each.conditions().stream())
                .filter(IncidentCondition::firing);
    }

    private void onChat(Instant at) {
        chat.add(at);
        note(at, "chat");
        if (saysMajorityStopped()) {
            reportedStoppedMajority = true;
            if (Readiness.of(agent.health().report(at), plan.watched()).ready()) {
                violate(at, "health is 200 while chat says that a majority has stopped");
            }
        }
    }

    private boolean saysMajorityStopped() {
        if (open == null || !plan.needsQuorum()) {
            return false;
        }
        Situation title = Situation.of(open).get(0);
        Membership membership = agent.state(plan.watched()).membership();
        long stopped =
                title.subjects().stream().filter(membership.voters()::contains).count();
        return title.cause().equals(Cause.MEMBER_STOPPED)
                && title.proven()
                && membership.votes() - stopped < membership.majority();
    }

    private void violate(Instant at, String violation) {
        violations.add(violation);
        note(at, "VIOLATION: " + violation);
    }

    void note(Instant at, String event) {
        if (history.isEmpty() || !history.get(history.size() - 1).endsWith(" " + event)) {
            history.add(second(at) + " " + event);
        }
    }

    long second(Instant at) {
        return Duration.between(start, at).toSeconds();
    }

    @Override
    public String toString() {
        return "wakes at " + wakes().stream().map(this::second).toList() + ", service " + serviceChanges + "\n  "
                + String.join("\n  ", history);
    }
}
