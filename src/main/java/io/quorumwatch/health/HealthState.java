package io.quorumwatch.health;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The components of the health report: each cluster's service, one per cluster and concern, and the agent's own. Pure and not thread-safe. */
public final class HealthState {

    private static final String NO_COMPONENTS = "no-components";

    private final AgentIdentity identity;
    private final Map<String, ExpectedCluster> expected = new HashMap<>();
    private final Map<String, Map<String, ConcernHealth>> clusters = new HashMap<>();
    private final Map<String, ServiceHealth> services = new HashMap<>();
    private final SortedMap<String, Map<String, Object>> incidents = new TreeMap<>();
    private final Pauses pauses = new Pauses();
    private final AgentLoop loop;
    private final Map<String, Component> components = new LinkedHashMap<>();
    private final ReportComponents healths = new ReportComponents();
    private Heartbeats heartbeats = Heartbeats.NONE;

    /** Between these times, no component changes by itself. */
    private Instant reviewedAt = Instant.MIN;

    private Instant nextReview = Instant.MIN;

    private long edition;

    public HealthState(AgentIdentity identity, Instant now) {
        this.identity = identity;
        loop = new AgentLoop(now);
        add(loop, now);
    }

    /** Declares a cluster's concerns. Each is {@code not_ready} until its watcher reports, and those that stay keep their state. */
    public void expect(ExpectedCluster cluster, Instant now) {
        if (cluster.name().equals(ClusterConfig.AGENT)) {
            throw new IllegalArgumentException("a cluster cannot be called " + ClusterConfig.AGENT);
        }
        if (cluster.equals(expected.put(cluster.name(), cluster))) {
            return;
        }
        ServiceHealth service =
                services.computeIfAbsent(cluster.name(), name -> new ServiceHealth(cluster, pauses, now));
        service.configure(cluster);
        add(service, now);
        Map<String, ConcernHealth> concerns = clusters.computeIfAbsent(cluster.name(), name -> new HashMap<>());
        Map<String, Concern> wanted = cluster.components();
        for (String name : Set.copyOf(concerns.keySet())) {
            if (!wanted.containsKey(name)) {
                remove(concerns.remove(name));
            }
        }
        wanted.forEach((name, concern) -> {
            ConcernHealth component = concerns.computeIfAbsent(
                    name, added -> new ConcernHealth(cluster, added, concern, service, pauses, () -> heartbeats, now));
            component.configure(cluster);
            add(component, now);
        });
    }

    /** Removes every other cluster. */
    public void retain(Set<String> names) {
        incidents.keySet().retainAll(names);
        expected.keySet().retainAll(names);
        clusters.forEach((name, concerns) -> {
            if (!names.contains(name)) {
                concerns.values().forEach(this::remove);
                remove(services.remove(name));
            }
        });
        clusters.keySet().retainAll(names);
    }

    /** Ignores clusters and concerns that are not expected, so that a late update cannot bring one back. */
    public void accept(TableChange change) {
        VerdictUpdate update = change.update();
        for (ConcernHealth component :
                clusters.getOrDefault(update.watched(), Map.of()).values()) {
            if (component.accept(change)) {
                review(component, update.at());
            }
        }
    }

    /** A heartbeat can only end a silence. Ready components look it up when their silence would begin. */
    void accept(WatcherHeartbeat heartbeat, Instant now) {
        for (VerdictUpdate last : heartbeats.droppedBy(heartbeat)) {
            for (ConcernHealth concern :
                    clusters.getOrDefault(last.watched(), Map.of()).values()) {
                if (concern.watcher() == last.concern()) {
                    concern.keepHeartbeat();
                    review(concern, now);
                }
            }
        }
        heartbeats = heartbeats.with(heartbeat);
        for (ComponentHealth impaired : healths.impaired()) {
            if (Ageing.STALE.equals(impaired.reason())
                    && components.get(impaired.name()) instanceof ConcernHealth concern
                    && concern.watcher() == heartbeat.concern()
                    && heartbeat.clusters().contains(Aggregate.clusterOf(impaired.name()))) {
                concern.invalidate();
                review(concern, now);
            }
        }
    }

    /** Sets whether an expected cluster serves. The answer turns stale unless it is set again within {@code validity}. */
    public void accept(String cluster, Service answer, Duration validity, Instant now) {
        ServiceHealth service = services.get(cluster);
        if (service == null) {
            return;
        }
        boolean changed = service.accept(answer, validity, now);
        review(service, now);
        if (changed) {
            for (ConcernHealth concern :
                    clusters.getOrDefault(cluster, Map.of()).values()) {
                concern.invalidate();
                review(concern, now);
            }
        }
    }

