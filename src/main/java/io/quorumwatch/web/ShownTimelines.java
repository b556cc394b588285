package io.quorumwatch.web;

import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.history.RecentService;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The timeline of each cluster, from the agent whose health is shown. So every agent of a fleet records the availability of all clusters. */
public record ShownTimelines(
        ClusterSnapshots local, @Nullable FleetSources fleet) {

    /** The field of a {@link ClusterSummary}. It has no end time, so that it changes only with the service. */
    static final String FIELD = "timeline";

    static JsonObject encode(ServiceTimeline timeline) {
        JsonObject json = new JsonObject();
        RecentService.of(timeline).starts().forEach((start, kind) -> json.put(start.toString(), kind.name()));
        return json;
    }

    /** By cluster name. A cluster that only an agent of an older release watches has none. */
    public Map<String, RecentService> at(Instant now) {
        Map<String, RecentService> timelines = new HashMap<>();
        local.all()
                .forEach((name, cluster) ->
                        timelines.put(name, RecentService.of(cluster.state().timeline())));
        if (fleet != null) {
            String self = fleet.transport().self();
            fleet.view()
                    .get()
                    .clusters()
                    .forEach((name, cluster) -> cluster.watchers().stream()
                            .findFirst()
                            .filter(shown -> !shown.agent().equals(self)
                                    && shown.summary().getValue(FIELD) instanceof JsonObject)
                            .ifPresent(shown -> timelines.put(name, decode(shown, now))));
        }
        return timelines;
    }

    private static RecentService decode(FleetView.Watcher watcher, Instant now) {
        NavigableMap<Long, Kind> starts = new TreeMap<>();
        for (Map.Entry<String, Object> period : watcher.summary().getJsonObject(FIELD)) {
            Kind kind = Stream.of(Kind.values())
                    .filter(each -> each.name().equals(period.getValue()))
                    .findFirst()
                    .orElse(Kind.UNSEEN);
            starts.put(Long.valueOf(period.getKey()), kind);
        }
        return new RecentService(watcher.agent(), starts, now.getEpochSecond());
    }
}
