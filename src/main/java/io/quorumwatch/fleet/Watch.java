package io.quorumwatch.fleet;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.incident.journal.ClusterMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One uninterrupted local evaluation of a cluster. It turns observations into the opinion that other agents receive. */
final class Watch {

    /** After this long an agent counts as ready anyway, so that a cluster that cannot be evaluated still gets its incident. */
    private static final Duration MAX_WARM_UP = Duration.ofSeconds(30);

    /** The figures in health details change with every scrape, so they are replicated only this often. */
    private static final Duration DETAILS_INTERVAL = Duration.ofSeconds(30);

    private final String id = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final SecondOpinion secondOpinion;
    private final @Nullable String inherited;
    private @Nullable Start pending;
    private @Nullable Opinion opinion;
    private @Nullable Incident linked;
    private @Nullable String partOf;
    private long startedNanos;
    private long healthNanos;

    /**
     * How to start a watch.
     *
     * @param checkpointFrom the agent that supplies the checkpoint, if any does
     */
    record Start(ClusterMemory seed, @Nullable String checkpointFrom) {}

    /**
     * Creates a watch.
     *
     * @param pending null if the evaluation is running already
     * @param from the open incident that it inherits
     */
    Watch(@Nullable Start pending, @Nullable SharedIncident from, long nanos) {
        this.pending = pending;
        inherited = from == null ? null : from.version();
        partOf = from == null ? null : from.id();
        linked = from == null ? null : from.incident();
        secondOpinion = new SecondOpinion(id, linked);
        startedNanos = nanos;
    }

    @Nullable
    Start pending() {
        return pending;
    }

    void started(long nanos) {
        pending = null;
        startedNanos = nanos;
    }

    @Nullable
    Opinion opinion() {
        return opinion;
    }

    /** Whether the opinion can change only with the observation, or with another agent's entry. */
    boolean isSettled() {
        return opinion != null && opinion.ready() && secondOpinion.isSettled();
    }

    boolean needsUpdate(long nanos) {
        return !isSettled() || hasOldDetails(nanos);
    }

    private boolean hasOldDetails(long nanos) {
        return nanos - healthNanos >= DETAILS_INTERVAL.toNanos();
    }

    void observe(
            @Nullable Observation local,
            Collection<Opinion> peers,
            @Nullable SharedIncident shared,
            Instant now,
            long nanos) {
        if (local == null || pending != null) {
            opinion = null;
            return;
        }
        SecondOpinion.Result result = secondOpinion.evaluate(
                local,
                peers.stream().filter(Opinion::ready).map(Opinion::reachability).toList(),
                now,
                nanos);
        link(local.open(), shared);
        boolean ready = (local.evaluated() && !repeatsInheritedOutage(local))
                || (opinion != null && opinion.ready())
                || nanos - startedNanos >= MAX_WARM_UP.plus(local.freshFor()).toNanos();
        opinion = new Opinion(
                id,
                ready,
                result.reachability(),
                health(local, nanos),
                local.summary(),
                result.incident(),
                result.verdicts(),
                partOf,
                inherited,
                local.checkpointed());
    }

    /**
     * Whether the local incident still has the outage that it was started with, although no scrape here has confirmed it. The fleet may have
     * ended that outage meanwhile, and would open it again.
     */
    private boolean repeatsInheritedOutage(Observation local) {
        Incident open = local.open();
        if (inherited == null || open == null) {
            return false;
        }
        ComponentHealth service = local.health().components().get(open.watched() + "/service");
        boolean unconfirmed =
                (service != null && UnknownReason.NOT_LOOKED_YET.word().equals(service.reason()))
                        || local.health().components().values().stream()
                                .allMatch(each -> each.status().healthy());
        return unconfirmed
                && open.conditions().stream()
                        .anyMatch(each ->
                                each.condition().equals(Outage.CONDITION) && each.firing() && !each.recovering());
    }

    private void link(@Nullable Incident open, @Nullable SharedIncident shared) {
        if (open == null || (linked != null && !linked.id().equals(open.id()))) {
            linked = null;
            partOf = null;
        }
        if (open == null || shared == null || shared.hasClosed(partOf)) {
            return;
        }
        if (shared.hasClosed(open.id()) || shared.open()) {
            linked = open;
            partOf = shared.hasClosed(open.id()) ? open.id() : shared.id();
        }
    }

    /** Whether the rules still fire for an incident that the fleet has resolved, or for this agent's own past network fault. */
    boolean isOutdated(@Nullable SharedIncident shared) {
        return secondOpinion.hasRecovered() || (shared != null && shared.hasClosed(partOf));
    }

    /** The verdicts that a restart of the evaluation keeps. A fault that still exists fires again after its pending period. */
    List<Verdict> validVerdicts(@Nullable SharedIncident shared) {
        List<Verdict> verdicts = opinion == null ? List.of() : opinion.verdicts();
        if (linked == null || shared == null || !shared.hasClosed(partOf)) {
            return verdicts;
        }
        Set<Topic> resolved =
                linked.conditions().stream().map(IncidentCondition::topic).collect(Collectors.toSet());
        return verdicts.stream()
                .filter(verdict -> !resolved.contains(verdict.topic()))
                .toList();
    }

    private HealthReport health(Observation local, long nanos) {
        if (opinion != null
                && !hasOldDetails(nanos)
                && opinion.summary().equals(local.summary())
                && Aggregate.changedComponents(opinion.health(), local.health()).isEmpty()) {
            return opinion.health();
        }
        healthNanos = nanos;
        return local.health();
    }
}
