package io.quorumwatch;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.WebConfig;
import io.quorumwatch.health.history.History;
import io.quorumwatch.health.history.HistoryRecorder;
import io.quorumwatch.metrics.MetricsHandler;
import io.quorumwatch.source.logs.PushDoor;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.web.AlertLinks;
import io.quorumwatch.web.FleetSources;
import io.quorumwatch.web.LogIntake;
import io.quorumwatch.web.OwnerService;
import io.quorumwatch.web.RouteSet;
import io.quorumwatch.web.WebFace;
import io.quorumwatch.web.WebLimits;
import io.quorumwatch.web.WebSettings;
import io.quorumwatch.web.WebSources;
import io.quorumwatch.web.push.FleetLogIntake;
import io.quorumwatch.web.push.PushedLog;
import io.vertx.core.Deployable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the HTTP server and the services behind it: history, links and, in a fleet, the endpoints for other agents. */
final class HttpAssembly {

    private final WebFace face;
    private final AlertLinks links;
    private final List<Deployable> services = new ArrayList<>();

    /** The fleet is null for a single agent. */
    public HttpAssembly(
            AgentConfig config,
            WebConfig web,
            List<RouteSet> routes,
            Subscribers subscribers,
            Sources sources,
            @Nullable FleetSources fleet,
            AgentClock clock) {
        links = new AlertLinks(config, web);
        History history = new History();
        services.add(new HistoryRecorder(
                history,
                subscribers.snapshot(),
                subscribers.clusterSnapshots(),
                config.agent().journalDirectory(),
                clock));

        LogIntake logs = localLogs(sources);
        if (fleet != null) {
            FleetLogIntake forwarding = new FleetLogIntake(fleet, logs, clock);
            services.add(forwarding);
            logs = forwarding;
        }
        WebSources served = new WebSources(
                subscribers.snapshot(),
                subscribers.clusterSnapshots(),
                subscribers.board(),
                new MetricsHandler(subscribers.metrics()),
                logs,
                Stream.concat(routes.stream(), Stream.of(links)).toList(),
                sources.details(),
                history,
                subscribers.maintenance(),
                fleet);
        if (fleet != null) {
            services.add(new OwnerService(served, fleet.transport(), clock));
        }

        face = new WebFace(
                new WebSettings(config.http().host(), config.http().port(), web, WebLimits.DEFAULT), served, clock);

        subscribers.notifier().useBaseUrl(() -> links.baseUrl(face::actualPort));
    }

    private static LogIntake localLogs(Sources sources) {
        return (cluster, member) -> {
            PushDoor door = sources.door(cluster, member);
            return door == null ? null : new PushedLog(door);
        };
    }

    public WebFace face() {
        return face;
    }

    /** The verticles that also run without an HTTP server, because other agents may serve this one's clusters. */
    public List<Deployable> services() {
        return List.copyOf(services);
    }

    /** Applies a reloaded configuration to links and the runbook. */
    public void reload(AgentConfig next) {
        links.reload(next);
    }
}
