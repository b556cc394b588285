package io.quorumwatch.incident;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Service;
import java.time.Instant;
import java.util.List;

/**
 * What one evaluation shows of an outage. Health and verdicts arrive separately, so either is enough.
 *
 * @param present whether the cluster is not ready, or is about to be reported so
 * @param proven whether it is known to fail, and not merely unseen
 * @param paged whether a condition that means an outage pages. It must not wake the person under an alert of its own
 */
record OutageSigns(boolean present, boolean proven, boolean paged) {

    static final OutageSigns PAGING = new OutageSigns(true, true, true);

    static OutageSigns of(ClusterState state, Readiness readiness, List<Verdict> firing, Instant now) {
        WatchPlan plan = state.plan();
        HealthPolicy policy = HealthPolicy.of(plan);
        // With not-ready-on-page, a cluster that serves is not ready. That must not use up the alert of a real outage.
        List<String> reasons = readiness.reasons().values().stream()
                .filter(reason -> plan.condition(reason) == null || plan.availability(reason) != Availability.AFFECTED)
                .toList();
        Service service = state.service(now);
        List<Verdict> pages = firing.stream()
                .filter(each -> each.firing() && each.severity().pages() && !each.recovering())
                .filter(each -> policy.addsOutage(each) || explainsOutage(each, plan, service, !reasons.isEmpty()))
                .toList();
        boolean proven = reasons.stream().anyMatch(Service::isFailure)
                || firing.stream()
                        .map(Verdict::condition)
                        .anyMatch(key -> policy.meansOutage(key) && reasons.contains(key))
                || pages.stream()
                        .anyMatch(each -> !Condition.WATCHER_BLIND.isOf(each)
                                && plan.availability(each.condition()) == Availability.NOT_READY);
        return new OutageSigns(!reasons.isEmpty() || !pages.isEmpty(), proven, !pages.isEmpty());
    }

    /** A lost quorum can page within the election allowance. The agent can be partly blind while a cluster serves or elects. */
    private static boolean explainsOutage(Verdict page, WatchPlan plan, Service service, boolean notReady) {
        if (!HealthPolicy.explainsService(page.condition())
                || plan.availability(page.condition()) == Availability.AFFECTED) {
            return false;
        }
        if (Condition.WATCHER_BLIND.isOf(page)) {
            return notReady
                    && !service.ready()
                    && !service.fails()
                    && !page.evidence().containsKey(Figures.REJECTING);
        }
        return notReady || service.fails() || service.reason() == Service.Reason.UNCONFIRMED;
    }
}
