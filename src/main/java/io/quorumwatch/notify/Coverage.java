package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.AlertLabels;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the pages of a failing receiver, and the news of its failure, still reach a person through the receivers that work. Pure. */
final class Coverage {

    /** One cluster's alerts for one audience, which is all that a {@code match} can select by. */
    private record Route(String cluster, Map<String, String> labels, Audience audience) {

        boolean reaches(Receiver receiver) {
            return receiver.routes(cluster, labels, audience);
        }
    }

    private final Collection<WatchPlan> plans;
    private final AlertLabels shared;
    private @Nullable List<Route> routes;

    Coverage(Collection<WatchPlan> plans, AlertLabels shared) {
        this.plans = plans;
        this.shared = shared;
    }

    Collection<WatchPlan> plans() {
        return plans;
    }

    /**
     * Nothing covers PagerDuty or a webhook, because either may be the only receiver that wakes a person. The failure of a covered receiver
     * is only a warning, so chat and mail also need a receiver that takes it.
     */
    boolean covers(Receiver failing, List<Receiver> working) {
        if (working.stream().anyMatch(failing::isReplicatedBy)) {
            return true;
        }
        return failing.role().isChatOrMail()
                && working.stream().anyMatch(Receiver::takesWarnings)
                && (working.stream().anyMatch(failing::sharesMailsWith) || pagersReplace(failing, working));
    }

    private boolean pagersReplace(Receiver failing, List<Receiver> working) {
        List<Receiver> pagers = working.stream()
                .filter(other -> other.role().isPager() && other.getsPageSeveritiesOf(failing))
                .toList();
        return !pagers.isEmpty()
                && routes().stream()
                        .filter(route -> route.reaches(failing))
                        .allMatch(route -> pagers.stream().anyMatch(route::reaches));
    }

    /** Lists them on first use, because they are needed only while a receiver fails. */
    private List<Route> routes() {
        if (routes == null) {
            routes = plans.stream().flatMap(this::routesOf).toList();
        }
        return routes;
    }

    private Stream<Route> routesOf(WatchPlan plan) {
        Map<String, String> labels = shared.with(plan.cluster().options().labels());
        return ConditionLookup.audiencesOf(plan).map(audience -> new Route(plan.watched(), labels, audience));
    }
}
