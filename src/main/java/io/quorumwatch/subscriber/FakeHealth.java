package io.quorumwatch.subscriber;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.member.Serving;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Internal: the current health of the {@link FakeCluster}s of a Vert.x instance. Immutable.
 *
 * @hidden
 */
public final class FakeHealth {

    public static final FakeHealth NONE = new FakeHealth(Map.of());

    private final Map<String, ClusterReply> clusters;

    private FakeHealth(Map<String, ClusterReply> clusters) {
        this.clusters = clusters;
    }

    /** Returns null unless the instance has a fake. */
    public static @Nullable FakeHealth of(Vertx vertx) {
        Map<String, ClusterReply> faked = OpenSubscriptions.of(vertx).faked();
        return faked.isEmpty() ? null : new FakeHealth(faked);
    }

    /** Whether an agent responds, and has scraped every cluster. */
    public boolean isAgentReady() {
        return !clusters.isEmpty()
                && clusters.values().stream()
                        .map(reply -> reply.report().reason())
                        .noneMatch(reason -> ClusterReport.NO_AGENT.equals(reason)
                                || UnknownReason.NOT_LOOKED_YET.word().equals(reason));
    }

    /** Each cluster has only the component {@code service}. Without an agent there are none. */
    public HealthReport report() {
        Instant now = Instant.now();
        SortedMap<String, ComponentHealth> components = new TreeMap<>();
        clusters.forEach((cluster, reply) -> {
            String name = cluster + "/service";
            ClusterReport report = reply.report();
            components.put(name, new ComponentHealth(name, report.status(), report.reason(), now, now, true, Map.of()));
        });
        boolean hasAgent = components.values().stream().noneMatch(each -> ClusterReport.NO_AGENT.equals(each.reason()));
        return Aggregate.of(hasAgent ? components : new TreeMap<>(), now, Map.of());
    }

    /** Returns the member's state as the API names it, or null if there is no such member. */
    public @Nullable String state(String cluster, String member) {
        ClusterReply reply = clusters.get(cluster);
        ClusterMembers.State state =
                reply == null ? null : reply.members().states().get(member);
        if (state == null) {
            return null;
        }
        return switch (state) {
            case SERVING -> Serving.SERVING;
            case NOT_SERVING -> new Serving(Serving.Reason.DOWN, null).state();
            case UNKNOWN -> Serving.UNKNOWN.state();
        };
    }
}
