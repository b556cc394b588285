package io.quorumwatch.web;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.Service;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** The option {@code unknown=keep}, with which a probe passes while the agent merely cannot see. */
final class UnknownHealth {

    static final String KEEP = "unknown=keep";

    /** A reason that is not listed keeps its 503. {@code cluster-not-ready} only repeats the other components. */
    private static final Set<String> CANNOT_SEE = Set.of(
            Service.Reason.CANNOT_SEE.word(),
            UnknownReason.STALE.word(),
            UnknownReason.NOT_LOOKED_YET.word(),
            Condition.WATCHER_BLIND.key(),
            Condition.CLUSTER_NOT_READY.key());

    private UnknownHealth() {}

    /** Whether the request has the option, and the cluster is not ready only because the agent cannot see it. */
    static boolean keeps(RoutingContext request, HealthReport report) {
        return ProbeQuery.has(request, KEEP) && isOnlyUnseen(report, request.pathParam("cluster"));
    }

    static boolean isOnlyUnseen(HealthReport report, String cluster) {
        return report.status() != HealthStatus.SHUTTING_DOWN
                && Aggregate.partOf(report, cluster).values().stream()
                        .allMatch(each -> each.status().healthy()
                                || CANNOT_SEE.contains(String.valueOf(each.reason()))
                                || each.details().containsKey(Figures.ONLY_UNSEEN));
    }
}
