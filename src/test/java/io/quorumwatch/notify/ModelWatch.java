package io.quorumwatch.notify;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.fleet.Observation;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.Instants;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model of one agent's evaluation of one cluster, which is cheap enough for a world of fifty. Its conditions have pending and recovery
 * periods. {@link OutageSimulation} has the real evaluation.
 */
final class ModelWatch {

    /** What the agent sees of the cluster. */
    enum Sight {
        SERVING,
        DOWN,
        UNSEEN;

        List<String> failed() {
            return switch (this) {
                case SERVING -> List.of();
                case DOWN -> List.of("m0", "m1");
                case UNSEEN -> List.of("m0", "m1", "m2");
            };
        }
    }

    /** What has become of the member m2. */
    enum Host {
        UP,
        SILENT,
        /** It was the primary, and another member has taken over. */
        REPLACED
    }

    static final int OUTAGE_PENDING_SECONDS = 10;
    static final int UNSEEN_PENDING_SECONDS = 60;
    static final int RECOVERY_SECONDS = 15;

    private static final int PENDING_SECONDS = 3;
    private static final Topic OUTAGE = new Topic(Outage.CONDITION, null);
    private static final Topic LESSER_PAGE = new Topic("crash-loop", "m2");
    private static final Topic SECOND_REASON = new Topic("crash-loop", "m1");
    private static final Topic WARNING = new Topic("certificate-expiring", "m2");
    private static final Topic FORMER_LEADER = new Topic("split-brain-risk", "m2");
    private static final Topic RISK = new Topic("history-lost", null);

    private final String cluster;
    private final Instant readyAt;
    private final Map<Topic, Instant> trueSince = new TreeMap<>();
    private final Map<Topic, Instant> lastTrue = new TreeMap<>();
    private final Map<Topic, IncidentCondition> firing = new TreeMap<>();
    private Sight sight = Sight.SERVING;
    private Host host = Host.UP;
    private Instant scrapedAt;
    private Incident incident;
    private Outage outage;
    private long downMillis;
    private long unseenMillis;

    ModelWatch(ClusterMemory seed, Outage earlier, Instant now) {
        cluster = seed.watched();
        readyAt = now.plusSeconds(1);
        incident = seed.open();
        outage = earlier;
        if (incident != null) {
            outage = incident.outage() == null ? earlier : incident.outage();
            downMillis = incident.durations() == null ? 0 : incident.durations().downMs();
            incident.conditions().stream().filter(IncidentCondition::firing).forEach(each -> {
                firing.put(each.topic(), each);
                lastTrue.put(each.topic(), now);
            });
        }
    }

    /** Evaluates one second, and returns whether the observation has changed. */
    boolean evaluate(
            Sight seen,
            Host ofM2,
            boolean lesserPage,
            boolean secondReason,
            boolean warning,
            boolean risk,
            Instant now) {
        if (now.isBefore(readyAt)) {
            return false;
        }
        boolean changed = scrapedAt == null || seen != sight || ofM2 != host;
        host = ofM2;
        scrapedAt = now;
        sight = seen;
        downMillis += seen == Sight.DOWN ? 1000 : 0;
        unseenMillis += seen == Sight.UNSEEN ? 1000 : 0;
        for (String member : Sight.UNSEEN.failed()) {
            track(new Topic("member-down", member), failed().contains(member), Severity.WARNING, PENDING_SECONDS, now);
        }
        track(FORMER_LEADER, host == Host.REPLACED && seen != Sight.UNSEEN, Severity.PAGE, PENDING_SECONDS, now);
        track(LESSER_PAGE, lesserPage && seen != Sight.UNSEEN, Severity.PAGE, PENDING_SECONDS, now);
        track(SECOND_REASON, secondReason && seen != Sight.UNSEEN, Severity.PAGE, PENDING_SECONDS, now);
        track(WARNING, warning && seen != Sight.UNSEEN, Severity.WARNING, PENDING_SECONDS, now);
        // A risk that begins with an outage fires with it, as if it were the reason.
        track(RISK, risk && seen != Sight.UNSEEN, Severity.PAGE, OUTAGE_PENDING_SECONDS, now);
        int pending = seen == Sight.UNSEEN ? UNSEEN_PENDING_SECONDS : OUTAGE_PENDING_SECONDS;
        track(OUTAGE, seen != Sight.SERVING, Severity.PAGE, pending, now);
        trackOutage(now);
        return updateIncident(now) || changed;
    }

