package io.quorumwatch.subscriber;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.Service;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Internal: answers {@link Addresses#CLUSTER_REQUEST} from the agent's snapshots.
 *
 * @hidden
 */
public final class ClusterEndpoint extends VerticleBase {

    private final Supplier<HealthReport> health;
    private final Supplier<List<Incident>> openIncidents;
    private final Function<String, JsonObject> members;

    public ClusterEndpoint(
            Supplier<HealthReport> health,
            Supplier<List<Incident>> openIncidents,
            Function<String, JsonObject> members) {
        this.members = members;
        this.health = health;
        this.openIncidents = openIncidents;
    }

    @Override
    public Future<?> start() {
        return vertx.eventBus().consumer(Addresses.CLUSTER_REQUEST, this::reply).completion();
    }

    private void reply(Message<Object> request) {
        if (!(request.body() instanceof String cluster)) {
            request.fail(400, "the body must be the name of a cluster");
            return;
        }
        Incident incident = openIncidents.get().stream()
                .filter(each -> each.watched().equals(cluster))
                .findFirst()
                .orElse(null);
        request.reply(
                report(cluster, health.get(), incident).consistent().toJson().mergeIn(members.apply(cluster)));
    }

    static ClusterReport report(String cluster, HealthReport health, @Nullable Incident incident) {
        SortedMap<String, ComponentHealth> components = Aggregate.partOf(health, cluster);
        ComponentHealth service = components.get(cluster + "/service");
        if (components.isEmpty()) {
            return ClusterReport.unknown(cluster, ClusterReport.NOT_WATCHED, incident);
        }
        HealthStatus status =
                Aggregate.of(components, health.generatedAt(), Map.of()).status();
        // The status of a cluster that is not critical is capped, so its components decide.
        ComponentHealth failing = service != null && !service.status().healthy()
                ? service
                : components.values().stream()
                        .filter(each -> !each.status().healthy())
                        .findFirst()
                        .orElse(null);
        if (failing == null) {
            // Health stays ready through an election, and a report must not contradict its own incident.
            Impact impact = incident == null ? null : incident.impact();
            return impact == null || impact.service() == Impact.Service.SERVING
                    ? new ClusterReport(cluster, Impact.Service.SERVING, status, null, incident)
                    : new ClusterReport(
                            cluster, Impact.Service.UNKNOWN, status, Service.Reason.UNCONFIRMED.word(), incident);
        }
        Impact.Service state = whileFailing(failing, failing.equals(service), incident);
        String reason = state == Impact.Service.SERVING ? null : failing.reason();
        return new ClusterReport(cluster, state, status, reason, incident);
    }

    /** A component that is not ready may only be blind, or count a page as an outage. The incident's impact tells those apart. */
    private static Impact.Service whileFailing(
            ComponentHealth failing, boolean isService, @Nullable Incident incident) {
        if (isService && Service.isFailure(failing.reason())) {
            return Impact.Service.NOT_SERVING;
        }
        Impact impact = incident == null ? null : incident.impact();
        if (impact == null
                || UnknownReason.STALE.word().equals(failing.reason())
                || (isService && impact.service() == Impact.Service.SERVING)) {
            return Impact.Service.UNKNOWN;
        }
        return impact.service();
    }
}
