package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the agent's own failures into an incident. Only receivers see it; the bus and the API have health components for these. Pure. */
final class AgentIncident {

    static final String FLEET_INCOMPLETE = "fleet-incomplete";

    private static final String AGENT_OVERLOADED = "agent-overloaded";
    private static final String INTERNAL_ERROR = "internal-error";
    private static final String STATE_DAMAGED = "state-damaged";
    private static final String REMOVAL_STALLED = "removal-stalled";

    /** Longer than a restart of an agent takes. */
    static final Duration FLEET_PENDING_PERIOD = Duration.ofSeconds(90);

    /** A mistake that is corrected at once needs no message. */
    private static final Duration RELOAD_PENDING_PERIOD = Duration.ofMinutes(1);

    static final Duration RECOVERY_PERIOD = Duration.ofSeconds(30);

    private static final Map<String, String> STEPS = Map.of(
            Condition.NOTIFIER_FAILING.key(),
            "Check the receiver and its credentials with `quorumwatch notify test`, and reload the agent once it works. Run `quorumwatch status` to see the"
                    + " incidents that it may have missed.",
            Condition.JOURNAL_UNWRITABLE.key(),
            "Free disk space or fix the permissions of agent.journal-directory before you restart the agent.",
            Condition.MEMBER_LIMIT_EXCEEDED.key(),
            "Raise agent.max-members or the heap, whichever the message names, or move clusters to another agent. Until then, faults of those members go unnoticed.",
            Condition.CONFIG_RELOAD_FAILED.key(),
            "Run `quorumwatch check` on that file, correct the error and reload. Until then the previous configuration runs, and the agent may not start again.",
            Condition.GUARD_BYPASSED.key(),
            "Pause drains and rollouts. Search the API server's log for `failing open`, and check that it reaches the webhook.",
            STATE_DAMAGED,
            "Check the agent's disk and what the file held, such as windows or acknowledgements. Then delete the `.damaged-` copy to clear this warning.",
            INTERNAL_ERROR,
            "Search the agent's log for `internal_error`, which has the stack trace if something threw. Fix your own class, or report the bug.",
            AGENT_OVERLOADED,
            "Check the CPU load on the agent's host (`top`), and give the agent more CPU or raise poll-every. Until then, outages can be noticed late.",
            FLEET_INCOMPLETE,
            "If this agent reports an error of its own, such as a port in use, fix that. Otherwise start the missing agent or restore its network. If it is gone for good, remove it from fleet.peers.");

    /** An agent without an HTTP server is embedded, and its host may have neither a configuration file nor the command. */
    private static final String NOTIFIER_STEP_WITHOUT_COMMANDS =
            "Check the receiver and its credentials. Read the agent's health report to see the faults that the receiver may have missed.";

    private record Failure(IncidentCondition condition, String error, Instant lastSeen) {}

    private final String agent;
    private final SortedMap<Topic, Failure> failures = new TreeMap<>();

    /** The receivers of this alert that have rejected a message, and have accepted none since. While there is one, its end is no recovery. */
    private final Set<String> rejecting = new HashSet<>();

    /** When each receiver of this alert last lacked a page. */
    private final Map<String, Instant> missedPageAt = new HashMap<>();

    private @Nullable Instant incompleteSince;
    private @Nullable Instant reloadFailedSince;
    private @Nullable Incident open;
    private Instant evaluatedAt = Instant.MIN;
    private boolean hasCommands = true;

    AgentIncident(String agent) {
        this.agent = agent;
    }

    /** Sets whether its steps may name commands. */
    void useCommands(boolean available) {
        hasCommands = available;
    }

    String alias() {
        return ClusterConfig.AGENT + "/" + agent;
    }

    Map<String, String> labels() {
        return Map.of(ClusterConfig.AGENT, agent);
    }

    void setRejecting(String receiver, boolean rejects) {
        if (rejects) {
            rejecting.add(receiver);
        } else {
            rejecting.remove(receiver);
        }
    }

    /** Continues the alert of an earlier run. It does not say how its receivers failed, so each may still reject messages. */
    void restore(Incident earlier) {
        earlier.conditions().stream()
                .filter(AgentIncident::isReceiverFailure)
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .forEach(rejecting::add);
    }