    private void track(Topic topic, boolean present, Severity severity, int pendingSeconds, Instant now) {
        Instant since = trueSince.compute(topic, (same, before) -> Instants.since(before, present, now));
        IncidentCondition known = firing.get(topic);
        if (present) {
            lastTrue.put(topic, now);
        }
        if (known != null && !present && now.isAfter(lastTrue.get(topic).plusSeconds(RECOVERY_SECONDS))) {
            firing.remove(topic);
        } else if (known != null || (present && !now.isBefore(since.plusSeconds(pendingSeconds)))) {
            Instant start = known == null ? since : known.since();
            firing.put(
                    topic,
                    new IncidentCondition(
                            topic.condition(), topic.subject(), severity, start, true, null, false, !present));
        }
    }

    private void trackOutage(Instant now) {
        IncidentCondition condition = firing.get(OUTAGE);
        if (condition == null) {
            outage = outage == null ? null : outage.ended(now);
        } else if (outage == null || !outage.open()) {
            outage = Outage.starting(condition.since(), sight == Sight.DOWN).after(outage);
        } else if (sight == Sight.DOWN && !outage.proven()) {
            outage = outage.escalated(true, now);
        }
    }

    private boolean updateIncident(Instant now) {
        Incident open = incident == null || incident.resolved() ? null : incident;
        if (firing.isEmpty()) {
            if (open != null) {
                incident =
                        open.withOutage(open.outage() == null ? null : outage).resolvedAs(Resolution.RECOVERED, now);
            }
            downMillis = sight == Sight.SERVING ? 0 : downMillis;
            unseenMillis = sight == Sight.SERVING ? 0 : unseenMillis;
            return open != null;
        }
        List<IncidentCondition> conditions = firing.values().stream()
                .sorted(Comparator.comparing(IncidentCondition::severity).reversed())
                .toList();
        Instant openedAt = open == null ? now : open.openedAt();
        Outage own = outage != null && (outage.open() || outage.endedWithin(Duration.ZERO, openedAt)) ? outage : null;
        if (open != null
                && open.conditions().equals(conditions)
                && impact().equals(open.impact())
                && facts().equals(open.facts())
                && Objects.equals(own, open.outage())) {
            return false;
        }
        incident = new Incident(
                cluster,
                open == null ? Incident.idOf(cluster, now) : open.id(),
                open == null ? IncidentState.OPENED : IncidentState.CHANGED,
                now,
                openedAt,
                null,
                conditions.get(0).severity(),
                conditions,
                List.of(Trouble.cause("member-stopped", "Start the members.")),
                null,
                impact(),
                new Durations(downMillis, 0, unseenMillis, downMillis > 0 ? 1 : 0),
                facts(),
                null,
                own,
                List.of());
        return true;
    }

    private Impact impact() {
        Impact.Service service = switch (sight) {
            case SERVING -> Impact.Service.SERVING;
            case DOWN -> Impact.Service.NOT_SERVING;
            case UNSEEN -> Impact.Service.UNKNOWN;
        };
        return new Impact(service, failed().stream().collect(Collectors.toMap(name -> name, name -> "down")));
    }

    private List<String> failed() {
        return Stream.concat(sight.failed().stream(), Stream.of("m2").filter(member -> host != Host.UP))
                .distinct()
                .toList();
    }

    /** The silence keeps its start when the agent restarts, as its condition does. */
    private List<IncidentFact> facts() {
        IncidentCondition down = firing.get(new Topic("member-down", "m2"));
        return host == Host.UP || down == null
                ? List.of()
                : List.of(new IncidentFact(IncidentFact.Kind.SILENT, List.of("m2"), List.of(), down.since(), null));
    }

    Incident incident() {
        return incident;
    }

    boolean isScrapedAfter(Instant time) {
        return scrapedAt != null && scrapedAt.isAfter(time);
    }

    boolean isUnseenAfter(Instant time) {
        return sight == Sight.UNSEEN && scrapedAt.isAfter(time);
    }

    boolean shows(Topic condition) {
        return trueSince.containsKey(condition);
    }

    boolean serves() {
        return scrapedAt != null && sight == Sight.SERVING;
    }

    Observation observe(WatchPlan plan, Instant now) {
        Map<Boolean, Map<String, Instant>> failed = Sight.UNSEEN.failed().stream()
                .filter(member -> scrapedAt != null)
                .collect(Collectors.partitioningBy(
                        failed()::contains, Collectors.toMap(member -> member, member -> scrapedAt)));
        HealthStatus status = serves() ? HealthStatus.READY : HealthStatus.NOT_READY;
        ComponentHealth health = new ComponentHealth(cluster + "/service", status, null, now, now, true, Map.of());
        return new Observation(
                scrapedAt != null,
                failed.get(false),
                failed.get(true),
                Duration.ofSeconds(4),
                Aggregate.of(new TreeMap<>(Map.of(health.name(), health)), now, Map.of()),
                JsonObject.of("name", cluster),
                incident,
                List.of(),
                false,
                plan.catalogue());
    }
}
