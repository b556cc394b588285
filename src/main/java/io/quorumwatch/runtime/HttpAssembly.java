package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.guard.Advisor;
import io.quorumwatch.guard.GuardServer;
import io.quorumwatch.history.History;
import io.quorumwatch.history.HistoryRecorder;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.metrics.GuardCollector;
import io.quorumwatch.metrics.MetricsHandler;
import io.quorumwatch.source.logs.LogIntake;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.web.AlertLinks;
import io.quorumwatch.web.FleetSources;
import io.quorumwatch.web.HealthPort;
import io.quorumwatch.web.HostedApi;
import io.quorumwatch.web.OwnerService;
import io.quorumwatch.web.RestartAdvisor;
import io.quorumwatch.web.RouteSet;
import io.quorumwatch.web.WebFace;
import io.quorumwatch.web.WebLimits;
import io.quorumwatch.web.WebSettings;
import io.quorumwatch.web.WebSources;
import io.quorumwatch.web.WriteSettings;
import io.quorumwatch.web.push.FleetLogIntake;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the HTTP server and the services behind it: history, links and, in a fleet, the endpoints for other agents. */
final class HttpAssembly {

    private final WebFace face;
    private final HostedApi hosted;
    private final HistoryRecorder recorder;
    private final @Nullable HealthPort healthPort;
    private final AlertLinks links;
    private final WriteSettings writes;
    private final @Nullable GuardServer guard;
    private final List<Deployable> services = new ArrayList<>();

    /** The fleet is null for a single agent. */
    HttpAssembly(
            AgentConfig config,
            WebConfig web,
            List<RouteSet> routes,
            WatcherRegistry registered,
            Outputs outputs,
            Sources sources,
            @Nullable FleetSources fleet,
            AgentClock clock) {
        links = new AlertLinks(config, web, registered::conditions);
        writes = new WriteSettings(config.http());
        services.add(new AcknowledgementExpiry(outputs.board().activity(), clock));
        History history = outputs.history();
        ClusterSamples samples = new ClusterSamples(
                history.records(), outputs.clusterSnapshots(), outputs.board(), outputs.maintenance()::schedule, fleet);
        recorder = new HistoryRecorder(
                history, outputs.snapshot(), outputs.clusterSnapshots(), samples::at, outputs.stateDirectory(), clock);
        LogIntake logs = sources::door;
        if (fleet != null) {
            FleetLogIntake forwarding = new FleetLogIntake(fleet, logs, clock);
            services.add(forwarding);
            logs = forwarding;
        }
        WebSources served = new WebSources(
                outputs.snapshot(),
                outputs.clusterSnapshots(),
                outputs.board(),
                new MetricsHandler(outputs.metrics()),
                logs,
                Stream.concat(routes.stream(), Stream.of(links, writes)).toList(),
                sources.details(),
                history,
                outputs.maintenance(),
                fleet);
        if (fleet != null) {
            services.add(new OwnerService(served, fleet.transport(), clock));
            services.add(new RecordExchange(history.records(), fleet.transport(), clock));
        }

        GuardCollector decisions = new GuardCollector();
        guard = config.guard() == null
                ? null
                : new GuardServer(
                        config.guard(),
                        vertx -> Advisor.of(new RestartAdvisor(vertx, served, clock)),
                        decisions,
                        outputs.selfReport()::guardBypassed,
                        outputs.selfReport()::deletedWithoutReview,
                        outputs.selfReport()::removalsStalled,
                        clock);
        if (guard != null) {
            outputs.metrics().include(decisions);
        }
        ListenAddress probes = config.http().healthListen();
        healthPort = probes == null ? null : new HealthPort(probes, served, clock);
        hosted = new HostedApi(served, clock);
        face = new WebFace(
                new WebSettings(config.http().host(), config.http().port(), web, WebLimits.DEFAULT),
                served,
                links::configuredUrl,
                clock);

        outputs.notifier().useBaseUrl(() -> links.baseUrl(face::actualPort));
    }

    HostedApi hosted() {
        return hosted;
    }

    /** Starts before the outputs, because a restored incident reads its cluster's record. */
    HistoryRecorder recorder() {
        return recorder;
    }

    WebFace face() {
        return face;
    }

    /** The port for probes, if it is on. */
    List<HealthPort> healthPort() {
        return Stream.ofNullable(healthPort).toList();
    }

    /** The verticles that also run without an HTTP server, because other agents may serve this one's clusters. */
    List<Deployable> services() {
        return List.copyOf(services);
    }

    /** The admission webhook, if it is on. */
    List<GuardServer> guard() {
        return Stream.ofNullable(guard).toList();
    }

    /** Applies a reloaded configuration to links, the runbook and the guard. */
    Future<?> reload(AgentConfig next) {
        links.reload(next);
        writes.reload(next.http());
        return guard == null ? Future.succeededFuture() : guard.reload(next.guard());
    }
}