    /** Ends the alert of an earlier run that this one has not reopened, and returns its resolution. */
    @Nullable
    Resolution endRestored() {
        Resolution resolution = resolution(rejecting);
        if (open == null) {
            rejecting.clear();
        }
        return resolution;
    }

    static boolean isReceiverFailure(IncidentCondition condition) {
        return condition.condition().equals(Condition.NOTIFIER_FAILING.key());
    }

    /**
     * It is a page once the receiver has missed one, because then nobody may know of an outage. A rejection can last for weeks, so it becomes
     * a warning again. That waits for the recovery period, or each relapse of the outage would page.
     */
    void receiverFails(String receiver, String error, boolean missesPage, Instant now) {
        if (missesPage) {
            missedPageAt.put(receiver, now);
        }
        Failure before = failures.get(new Topic(Condition.NOTIFIER_FAILING.key(), receiver));
        boolean paged = before != null && before.condition().severity().pages();
        boolean lowered =
                rejecting.contains(receiver) && isRecoveryPeriodOver(missedPageAt.getOrDefault(receiver, now), now);
        boolean pages = missesPage || (paged && !lowered);
        fails(Condition.NOTIFIER_FAILING.key(), receiver, pages ? Severity.PAGE : Severity.WARNING, error, now);
    }

    /** It is a warning, even if it paged while the receiver that covers it was failing too. */
    void coveredReceiverFails(String receiver, String error, Instant now) {
        fails(Condition.NOTIFIER_FAILING.key(), receiver, Severity.WARNING, error, now);
    }

    void journal(@Nullable String error, Instant now) {
        if (error != null) {
            fails(Condition.JOURNAL_UNWRITABLE.key(), agent, Severity.WARNING, error, now);
        }
    }

    void damagedState(@Nullable String files, Instant now) {
        if (files != null) {
            fails(STATE_DAMAGED, agent, Severity.WARNING, files, now);
        }
    }

    void memberLimit(@Nullable String problem, Instant now) {
        if (problem != null) {
            fails(Condition.MEMBER_LIMIT_EXCEEDED.key(), agent, Severity.WARNING, problem, now);
        }
    }

    void failedReload(@Nullable String location, Instant now) {
        reloadFailedSince = Instants.since(reloadFailedSince, location != null, now);
        if (location != null
                && reloadFailedSince != null
                && !now.isBefore(reloadFailedSince.plus(RELOAD_PENDING_PERIOD))) {
            fails(Condition.CONFIG_RELOAD_FAILED.key(), agent, Severity.WARNING, "see " + location, now);
        }
    }

    void unreviewedDeletion(@Nullable String description, Instant now) {
        if (description != null) {
            fails(Condition.GUARD_BYPASSED.key(), agent, Severity.WARNING, description, now);
        }
    }

    void internalErrors(Map<String, String> byPart, Instant now) {
        byPart.forEach((part, error) -> fails(INTERNAL_ERROR, part, Severity.WARNING, error, now));
    }

    void stalledRemovals(Map<String, String> stepsByPod, Instant now) {
        stepsByPod.forEach((pod, step) -> fails(REMOVAL_STALLED, pod, Severity.WARNING, step, now));
    }

    /** It is a page, because it replaces those of the clusters that the agent does not see. */
    void staleClusters(int clusters, Instant now) {
        if (clusters > 0) {
            String counted = clusters == 1 ? "1 cluster has" : clusters + " clusters have";
            fails(AGENT_OVERLOADED, agent, Severity.PAGE, counted + " had no current result for over a minute", now);
        }
    }

    /** Only the first agent opens this alert, and then it is the one to resolve it. */
    void fleet(@Nullable String missing, boolean first, Instant now) {
        incompleteSince = Instants.since(incompleteSince, missing != null, now);
        if (missing != null
                && incompleteSince != null
                && (failures.containsKey(new Topic(FLEET_INCOMPLETE, null))
                        || (first && !now.isBefore(incompleteSince.plus(FLEET_PENDING_PERIOD))))) {
            fails(FLEET_INCOMPLETE, null, Severity.WARNING, missing, now);
        }
    }

