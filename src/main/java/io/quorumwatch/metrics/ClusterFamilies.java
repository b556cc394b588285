package io.quorumwatch.metrics;

import static io.quorumwatch.metrics.ClusterMeters.seconds;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.health.MemberState;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How each family of a cluster is read off its ledger. */
final class ClusterFamilies {

    /** Collects one family of one cluster. */
    private interface Family {
        void collect(FamilySamples samples, ClusterMeters cluster, Instant now);
    }

    private static final Map<MetricNames, Family> FAMILIES = new EnumMap<>(MetricNames.class);

    /** One member's reply cannot show these. */
    private static final Set<MetricNames> OF_THE_GROUP = Set.of(
            MetricNames.LEADERS,
            MetricNames.LEADER_CHANGES,
            MetricNames.BONDS,
            MetricNames.LINK_UP,
            MetricNames.FAILURE_TOLERANCE);

    static {
        FAMILIES.put(MetricNames.CONDITION_FIRING, ClusterFamilies::conditionFiring);
        FAMILIES.put(MetricNames.CONDITION_TRANSITIONS, ClusterFamilies::conditionTransitions);
        FAMILIES.put(MetricNames.CONDITION_PLANNED, ClusterFamilies::conditionPlanned);
        FAMILIES.put(MetricNames.CONDITION_SUBJECT, SubjectsFamily::collect);
        FAMILIES.put(
                MetricNames.SERVICE_SECONDS,
                (samples, cluster, now) -> cluster.serviceSeconds(now)
                        .forEach((state, seconds) -> samples.add(seconds, cluster.name(), state)));
        FAMILIES.put(MetricNames.CLUSTER_LABELS, ClusterFamilies::labels);
        FAMILIES.put(MetricNames.MEMBER_ELECTOR, signal(Signal.ELECTOR));
        FAMILIES.put(MetricNames.CLIENTS_REGISTERED, signal(Signal.CLIENTS_REGISTERED));
        FAMILIES.put(MetricNames.MEMBER_UP, ClusterFamilies::memberUp);
        FAMILIES.put(MetricNames.MEMBER_SERVING, ClusterFamilies::memberServing);
        FAMILIES.put(MetricNames.MEMBER_ROLE, ClusterFamilies::memberRole);
        FAMILIES.put(MetricNames.LEADERS, LeadersFamily::collect);
        FAMILIES.put(MetricNames.LEADER_CHANGES, ClusterFamilies::leaderChanges);
        FAMILIES.put(MetricNames.BONDS, signal(Signal.BONDS));
        FAMILIES.put(MetricNames.LINK_UP, ClusterFamilies::linkUp);
        FAMILIES.put(MetricNames.FAILURE_TOLERANCE, ClusterFamilies::failureTolerance);
        FAMILIES.put(MetricNames.RAFT_COMMIT_INDEX, signal(Signal.COMMIT_INDEX));
        FAMILIES.put(MetricNames.RAFT_LAG_ENTRIES, memberFigure(Condition.MEMBER_LAGGING.key(), Figures.LAG_ENTRIES));
        FAMILIES.put(MetricNames.RAFT_LAG, memberFigure(Condition.MEMBER_LAGGING.key(), Figures.LAG_SECONDS));
        FAMILIES.put(MetricNames.WAL_FSYNC, signal(Signal.FSYNC_P99));
        FAMILIES.put(MetricNames.BACKEND_COMMIT, signal(Signal.BACKEND_COMMIT_P99));
        FAMILIES.put(MetricNames.DATABASE_SIZE, signal(Signal.DATABASE_BYTES));
        FAMILIES.put(MetricNames.DATABASE_QUOTA, signal(Signal.DATABASE_QUOTA_BYTES));
        FAMILIES.put(
                MetricNames.CLUSTER_INFO,
                (samples, cluster, now) ->
                        cluster.profile().ifPresent(profile -> samples.add(1, cluster.name(), profile)));
        FAMILIES.put(MetricNames.ROUNDS_FINALIZED, ClusterFamilies::roundsFinalized);
        FAMILIES.put(MetricNames.ROUND_AGE, ClusterFamilies::roundAge);
        FAMILIES.put(MetricNames.ROUND_INTERVAL, ClusterFamilies::roundInterval);
        FAMILIES.put(MetricNames.ROUND_PARTICIPANTS, figure(Condition.ROUND_STALL.key(), Figures.PARTICIPANTS));
        FAMILIES.put(MetricNames.ATTESTATION_EXPIRY, ClusterFamilies::attestationExpiry);
        FAMILIES.put(MetricNames.CERTIFICATE_EXPIRY, ClusterFamilies::certificateExpiry);
        FAMILIES.put(MetricNames.BACKUP_AGE, ClusterFamilies::backupAge);
        FAMILIES.put(MetricNames.CHAIN_HEAD_AGE, signal(Signal.HEAD_AGE));
        FAMILIES.put(MetricNames.MESSAGES_OPEN, signal(Signal.MESSAGES_OPEN));
        FAMILIES.put(MetricNames.MESSAGES_INVALID, signal(Signal.MESSAGES_INVALID));
        FAMILIES.put(MetricNames.INCIDENTS_OPEN, ClusterFamilies::incidentsOpen);
        FAMILIES.put(MetricNames.SCRAPES, ClusterFamilies::scrapes);
        FAMILIES.put(MetricNames.SCRAPE_DURATION, ClusterFamilies::scrapeDuration);
        FAMILIES.put(MetricNames.WRITE_CHECK_DURATION, (samples, cluster, now) -> {
            if (!cluster.writeCheckedAt.isEmpty()) {
                samples.add(cluster.writeCheckDuration, cluster.name());
            }
        });
        FAMILIES.put(MetricNames.SCRAPE_BYTES, ClusterFamilies::scrapeBytes);
        FAMILIES.put(MetricNames.SIGNAL_AGE, ClusterFamilies::signalAge);
    }

