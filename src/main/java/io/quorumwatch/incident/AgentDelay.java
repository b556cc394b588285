package io.quorumwatch.incident;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster is unseen only because an overloaded agent has skipped its scrapes, or has not started them yet. That is one fault
 * of the agent, which has its own alert, so for a limited time it opens no incident for each cluster.
 *
 * <p>Such an agent may evaluate a cluster less than once a minute, so no decision depends on having seen the delay begin or end.
 */
final class AgentDelay implements Wait {

    /** After this long, the cluster counts as unseen, whatever the reason. */
    static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Set<String> LATE = Set.of(UnknownReason.STALE.word(), UnknownReason.NOT_LOOKED_YET.word());

    private @Nullable Instant lateSince;
    private boolean agentAtFault;
    private boolean skipped;
    private boolean explained;

    /** Whether an agent's own report says that it is short of CPU. */
    static boolean isOverloaded(HealthReport report) {
        ComponentHealth lag = report.components().get(ClusterConfig.AGENT + "/lag");
        return lag != null && lag.status() != HealthStatus.READY;
    }

    /** Call with each health report, and before each evaluation. */
    void update(ClusterState state, Readiness readiness, boolean agentOverloaded, Instant now) {
        boolean late =
                !readiness.ready() && LATE.containsAll(readiness.reasons().values());
        lateSince = late ? Instants.earlier(Objects.requireNonNullElse(lateSince, now), now) : null;
        skipped = agentOverloaded && readiness.reasons().containsValue(UnknownReason.STALE.word());
        agentAtFault = agentOverloaded
                && (lateSince == null || now.isBefore(lateSince.plus(LIMIT)))
                && !state.members().isEmpty()
                && state.members().stream().allMatch(member -> member.scrapeFailure() == null);
    }

    /** Whether the delay is the only reason that the cluster is not ready. */
    boolean explainsReadiness() {
        return agentAtFault && lateSince != null;
    }

    /** Whether skipped scrapes have left the cluster unseen for its pending period. The wait for a first scrape does not count. */
    boolean withholdsPage(WatchPlan plan, Instant now) {
        if (!skipped || lateSince == null) {
            return false;
        }
        Timing timing = plan.timing(Condition.CLUSTER_NOT_READY);
        Duration pending = timing == null ? null : timing.pageAfter();
        return pending != null && !now.isBefore(lateSince.plus(pending));
    }

    /** A verdict that was explained stays so through its recovery period. */
    @Override
    public List<WaitResult> apply(List<Verdict> firing, Evaluation evaluation) {
        explained = firing.stream().anyMatch(this::explains);
        Instant until = Objects.requireNonNullElse(lateSince, evaluation.now()).plus(LIMIT);
        return firing.stream()
                .map(WaitResult::of)
                .map(each -> explains(each.verdict()) ? each.withheld(Reason.AGENT_DELAY, until) : each)
                .toList();
    }

    /** Whether the verdict only says that scrapes are missing, or just were. */
    private boolean explains(Verdict verdict) {
        return (agentAtFault || (explained && verdict.recovering()))
                && Condition.WATCHER_BLIND.isOf(verdict)
                && !verdict.evidence().containsKey(Figures.REJECTING);
    }
}
