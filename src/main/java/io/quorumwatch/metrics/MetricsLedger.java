package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the metrics page tells. Messages of clusters and members that are not expected are ignored, so that labels are
 * bounded by the configuration whatever arrives. One thread updates it and any thread may collect. Each cluster has
 * its own lock, so an update waits at most for the snapshot of one cluster.
 */
public final class MetricsLedger {

    private final AgentLedger agent;
    private final ClusterSnapshots snapshots;
    private final Map<String, ClusterMeters> clusters = new ConcurrentHashMap<>();
    private final Map<MetricNames, FamilySamples> kept = new EnumMap<>(MetricNames.class);
    private volatile @Nullable HealthReport health;

    /**
     * @param version the agent's version
     * @param agent the agent's name
     * @param startedAt when its process started
     * @param snapshots the health aggregator's state, from which the gauges are read
     */
    public MetricsLedger(String version, String agent, Instant startedAt, ClusterSnapshots snapshots) {
        this.snapshots = snapshots;
        this.agent = new AgentLedger(version, agent, startedAt);
        count(MetricNames.CONFIG_RELOADS, 0, "ok");
        count(MetricNames.CONFIG_RELOADS, 0, "failed");
        count(MetricNames.PAUSES, 0);
    }

    /** Says what is watched from now on. Clusters and members that are not named any more lose all their series at once. */
    public void expect(Collection<MeteredCluster> watched) {
        clusters.keySet().retainAll(watched.stream().map(MeteredCluster::name).collect(Collectors.toSet()));
        for (MeteredCluster cluster : watched) {
            if (!clusters.containsKey(cluster.name())) {
                clusters.put(cluster.name(), new ClusterMeters(cluster));
            } else {
                in(cluster.name(), meters -> meters.expect(cluster));
            }
        }
    }

    /** Counts the scrape that produced this state. */
    public void update(ClusterState state) {
        in(state.plan().watched(), cluster -> cluster.update(state));
    }

    /** Stores which of the cluster's conditions count. */
    public void update(WaitResults waits) {
        in(waits.cluster(), cluster -> cluster.update(waits));
    }

    /** Counts the transitions and rounds in an update. */
    public void count(VerdictUpdate update) {
        in(update.watched(), cluster -> {
            for (Verdict verdict : update.verdicts()) {
                if (cluster.count(verdict) && verdict.firing()) {
                    agent.verdict(verdict);
                }
            }
        });
    }

    public void health(HealthReport report) {
        health = report;
    }

    public void doubt(AgentDoubt doubt) {
        if (doubt.reason().equals(AgentDoubt.PAUSED)) {
            count(MetricNames.PAUSES, 1);
        }
    }

    /** Bytes of a page that was read from a member of the cluster. */
    public void bytesRead(String watched, long bytes) {
        in(watched, cluster -> cluster.bytesRead(bytes));
    }

    /** How late a timer of an event loop fired. */
    public void loopLag(double seconds) {
        agent.loopLag(seconds);
    }

    /** From now on {@link #incident} is told of all that happens to incidents of the cluster. */
    public void followsIncidents(String watched) {
        in(watched, ClusterMeters::followsIncidents);
    }

    /** Something has happened to an incident. */
    public void incident(Incident incident) {
        in(incident.watched(), cluster -> cluster.incident(incident));
    }

    /**
     * Adds to one of the agent's own counters: notifications, journal writes, reloads. A part that starts adds 0 to each of its series,
     * so that they exist before anything has happened.
     *
     * @param labelValues one for each label of the family, in its order
     */
    public void count(MetricNames family, long more, String... labelValues) {
        agent.count(family, List.of(labelValues), more);
    }

    /** Takes away the series of this family that {@link #count} has made for a first label value which is not configured any more. */
    public void forget(MetricNames family, String firstLabelValue) {
        agent.forget(family, firstLabelValue);
    }

    /** Takes a snapshot of the families whose base names match. The series of one cluster are consistent with each other. */
    synchronized MetricSnapshots collect(Instant now, Predicate<String> names) {
        Map<MetricNames, FamilySamples> families = new EnumMap<>(MetricNames.class);
        for (MetricNames family : MetricNames.values()) {
            if (names.test(family.baseName()) && !InfoGauges.isRejected(family)) {
                families.put(family, kept.computeIfAbsent(family, FamilySamples::new));
            }
        }
        families.values().forEach(FamilySamples::begin);
        families.forEach(agent::collect);
        Optional.ofNullable(families.get(MetricNames.COMPONENT_STATUS)).ifPresent(this::collectComponents);
        // The library sorts samples by their labels, which is cheaper when they are partly in order.
        for (String watched : new TreeSet<>(clusters.keySet())) {
            in(watched, cluster -> {
                cluster.refresh(snapshots);
                families.forEach((family, samples) -> ClusterFamilies.collect(family, samples, cluster, now));
            });
        }
        return new MetricSnapshots(families.values().stream()
                .map(FamilySamples::snapshot)
                .filter(snapshot -> !snapshot.getDataPoints().isEmpty())
                .toList());
    }

    private void collectComponents(FamilySamples samples) {
        HealthReport report = health;
        if (report == null) {
            return;
        }
        for (ComponentHealth component : report.components().values()) {
            String[] path = component.name().split("/", -1);
            if (path.length == 2 && (path[0].equals(ClusterConfig.AGENT) || clusters.containsKey(path[0]))) {
                for (HealthStatus status : HealthStatus.values()) {
                    samples.add(status == component.status() ? 1 : 0, path[0], path[1], status.word());
                }
            }
        }
    }

    private void in(String watched, Consumer<ClusterMeters> change) {
        ClusterMeters cluster = clusters.get(watched);
        if (cluster != null) {
            synchronized (cluster) {
                change.accept(cluster);
            }
        }
    }
}