    /** Lists an open incident in the report's details, or removes a resolved one. */
    public void accept(Incident incident) {
        if (incident.resolved() || !clusters.containsKey(incident.watched())) {
            incidents.remove(incident.watched());
        } else {
            incidents.put(incident.watched(), summaryOf(incident));
        }
        edition++;
    }

    /** Returns an open incident as the report's details list it. */
    public static Map<String, Object> summaryOf(Incident incident) {
        return Map.of(
                "id", incident.id(),
                "watched", incident.watched(),
                "severity", incident.severity().word(),
                "cause", incident.firstCause().cause(),
                "likelihood", incident.firstCause().likelihood().word(),
                "proven", incident.firstCause().proven(),
                "subjects", incident.firstCause().subjects(),
                "next", incident.firstCause().next());
    }

    public void accept(AgentDoubt doubt) {
        loop.doubt(doubt);
        pauses.doubt(doubt);
        invalidate();
        review(loop, doubt.at());
    }

    /** The agent did not run in this period, so no watcher has been silent and no verdict has aged in it. */
    public void skip(Instant from, Instant to) {
        pauses.add(from, to);
        invalidate();
    }

    /** The wall clock moved by this much, to this time. Nothing has aged by that. */
    public void clockStepped(Duration step, Instant to) {
        services.values().forEach(service -> service.shift(step));
        if (step.isNegative()) {
            pauses.clear();
        } else {
            pauses.add(to.minus(step), to);
        }
        invalidate();
    }

    private void invalidate() {
        nextReview = Instant.MIN;
        clusters.values().forEach(concerns -> concerns.values().forEach(ConcernHealth::invalidate));
    }

    /** Sets the component {@code agent/<part>} until it is set again. The reason is null if it is ready. */
    public void note(
            String part, HealthStatus status, @Nullable String reason, Map<String, Object> details, Instant at) {
        String name = ClusterConfig.AGENT + "/" + part;
        if (name.equals(AgentLoop.NAME)) {
            throw new IllegalArgumentException(name + " follows the agent's pauses only");
        }
        ComponentHealth before = healths.get(name);
        Instant since = before != null && status == before.status() && Objects.equals(reason, before.reason())
                ? before.since()
                : at;
        store(new ComponentHealth(name, status, reason, since, at, true, details), null);
    }

    /** Grows when a component comes, goes, or changes its status, reason or severity, and when an incident changes. */
    public long edition() {
        return edition;
    }

    /** The aggregate at this time; {@code not_ready} when no cluster is watched. */
    public HealthReport report(Instant now) {
        if (now.isBefore(reviewedAt) || !now.isBefore(nextReview)) {
            reviewedAt = now;
            nextReview = Instant.MAX;
            components.values().forEach(component -> review(component, now));
        }
        review(loop, now);
        SortedMap<String, ComponentHealth> all = healths.snapshot(now, heartbeats);
        Map<String, Object> details = identity.details(now);
        if (!incidents.isEmpty()) {
            details.put("incidents", List.copyOf(incidents.values()));
        }
        if (clusters.isEmpty()) {
            details.put("reason", NO_COMPONENTS);
            return new HealthReport(HealthStatus.NOT_READY, now, List.of(), details, all);
        }
        return Aggregate.of(all, healths.impaired(), now, details);
    }

    /** Whether the report is not ready only because no cluster is watched. */
    static boolean hasNoClusters(HealthReport report) {
        return NO_COMPONENTS.equals(report.details().get("reason"));
    }

    private void add(Component component, Instant now) {
        components.put(component.name(), component);
        review(component, now);
    }

    private void remove(@Nullable Component gone) {
        if (gone != null) {
            components.remove(gone.name());
            healths.remove(gone.name());
            edition++;
        }
    }

    private void review(Component component, Instant now) {
        store(component.health(now), component.watcher());
        reviewedAt = Instants.later(reviewedAt, now);
        nextReview = Instants.earlier(nextReview, component.nextReview());
    }

    private void store(ComponentHealth next, @Nullable Concern watcher) {
        if (Aggregate.differs(healths.get(next.name()), next)) {
            edition++;
        }
        healths.put(next, watcher);
    }
}
