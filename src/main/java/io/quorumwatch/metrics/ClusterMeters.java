package io.quorumwatch.metrics;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.verdict.VerdictEntry;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The counters of one cluster, and the views of its state and verdict table that the metric families read. */
final class ClusterMeters {

    /** The verdicts of a watcher that has missed four heartbeats are not exported. */
    static final Duration VERDICTS_LAST = Duration.ofSeconds(20);

    private static final Signal[] SIGNALS = Signal.values();

    private final Map<String, long[]> transitions = new HashMap<>();
    private final Map<String, Instant> certificateExpiries = new HashMap<>();
    private final Instant[] saidAt = new Instant[SIGNALS.length];
    private final long[] failures = new long[ScrapeFailure.values().length];

    private final RoundTally rounds = new RoundTally();
    private final Histogram scrapeDuration =
            new Histogram(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10);

    final Histogram writeCheckDuration = new Histogram(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5);

    /** Readings repeat a member's latest check, which must count once. */
    final Map<String, Instant> writeCheckedAt = new HashMap<>();

    private MeteredCluster cluster;
    private @Nullable ClusterState state;
    private final ServiceTime serviceTime = new ServiceTime();
    private ServiceTimeline timeline = ServiceTimeline.EMPTY;
    private Instant readingsExpireAt = Instant.MAX;
    private VerdictTable table = VerdictTable.EMPTY;
    private long succeeded;
    private long bytes = -1;
    private boolean followsIncidents;
    private @Nullable Incident open;
    private WaitResults waits;

    ClusterMeters(MeteredCluster cluster) {
        this.cluster = cluster;
        waits = WaitResults.none(cluster.name());
        addConditions();
    }

    /** Takes over a changed configuration: what has left is forgotten, what has come begins at 0. */
    void expect(MeteredCluster changed) {
        if (changed.equals(cluster)) {
            return;
        }
        cluster = changed;

        certificateExpiries.keySet().retainAll(changed.members());

        writeCheckedAt.keySet().retainAll(changed.members());
        transitions.keySet().retainAll(changed.conditions());
        addConditions();
    }

    private void addConditions() {
        cluster.conditions()
                .forEach(key -> transitions.computeIfAbsent(key, name -> new long[VerdictState.values().length]));
    }

    void update(ClusterState next) {
        MemberReading reading = next.reading();
        if (!members().contains(reading.member())) {
            return;
        }
        timeline = next.timeline();
        readingsExpireAt = reading.answeredAt().plus(next.serviceValidity());
        Instant expiry = reading.status().certificateExpiry();
        for (ClientCheck check : reading.status().checks()) {
            ClientCheck.ServerCertificate presented = check.serverCertificate();
            if (reading.seen()
                    && presented != null
                    && (expiry == null || presented.expiry().isBefore(expiry))) {
                expiry = presented.expiry();
            }
        }
        if (expiry != null) {
            certificateExpiries.put(reading.member(), expiry);
        }
        for (ClientCheck check : reading.status().checks()) {
            if (check.kind() == ClientCheck.Kind.WRITE
                    && check.outcome() != ClientCheck.Outcome.DENIED
                    && !check.at().equals(writeCheckedAt.put(reading.member(), check.at()))) {
                writeCheckDuration.observe(check.seconds());
            }
        }
        scrapeDuration.observe(Math.max(0, seconds(reading.askedAt(), reading.answeredAt())));
        if (reading.failure() != null) {
            failures[reading.failure().ordinal()]++;
            return;
        }
        succeeded++;
        for (Signal signal : SIGNALS) {
            if (reading.signals().has(signal)) {
                saidAt[signal.ordinal()] = reading.answeredAt();
            }
        }
    }

    /** Reads the aggregator's current state, for the collection that follows. */
    void refresh(ClusterSnapshots clusters) {
        ClusterSnapshot snapshot = clusters.cluster(name());
        state = snapshot == null ? null : snapshot.state();
        table = clusters.verdicts(name());
    }

    /** Counts a verdict, and returns whether its condition is one that a watcher evaluates for this cluster. */
    boolean count(Verdict verdict) {
        long[] counts = transitions.get(verdict.condition());
        if (counts == null || Condition.CLUSTER_NOT_READY.isOf(verdict)) {
            return false;
        }
        counts[verdict.state().ordinal()] += verdict.state() == verdict.previous() ? 0 : 1;
        rounds.take(verdict.evidence());
        return true;
    }

    /** Empty for the agent itself. */
    Optional<String> profile() {
        return Optional.ofNullable(state).map(known -> known.plan().cluster().profile());
    }

    /** Empty for the agent itself. */
    Map<String, String> labels() {
        return state == null ? Map.of() : state.plan().cluster().options().labels();
    }

    void bytesRead(long more) {
        bytes = Math.max(bytes, 0) + more;
    }

    void followsIncidents() {
        followsIncidents = true;
    }

    void incident(Incident incident) {
        followsIncidents = true;
        open = incident.resolved() ? null : incident;
    }

    void update(WaitResults results) {
        waits = results;
    }

    String name() {
        return cluster.name();
    }