    private void fails(String condition, @Nullable String subject, Severity severity, String error, Instant now) {
        failures.compute(new Topic(condition, subject), (topic, before) -> {
            Instant since = before == null ? now : before.condition().since();
            return new Failure(new IncidentCondition(condition, subject, severity, since, true, null), error, now);
        });
    }

    /** Returns the incident if it has opened, changed or resolved since the last call. */
    @Nullable
    Incident evaluate(Instant now) {
        evaluatedAt = now;
        failures.values().removeIf(each -> isRecoveryPeriodOver(each.lastSeen(), now));
        Incident before = open;
        if (failures.isEmpty()) {
            return before == null ? null : resolve(before, now);
        }
        open = incident(
                before == null ? ClusterConfig.AGENT + "-" + agent + "-" + now.toEpochMilli() : before.id(),
                before == null ? now : before.openedAt(),
                now,
                failures.values());
        return before != null && before.conditions().equals(open.conditions()) ? null : open;
    }

    private static boolean isRecoveryPeriodOver(Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(RECOVERY_PERIOD) >= 0;
    }

    private Incident resolve(Incident incident, Instant now) {
        Incident resolved = incident.resolvedAs(resolution(rejecting), now);
        open = null;
        rejecting.clear();
        missedPageAt.clear();
        return resolved;
    }

    /** Without a resolution, a message says only that the alert has ended. */
    private static @Nullable Resolution resolution(Collection<String> stillRejecting) {
        return stillRejecting.isEmpty() ? Resolution.RECOVERED : null;
    }

    /** Whether the latest evaluation saw this failure, which otherwise only waits for its recovery period. */
    boolean isPresent(IncidentCondition condition) {
        Failure failure = failures.get(condition.topic());
        return failure != null && failure.lastSeen().equals(evaluatedAt);
    }

    /** Returns the incident as one receiver sees it, which is without its own failure. */
    Incident seenBy(String receiver, Incident incident) {
        if (incident.resolved()) {
            return incident;
        }
        List<String> othersRejecting =
                rejecting.stream().filter(each -> !each.equals(receiver)).toList();
        List<Failure> others = failures.values().stream()
                .filter(each -> !each.condition().topic().equals(new Topic(Condition.NOTIFIER_FAILING.key(), receiver)))
                .toList();
        return others.isEmpty()
                ? incident.resolvedAs(resolution(othersRejecting), incident.at())
                : incident(incident.id(), incident.openedAt(), incident.at(), others);
    }

    private Incident incident(String id, Instant openedAt, Instant at, Collection<Failure> failures) {
        List<Failure> sorted = failures.stream()
                .sorted(Comparator.comparing((Failure each) -> each.condition().severity())
                        .reversed())
                .toList();
        List<IncidentCondition> conditions =
                sorted.stream().map(Failure::condition).toList();
        return new Incident(
                ClusterConfig.AGENT,
                id,
                IncidentState.CHANGED,
                at,
                openedAt,
                null,
                conditions.get(0).severity(),
                conditions,
                sorted.stream().map(this::cause).toList());
    }

    private RankedCause cause(Failure failure) {
        String key = failure.condition().condition();
        String subject = failure.condition().subject();
        boolean stalled = key.equals(REMOVAL_STALLED);
        String headline = switch (key) {
            case INTERNAL_ERROR ->
                "the agent has an internal error in " + subject + ", which "
                        + failure.error().replace(subject + " ", "");
            case AGENT_OVERLOADED -> "the agent " + subject + " is short of CPU and skips scrapes";
            case STATE_DAMAGED -> "the agent " + subject + " found a damaged state file";
            case REMOVAL_STALLED -> "the removal of the pod " + subject + " has stalled";
            default -> null;
        };
        return new RankedCause(
                        key,
                        Likelihood.VERY_LIKELY,
                        Stream.ofNullable(subject).toList(),
                        stalled ? List.of() : List.of(failure.error()),
                        List.of(),
                        List.of(),
                        stalled ? failure.error() : step(key),
                        List.of(key),
                        false,
                        headline,
                        false,
                        false,
                        List.of(),
                        false,
                        null)
                .asProven();
    }

    private String step(String condition) {
        return !hasCommands && condition.equals(Condition.NOTIFIER_FAILING.key())
                ? NOTIFIER_STEP_WITHOUT_COMMANDS
                : Objects.requireNonNull(STEPS.get(condition));
    }
}
