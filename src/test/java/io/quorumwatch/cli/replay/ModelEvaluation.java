package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.Profiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The real parser, state, rules, health and incidents of one agent for an {@link EtcdModel}. */
public final class ModelEvaluation {

    private static final Profiles PROFILES = Profiles.load();

    private final ReplayedCluster cluster;
    private final ReplayedAgent agent;
    private @Nullable Incident latest;

    /** Starts from the state of an earlier evaluation, and passes each change of the incident to the consumer. */
    public ModelEvaluation(
            WatchPlan plan, ClusterMemory seed, @Nullable Incident resolved, Consumer<Incident> changes, Instant now) {
        ClusterConfig config = plan.cluster();
        cluster = new ReplayedCluster(
                config, PROFILES.readerFor(config), PROFILES.logReaderFor(config), same -> plan, family -> true);
        Consumer<BusMessage> messages = message -> {
            if (message instanceof Incident incident) {
                latest = incident;
                changes.accept(incident);
            }
        };
        agent = new ReplayedAgent(
                List.of(plan), List.of(), new ReplayedAgent.Listeners(messages, null, null, null, fold -> {}), now);
        Optional.ofNullable(resolved).ifPresent(agent::resume);
        cluster.resume(seed, null);
        agent.resume(seed, null, now);
        Optional.ofNullable(memory(now).open()).ifPresent(open -> messages.accept(open.in(IncidentState.CHANGED)));
    }

    /** The plan of the cluster {@code kv}, with default thresholds. */
    public static WatchPlan plan(int pollSeconds) {
        ClusterConfig config = VirtualWatch.config("""
                clusters:
                  - name: kv
                    profile: etcd
                    poll-every: %ds
                    members:
                      - {name: m0, metrics: 'http://m0.test'}
                      - {name: m1, metrics: 'http://m1.test'}
                      - {name: m2, metrics: 'http://m2.test'}
                """.formatted(pollSeconds));
        return PROFILES.profile(config).plan(config);
    }

    public void scrape(EtcdModel etcd, int member, Instant now) {
        scrape(etcd, member, now, false);
    }

    void scrape(EtcdModel etcd, int member, Instant now, boolean extra) {
        agent.advanceTo(now);
        agent.accept(cluster.read(etcd.scrape(member, now, extra)));
    }

    ReplayedAgent agent() {
        return agent;
    }

    public void useWindow(Maintenance window) {
        agent.useWindows(List.of(window));
    }

    public void resumeAfter(AgentDoubt pause) {
        agent.resumeAfter(pause);
    }

    public ClusterMemory memory(Instant now) {
        return agent.memory(cluster.name(), now);
    }

    public ClusterSnapshot snapshot() {
        return agent.snapshot(cluster.name());
    }

    public HealthReport health(Instant now) {
        return agent.health().report(now);
    }

    /** Sets the component by which an agent reports that it is short of CPU. */
    public void reportLag(Instant now) {
        agent.health().note("lag", HealthStatus.AFFECTED, "lagging", Map.of(), now);
    }

    public @Nullable Incident incident() {
        return latest;
    }
}
