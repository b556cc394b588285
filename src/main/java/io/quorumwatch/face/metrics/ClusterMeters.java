package io.quorumwatch.face.metrics;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.health.MemberState;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one cluster: its latest state, the last verdict of each condition and subject, and what has been
 * counted. Whether that is still true is asked with the present time, when the page is written.
 */
final class ClusterMeters {

    private static final Signal[] SIGNALS = Signal.values();

    private final Map<String, ConditionLedger> conditions = new HashMap<>();
    private final Map<String, Instant> certificateExpiries = new HashMap<>();
    private final Instant[] saidAt = new Instant[SIGNALS.length];
    private final long[] failures = new long[ScrapeFailure.values().length];

    private final RoundTally rounds = new RoundTally();
    private final Histogram scrapeDuration =
            new Histogram(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10);

    private MeteredCluster cluster;
    private @Nullable ClusterState state;
    private long succeeded;
    private long bytes = -1;
    private boolean followsIncidents;
    private @Nullable Incident open;

    ClusterMeters(MeteredCluster cluster) {
        this.cluster = cluster;
        addConditions();
    }

    /** Takes over a changed configuration: what has left is forgotten, what has come begins at 0. */
    void expect(MeteredCluster changed) {
        if (changed.equals(cluster)) {
            return;
        }
        cluster = changed;

        certificateExpiries.keySet().retainAll(changed.members());

        conditions.keySet().retainAll(changed.conditions());
        addConditions();
    }

    private void addConditions() {
        cluster.conditions().forEach(key -> conditions.computeIfAbsent(key, name -> new ConditionLedger()));
    }

    void update(ClusterState next) {
        MemberReading reading = next.reading();
        if (!members().contains(reading.member())) {
            return;
        }
        state = next;
        Instant expiry = reading.status().certificateExpiry();
        if (expiry != null) {
            certificateExpiries.put(reading.member(), expiry);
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

    /** Returns false, and ignores the verdict, if its condition is not enabled or is evaluated by the incident. */
    boolean verdict(Verdict verdict) {
        ConditionLedger condition = conditions.get(verdict.condition());
        if (condition == null || Condition.CLUSTER_NOT_READY.isOf(verdict)) {
            return false;
        }
        condition.verdict(verdict);
        rounds.take(verdict.evidence());
        return true;
    }

    /** Empty before the first scrape. */
    Optional<String> profile() {
        return Optional.ofNullable(state).map(known -> known.plan().cluster().profile());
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
        for (String member : members()) {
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

    Map<String, ConditionLedger> conditions() {
        return conditions;
    }

    boolean judges(String condition) {
        return conditions.containsKey(condition);
    }

    /** The last verdict; null when there is none or its judge has fallen silent. */
    @Nullable
    Verdict verdict(String condition, @Nullable String subject, Instant now) {
        ConditionLedger ledger = conditions.get(condition);
        return ledger == null ? null : ledger.of(subject, now);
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