    private ClusterFamilies() {}

    static void collect(MetricNames name, FamilySamples samples, ClusterMeters cluster, Instant now) {
        Family family = FAMILIES.get(name);
        if (family != null && !(OF_THE_GROUP.contains(name) && cluster.ownMember(now) != null)) {
            family.collect(samples, cluster, now);
        }
    }

    private static void labels(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (!cluster.labels().isEmpty()) {
            samples.addInfo(cluster.name(), cluster.labels());
        }
    }

    private static void conditionFiring(FamilySamples samples, ClusterMeters cluster, Instant now) {
        cluster.transitions().keySet().forEach(key -> {
            Optional<Severity> firing = cluster.firing(key, now);
            firing.or(() -> cluster.severity(key, now, verdict -> verdict.state() != VerdictState.UNKNOWN))
                    .ifPresent(
                            severity -> samples.add(firing.isPresent() ? 1 : 0, cluster.name(), key, severity.word()));
        });
        notReadyFiring(samples, cluster);
    }

    /** This condition has no verdicts; the incident evaluates it. */
    private static void notReadyFiring(FamilySamples samples, ClusterMeters cluster) {
        String key = Condition.CLUSTER_NOT_READY.key();
        if (cluster.judges(key) && cluster.knowsIncidents()) {
            Optional<Severity> firing = Stream.ofNullable(cluster.incident())
                    .flatMap(incident -> incident.conditions().stream())
                    .filter(each -> each.firing() && each.condition().equals(key))
                    .map(IncidentCondition::severity)
                    .findFirst();
            samples.add(
                    firing.isPresent() ? 1 : 0,
                    cluster.name(),
                    key,
                    firing.orElse(Severity.PAGE).word());
        }
    }

    private static void conditionPlanned(FamilySamples samples, ClusterMeters cluster, Instant now) {
        Incident open = cluster.incident();
        if (open == null) {
            return;
        }
        SortedMap<String, Boolean> planned = new TreeMap<>();
        for (IncidentCondition each : open.conditions()) {
            if (each.firing()) {
                planned.merge(each.condition(), !each.unplanned(), Boolean::logicalAnd);
            }
        }
        planned.forEach((condition, all) -> {
            if (cluster.judges(condition)) {
                samples.add(all ? 1 : 0, cluster.name(), condition);
            }
        });
    }

    private static void conditionTransitions(FamilySamples samples, ClusterMeters cluster, Instant now) {
        cluster.transitions().forEach((key, counts) -> {
            for (VerdictState to : VerdictState.values()) {
                samples.add(counts[to.ordinal()], cluster.name(), key, to.word());
            }
        });
    }

    private static void memberUp(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (MemberReading reading : cluster.readings(now)) {
            samples.add(reading.seen() ? 1 : 0, cluster.name(), reading.member());
        }
    }

    private static void memberServing(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (String member : cluster.membersInView(now)) {
            samples.add(cluster.serving(member, now).serves() ? 1 : 0, cluster.name(), member);
        }
    }

    private static void certificateExpiry(FamilySamples samples, ClusterMeters cluster, Instant now) {
        cluster.certificateExpiries()
                .forEach((member, expiry) -> samples.add(expiry.getEpochSecond(), cluster.name(), member));
    }

    /** An expiry from the configuration is only in the verdict. */
    private static void attestationExpiry(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (MemberReading reading : cluster.readings(now)) {
            Verdict verdict = cluster.verdict(Condition.ATTESTATION_EXPIRING.key(), reading.member(), now);
            Instant evaluated = verdict == null ? null : verdict.time("expires_at");
            if (reading.signals().has(Signal.ATTESTATION_EXPIRY)) {
                samples.add(reading.signals().get(Signal.ATTESTATION_EXPIRY), cluster.name(), reading.member());
            } else if (reading.seen() && evaluated != null) {
                samples.add(evaluated.getEpochSecond(), cluster.name(), reading.member());
            }
        }
    }

    private static void memberRole(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (MemberReading reading : cluster.readings(now)) {
            if (cluster.elects(reading)) {
                MemberState present = cluster.state(reading, now);
                for (MemberState role : MemberState.values()) {
                    samples.add(role == present ? 1 : 0, cluster.name(), reading.member(), role.word());
                }
            }
        }
    }

