package io.quorumwatch.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A ledger of one cluster, {@code acme} with the members a, b and c, with words to feed it and to read its page. */
final class MetricsFeed {

    static final Instant START = Instant.parse("2026-11-21T10:00:00Z");
    static final Set<String> CONDITIONS = Set.of(
            "leader-absent",
            "leader-multiple",
            "leader-churn",
            "quorum-margin",
            "member-lagging",
            "member-hung",
            "round-stall");

    private final ClusterSnapshots snapshots = new ClusterSnapshots();
    final MetricsLedger ledger = new MetricsLedger("0.1.0", "watcher-1", START, snapshots);
    private Instant now = START;

    MetricsFeed() {
        expect("a", "b", "c");
    }

    static MeteredCluster cluster(String name, String... members) {
        return new MeteredCluster(name, Set.of(members), Set.of("committee"), Duration.ofSeconds(4), CONDITIONS);
    }

    /** An incident is open, of these conditions. */
    void opens(IncidentCondition... conditions) {
        ledger.incident(new Incident(
                "acme",
                "acme-1",
                IncidentState.OPENED,
                START,
                START,
                null,
                Severity.PAGE,
                List.of(conditions),
                List.of(new RankedCause(
                        RankedCause.UNKNOWN,
                        Likelihood.POSSIBLE,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "look"))));
    }

    /** The state also knows a member that the ledger does not expect, as it can during a reload. */
    static ClusterState initial(String watched) {
        return ClusterState.initial(WatchPlan.of(
                TestClusters.of(watched, "mosaik", Map.of(), "a", "b", "c", "stranger"),
                Set.of("committee"),
                Map.of()));
    }

    void read(MemberReading reading) {
        ClusterState next = watched(reading.watched()).state().with(reading);
        snapshots.accept(next, now);
        ledger.update(next);
    }

    private ClusterSnapshot watched(String name) {
        if (snapshots.cluster(name) == null) {
            List<WatchPlan> plans = new ArrayList<>(List.of(initial(name).plan()));
            snapshots.all().values().forEach(known -> plans.add(known.state().plan()));
            snapshots.watch(plans, now);
        }
        return snapshots.cluster(name);
    }

    /** Gives the cluster these thresholds. Call it first. */
    void configure(Map<String, ThresholdOverride> thresholds) {
        ClusterConfig cluster = initial("acme").plan().cluster();
        snapshots.watch(List.of(WatchPlan.of(cluster, Set.of("committee"), thresholds)), now);
        ledger.followsIncidents("acme");
    }

    void fires(String condition, Severity severity) {
        Verdict verdict = verdict("acme", condition, null, VerdictState.OK, VerdictState.FIRING, now, Map.of());
        var unused =
                snapshots.accept(VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, verdict.withSeverity(severity)), now);
    }

    void expect(String... members) {
        ledger.expect(List.of(cluster("acme", members)));
    }

    @CanIgnoreReturnValue
    MetricsFeed after(Duration time) {
        now = now.plus(time);
        return this;
    }

    Instant now() {
        return now;
    }

    static Signals signals(Map<Signal, Double> values) {
        Signals.Builder builder = new Signals.Builder();
        values.forEach(builder::set);
        return builder.build();
    }

    @CanIgnoreReturnValue
    MetricsFeed sees(String member, Map<Signal, Double> values) {
        return sees("acme", member, "committee", values, Map.of());
    }

    @CanIgnoreReturnValue
    MetricsFeed sees(
            String watched, String member, String role, Map<Signal, Double> values, Map<String, Boolean> links) {
        read(Records.reading(
                watched,
                member,
                role,
                now.minusMillis(3),
                now,
                null,
                false,
                false,
                signals(values),
                links,
                null,
                null,
                null));
        return this;
    }

    @CanIgnoreReturnValue
    MetricsFeed misses(String member, ScrapeFailure failure) {
        read(MemberReading.failed("acme", member, "committee", now.minus(Duration.ofSeconds(1)), now, failure, false));
        return this;
    }

    @CanIgnoreReturnValue
    MetricsFeed hears(String condition, VerdictState previous, VerdictState state, Map<String, Object> evidence) {
        return hears(condition, null, previous, state, evidence);
    }

    @CanIgnoreReturnValue
    MetricsFeed hears(
            String condition,
            @Nullable String subject,
            VerdictState previous,
            VerdictState state,
            Map<String, Object> evidence) {
        VerdictUpdate update = VerdictUpdate.of(
                VerdictUpdate.Kind.CHANGES, verdict("acme", condition, subject, previous, state, now, evidence));
        var unusedSnapshot = watched("acme");
        var unusedChange = snapshots.accept(update, now);
        ledger.count(update);
        return this;
    }

    static Verdict verdict(
            String watched,
            String condition,
            @Nullable String subject,
            VerdictState previous,
            VerdictState state,
            Instant at,
            Map<String, Object> evidence) {
        return new Verdict(
                watched,
                condition.startsWith("leader") ? Concern.LEADER : Concern.RAFT,
                condition,
                subject,
                state,
                previous,
                Severity.PAGE,
                at,
                at.minusSeconds(10),
                condition,
                evidence);
    }

    String page(MetricsFormat format) {
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        MultiCollector collector = () -> ledger.collect(now, name -> true);
        registry.getPrometheusRegistry().register(collector);
        return registry.scrape(format.contentType());
    }

    /** The samples of one family, without its head, prefix left out. */
    List<String> samples(String family) {
        String name = MetricNames.PREFIX + family;
        return page(MetricsFormat.TEXT)
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .map(line -> line.substring(MetricNames.PREFIX.length()).replaceFirst("\\.0$", ""))
                .toList();
    }

    /** The compiler's check of unused results goes by this name. */
    private @interface CanIgnoreReturnValue {}
}
