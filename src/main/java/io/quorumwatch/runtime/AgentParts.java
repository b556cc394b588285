package io.quorumwatch.runtime;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.backup.BackupTracker;
import io.quorumwatch.backup.BackupWatchers;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.metrics.DetailCollector;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.discovery.DiscoveryListener;
import io.quorumwatch.source.discovery.DiscoverySettings;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.registered.RegisteredRules;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.web.AcknowledgeRoute;
import io.quorumwatch.web.BackupRoute;
import io.quorumwatch.web.RouteSet;
import io.vertx.core.Deployable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the parts of one agent and connects them. It starts none of them. */
final class AgentParts {

    private static final Logger logger = LoggerFactory.getLogger("io.quorumwatch.Agent");

    /** The settings that only a restart changes, without clusters. */
    final AgentConfig atStart;

    final AgentClock clock;
    final Profiles profiles;
    final StateKeeper stateKeeper;
    final MemberDiscovery discovery;
    final Sources sources;
    final OwnRaftMembers raftMembers = new OwnRaftMembers();
    final ActiveConfig active;
    final Watchers watchers;
    final WatcherRegistry registered;
    final SelfMonitor selfMonitor;
    final BackupTracker backupTracker;
    final Outputs outputs;
    final HttpAssembly http;
    final @Nullable FleetAssembly fleet;

    private final BackupWatchers backups;
    private final Lifecycle lifecycle;

    AgentParts(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<RouteSet> routes,
            WatcherRegistry registered,
            @Nullable FleetTransport transport,
            Lifecycle lifecycle) {
        this.lifecycle = lifecycle;
        Prerequisites.check(config, profiles, transport != null);
        this.clock = clock;
        this.profiles = profiles;
        this.registered = registered;
        Path statePath = config.agent().journalDirectory();
        StateDirectory state = statePath == null ? null : new StateDirectory(statePath);
        stateKeeper = new StateKeeper(state, clock);
        backupTracker = new BackupTracker(config, state, transport, clock);
        backups = new BackupWatchers(registered, backupTracker);
        configureWatchers(config);
        atStart = config.withClusters(List.of());
        // In a fleet, another agent may have a server.
        WatchPlans plans = new WatchPlans(profiles, registered, config.http().enabled() || transport != null);
        watchers = new Watchers(clock, ConcernRules.ALL, ConcernRules.universes(List.of()));
        outputs = new Outputs(config, state, plans, registry, watchers.self(), transport, clock);
        watchers.useDroppedVoters(plan -> outputs.history()
                .records()
                .droppedVoters(
                        plan.watched(),
                        ClusterMemory.of(plan, Instant.MIN, null, List.of()).addresses()));
        for (Deployable verticle : watchers.verticles()) {
            if (verticle instanceof ConcernWatcher watcher) {
                watcher.useBarrier(outputs.barrier());
                watcher.include(new RegisteredRules(registered));
            }
        }
        selfMonitor = new SelfMonitor(
                clock, this::logs, this::longestHandshakeWait, outputs.barrier(), outputs.health(), outputs.metrics());
        discovery = new MemberDiscovery(
                cluster -> MemberLists.terms(profiles, cluster),
                new DiscoveryResults(),
                DiscoverySettings.usual(),
                clock,
                state);
        discovery.useFormerLeaders(new SplitBrainReports(
                outputs.clusterSnapshots()::verdicts,
                outputs.board()::open,
                outputs.selfReport()::isRiskUndelivered,
                clock::nanos));
        sources = new Sources(
                profiles, state, () -> lifecycle.vertx().eventBus(), discovery.observing(selfMonitor), clock);
        outputs.metrics().include(new DetailCollector(sources.details()));
        active = new ActiveConfig(config, plans, outputs, watchers, sources, selfMonitor, clock);
        outputs.health().configure(ClusterChanges.names(config), Set.of());
        fleet = transport == null
                ? null
                : new FleetAssembly(
                        transport, new WatchPlans(profiles, registered), outputs, sources, active, discovery, clock);
        List<RouteSet> more = new ArrayList<>(routes);
        more.add(new BackupRoute(outputs.maintenance(), backupTracker::report, clock));
        more.add(new AcknowledgeRoute(outputs.maintenance(), outputs.board(), outputs.activity()::flush, clock));
        http = new HttpAssembly(
                config, web, more, registered, outputs, sources, fleet == null ? null : fleet.sources(), clock);
    }

    void configureWatchers(AgentConfig config) {
        backups.retain(config);
        registered.configure(config.clusters().stream()
                .collect(Collectors.toMap(
                        ClusterConfig::name,
                        cluster -> profiles.profile(cluster).catalogue())));
        backups.register(config);
    }

    private Duration longestHandshakeWait() {
        return sources.longestHandshakeWait();
    }

    private LogTally.Sum logs() {
        return sources.logs();
    }

    private final class DiscoveryResults implements DiscoveryListener {

        @Override
        public void found(AgentConfig requested, AgentConfig found) {
            // A change during the start would begin without the restored state.
            lifecycle.whileRunning(() -> applyFound(requested, found));
        }

        private void applyFound(AgentConfig requested, AgentConfig found) {
            // Results for a replaced configuration are dropped: discovery reports them again for the new one.
            if (active.isRequested(requested)) {
                active.apply(found)
                        .onSuccess(done -> logger.atInfo()
                                .addKeyValue("members", found.memberCount())
                                .log("members_changed"))
                        .onFailure(failure -> logger.error("members_change_failed", failure));
            }
        }

        @Override
        public void noted(int standing, Map<DiscoveryFailure, Long> counted) {
            if (selfMonitor.reportsDiscovery()
                    || active.requested().clusters().stream().anyMatch(cluster -> cluster.discover() != null)) {
                selfMonitor.noteDiscovery(standing, counted);
            }
        }
    }
}