    private static void leaderChanges(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (cluster.judges(Condition.LEADER_CHURN.key())) {
            samples.add(cluster.leaderChanges(), cluster.name());
        }
    }

    /** Peers by configured name only: any other identity would be a label without bounds. */
    private static void linkUp(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (MemberReading reading : cluster.readings(now)) {
            reading.links().forEach((peer, up) -> {
                if (cluster.members().contains(peer)) {
                    samples.add(up ? 1 : 0, cluster.name(), reading.member(), peer);
                }
            });
        }
    }

    private static void roundsFinalized(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (cluster.judges(Condition.ROUND_STALL.key())) {
            samples.add(cluster.rounds().finalized(), cluster.name());
        }
    }

    private static void roundAge(FamilySamples samples, ClusterMeters cluster, Instant now) {
        Instant last = cluster.rounds().lastAt();
        if (last != null && cluster.verdict(Condition.ROUND_STALL.key(), null, now) != null) {
            samples.add(Math.max(0, seconds(last, now)), cluster.name());
        }
    }

    private static void backupAge(FamilySamples samples, ClusterMeters cluster, Instant now) {
        Verdict verdict = cluster.verdict(Backup.CONDITION, null, now);
        Instant last = verdict == null ? null : verdict.time(Figures.LAST_BACKUP_AT);
        if (last != null) {
            samples.add(Math.max(0, seconds(last, now)), cluster.name());
        }
    }

    private static void roundInterval(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (cluster.judges(Condition.ROUND_STALL.key())) {
            samples.add(cluster.rounds().intervals(), cluster.name());
        }
    }

    private static void incidentsOpen(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (cluster.knowsIncidents()) {
            Incident open = cluster.incident();
            for (Severity severity : Severity.values()) {
                samples.add(open != null && open.severity() == severity ? 1 : 0, cluster.name(), severity.word());
            }
        }
    }

    /** The agent is judged under a name of its own, but has no members to look at. */
    private static boolean looksAtNobody(ClusterMeters cluster) {
        return cluster.members().isEmpty();
    }

    private static void scrapeDuration(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (!looksAtNobody(cluster)) {
            samples.add(cluster.scrapeDuration(), cluster.name());
        }
    }

    private static void scrapes(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (looksAtNobody(cluster)) {
            return;
        }
        samples.add(cluster.successfulLooks(), cluster.name(), "ok");
        for (ScrapeFailure failure : ScrapeFailure.values()) {
            samples.add(cluster.looks(failure), cluster.name(), failure.word());
        }
    }

    private static void scrapeBytes(FamilySamples samples, ClusterMeters cluster, Instant now) {
        if (cluster.bytes() >= 0) {
            samples.add(cluster.bytes(), cluster.name());
        }
    }

    private static void signalAge(FamilySamples samples, ClusterMeters cluster, Instant now) {
        for (Signal signal : Signal.values()) {
            Instant said = cluster.saidAt(signal);
            if (said != null) {
                samples.add(Math.max(0, seconds(said, now)), cluster.name(), signal.word());
            }
        }
    }

    private static Family signal(Signal signal) {
        return (samples, cluster, now) -> {
            for (MemberReading reading : cluster.readings(now)) {
                if (reading.signals().has(signal)) {
                    samples.add(reading.signals().get(signal), cluster.name(), reading.member());
                }
            }
        };
    }

    /** None while nobody can tell: 0 would be an alarm. */
    private static void failureTolerance(FamilySamples samples, ClusterMeters cluster, Instant now) {
        Verdict margin = cluster.verdict(Condition.QUORUM_MARGIN.key(), null, now);
        OptionalInt spare = cluster.spareMembers(now);
        if (spare.isPresent()) {
            samples.add(spare.getAsInt(), cluster.name());
        } else if (margin != null && margin.state() != VerdictState.UNKNOWN) {
            // Voters can stay connected while none of them serves.
            number(margin, Figures.FAILURE_TOLERANCE)
                    .ifPresent(value -> samples.add(cluster.isDown(now) ? 0 : value, cluster.name()));
        }
    }

    private static Family figure(String condition, String figure) {
        return (samples, cluster, now) ->
                number(cluster.verdict(condition, null, now), figure).ifPresent(v -> samples.add(v, cluster.name()));
    }

    /** A member that is down has no figures, whatever its judge said last. */
    private static Family memberFigure(String condition, String figure) {
        return (samples, cluster, now) -> {
            for (MemberReading reading : cluster.readings(now)) {
                if (reading.seen()) {
                    number(cluster.verdict(condition, reading.member(), now), figure)
                            .ifPresent(value -> samples.add(value, cluster.name(), reading.member()));
                }
            }
        };
    }

    private static Optional<Double> number(@Nullable Verdict verdict, String figure) {
        return verdict != null && verdict.evidence().get(figure) instanceof Number number
                ? Optional.of(number.doubleValue())
                : Optional.empty();
    }
}