    /** Whether the member leads or follows by its role, whatever its page says. */
    boolean elects(MemberReading reading) {
        return cluster.electoralRoles().contains(reading.role());
    }

    Set<String> members() {
        return cluster.members();
    }

    @Nullable
    Presence ownMember(Instant now) {
        return state == null ? null : state.picture(now).ownMember();
    }

    Set<String> membersInView(Instant now) {
        Presence own = ownMember(now);
        return own == null ? members() : Set.of(own.member());
    }

    /** The member's last reading; null when there is none or it is too old to stand for the member. */
    @Nullable
    MemberReading reading(String member, Instant now) {
        ObservedMember observed = state == null ? null : state.member(member);
        MemberReading reading = observed == null ? null : observed.latest();
        return reading != null
                        && reading.answeredAt().plus(cluster.readingsLast()).isAfter(now)
                ? reading
                : null;
    }

    List<MemberReading> readings(Instant now) {
        List<MemberReading> present = new ArrayList<>(members().size());
        for (String member : membersInView(now)) {
            MemberReading reading = reading(member, now);
            if (reading != null) {
                present.add(reading);
            }
        }
        return present;
    }

    Serving serving(String member, Instant now) {
        return state == null ? Serving.UNKNOWN : state.serving(member, now);
    }

    OptionalInt spareMembers(Instant now) {
        return state == null ? OptionalInt.empty() : new Providers(state, now).spare();
    }

    boolean isDown(Instant now) {
        return state != null && state.service(now).fails();
    }

    /** How often each condition has entered each state, by the state's ordinal. */
    Map<String, long[]> transitions() {
        return transitions;
    }

    /** The highest severity among the condition's current verdicts that match. */
    Optional<Severity> severity(String condition, Instant now, Predicate<Verdict> filter) {
        Severity highest = null;
        for (VerdictEntry entry : table.entries(condition)) {
            Severity severity = entry.verdict().severity();
            if ((highest == null || severity.compareTo(highest) > 0)
                    && filter.test(entry.verdict())
                    && isCurrent(entry, now)) {
                highest = severity;
            }
        }
        return Optional.ofNullable(highest);
    }

    /** The severity at which the condition fires. It waits as it does in the incident, so that alerting rules wait too. */
    Optional<Severity> firing(String condition, Instant now) {
        if (state == null || !followsIncidents || !LongerWaits.appliesTo(state.plan(), condition)) {
            return severity(condition, now, Verdict::firing);
        }
        return severity(condition, now, any -> true).flatMap(current -> waits.afterLongerPeriods(condition));
    }

    private boolean isCurrent(VerdictEntry entry, Instant now) {
        return table.confirmedAt(entry).plus(VERDICTS_LAST).isAfter(now)
                && !Condition.CLUSTER_NOT_READY.isOf(entry.verdict());
    }

    boolean judges(String condition) {
        return transitions.containsKey(condition);
    }

    /** The last verdict; null when there is none or its judge has fallen silent. */
    @Nullable
    Verdict verdict(String condition, @Nullable String subject, Instant now) {
        VerdictEntry entry = table.entry(condition, subject);
        return entry != null && judges(condition) && isCurrent(entry, now) ? entry.verdict() : null;
    }

    /** What the member is in its committee, by its last look. */
    MemberState state(MemberReading last, Instant now) {
        ClusterState current = Objects.requireNonNull(state);
        return MemberState.of(current, Objects.requireNonNull(current.member(last.member())), now, key -> {
            Verdict verdict = verdict(key, last.member(), now);
            return verdict == null ? null : verdict.state();
        });
    }

    @Nullable
    Instant saidAt(Signal signal) {
        return saidAt[signal.ordinal()];
    }

    long looks(ScrapeFailure failure) {
        return failures[failure.ordinal()];
    }

    long successfulLooks() {
        return succeeded;
    }

    /** Bytes read; negative when nobody counts them. */
    long bytes() {
        return bytes;
    }

    double leaderChanges() {
        return state == null ? 0 : state.leaderChanges();
    }

    /** The state lags behind a reload until the next scrape, so removed members are left out here. */
    long leaders(Instant now) {
        return state == null
                ? 0
                : state.leaders(now).stream().filter(members()::contains).count();
    }

    /** Kept across failed scrapes, because an expired certificate is what makes them fail. */
    Map<String, Instant> certificateExpiries() {
        return certificateExpiries;
    }

    /** Empty before the first scrape, and for the agent itself. */
    Map<String, Double> serviceSeconds(Instant now) {
        Instant until = timeline.until();
        if (until == null) {
            return Map.of();
        }
        return serviceTime.seconds(
                timeline.totals(), now.isAfter(readingsExpireAt) ? Duration.between(until, now) : Duration.ZERO);
    }

    RoundTally rounds() {
        return rounds;
    }

    Histogram scrapeDuration() {
        return scrapeDuration;
    }

    /** Whether it is known what incidents there are. */
    boolean knowsIncidents() {
        return followsIncidents;
    }

    /** The open incident, of which a cluster has one at most; null when there is none. */
    @Nullable
    Incident incident() {
        return open;
    }

    static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toNanos() / 1e9;
    }
}
