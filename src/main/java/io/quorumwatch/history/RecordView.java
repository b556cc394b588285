package io.quorumwatch.history;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.history.Intervals.Interval;
import io.quorumwatch.history.Span.Kind;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happened to one cluster in the 30 days up to one moment, by all its observations. It was down when any agent saw it fail, and served
 * when one had proof and none saw it fail. All other time is unseen. Immutable.
 *
 * <p>One agent's downtime does not count if another agent, which reached more members, saw the cluster serve for over 10 s of it. What was
 * recorded under a wrong clock keeps its wrong times, unless a second step of the clock undoes the first. The agents of a fleet have the same view
 * within about 35 s.
 */
public final class RecordView {

    /** A failover can be over this long before the first symptom of its fault. */
    private static final Duration LEAD_TIME = Duration.ofSeconds(10);

    /** Longer than a fault is pending. A warning about an expiry can be dated much earlier. */
    private static final Duration MAX_PENDING = Duration.ofMinutes(10);

    public enum State {
        SERVING,
        DOWN,
        /** Down, in a maintenance window that expects an outage. */
        PLANNED,
        UNSEEN
    }

    public record Period(State state, Instant from, Instant until) {}

    /**
     * How a time divides. Time before monitoring began, or without a running agent, is unseen.
     *
     * @param planned a part of {@code down}
     */
    public record Uptime(Duration serving, Duration down, Duration planned, Duration unseen) {}

    /**
     * One loss of service. Only proof of service separates two.
     *
     * @param until when it was last seen down
     * @param servingAt the next proof of service; null while there is none
     * @param uptime of the time up to that proof
     * @param lowerBound whether it may have been longer, because its start or a part of it was unseen
     */
    public record Outage(
            Instant from, Instant until, @Nullable Instant servingAt, Uptime uptime, boolean lowerBound) {}

    private final List<Observation> observations;
    private final Instant now;
    private final Intervals retained;
    private final Intervals down;
    private final Intervals planned;
    private final Intervals serving;

    RecordView(ClusterRecord record, Instant now) {
        observations = record.observations();
        this.now = now;
        retained = Intervals.between(from().toEpochMilli(), now.toEpochMilli());
        down = Intervals.of(observations.stream().flatMap(each -> each.downtime().parts().stream()))
                .within(retained);
        planned = times(Kind.PLANNED).within(down);
        serving = times(Kind.SERVING).minus(down);
    }

    /** From when an incident's periods and events count: just before its first symptom. */
    public static Instant startOf(Incident incident) {
        Instant earliest = incident.openedAt().minus(MAX_PENDING);
        return incident.conditions().stream()
                .map(IncidentCondition::since)
                .filter(earliest::isBefore)
                .reduce(incident.openedAt(), Instants::earlier)
                .minus(LEAD_TIME);
    }

    public Instant from() {
        return now.minus(ClusterRecord.RETENTION);
    }

    public Instant until() {
        return now;
    }

    Intervals times(Kind kind) {
        return Intervals.of(spans(kind).map(Span::interval)).within(retained);
    }

    private Stream<Span> spans(Kind kind) {
        return observations.stream().flatMap(each -> each.spans().stream()).filter(span -> span.kind() == kind);
    }

    Intervals down() {
        return down;
    }

    Intervals serving() {
        return serving;
    }

    public Uptime uptime(Instant from, Instant until) {
        long start = from.toEpochMilli();
        long end = until.toEpochMilli();
        long servingMs = serving.millisBetween(start, end);
        long downMs = down.millisBetween(start, end);
        return new Uptime(
                Duration.ofMillis(servingMs),
                Duration.ofMillis(downMs),
                Duration.ofMillis(planned.millisBetween(start, end)),
                Duration.ofMillis(Math.max(0, end - start - servingMs - downMs)));
    }

    /** Contiguous and oldest first, from the first observation to the last. */
    public List<Period> periods() {
        List<Interval> seen = serving.plus(down).parts();
        if (seen.isEmpty()) {
            return List.of();
        }
        Intervals all =
                Intervals.between(seen.get(0).from(), seen.get(seen.size() - 1).until());
        return Stream.of(
                        periods(State.SERVING, serving),
                        periods(State.DOWN, down.minus(planned)),
                        periods(State.PLANNED, planned),
                        periods(State.UNSEEN, all.minus(serving).minus(down)))
                .flatMap(periods -> periods)
                .sorted(Comparator.comparing(Period::from))
                .toList();
    }

    private static Stream<Period> periods(State state, Intervals times) {
        return times.parts().stream()
                .map(part -> new Period(state, Instant.ofEpochMilli(part.from()), Instant.ofEpochMilli(part.until())));
    }

    /** Oldest first. */
    public List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        Instant from = null;
        Instant until = now;
        Instant servedUntil = from();
        for (Period period : periods()) {
            if (period.state() == State.DOWN || period.state() == State.PLANNED) {
                from = from == null ? period.from() : from;
                until = period.until();
            } else if (period.state() == State.SERVING && from != null) {
                outages.add(outage(servedUntil, from, until, period.from()));
                from = null;
            }
            servedUntil = period.state() == State.SERVING ? period.until() : servedUntil;
        }
        if (from != null) {
            outages.add(outage(servedUntil, from, until, null));
        }
        return outages;
    }

    private Outage outage(Instant servedUntil, Instant from, Instant until, @Nullable Instant servingAt) {
        Uptime uptime = uptime(from, servingAt == null ? until : servingAt);
        Duration unseen = uptime.unseen().plus(Duration.between(servedUntil, from));
        return new Outage(from, until, servingAt, uptime, unseen.toMillis() >= Durations.MIN_UNSEEN_MS);
    }

    /** The members' stops and returns and the changes of leader, oldest first. */
    public List<MemberEvent> events() {
        return MemberEvents.merged(observations).stream()
                .filter(event -> !event.at().isAfter(now))
                .toList();
    }

    /**
     * Like {@link #events()}, to be listed beside the outages. An outage is dated from the last scrape that proved service, and the stop that
     * caused it shows only in the next. Such a stop gets the outage's time, so that the effect does not precede its cause.
     */
    public List<MemberEvent> eventsBesideOutages(Duration scrapeInterval) {
        // The scrapes of one round start within half an interval.
        Duration uncertainty = scrapeInterval.plus(scrapeInterval.dividedBy(2));
        NavigableSet<Instant> starts =
                outages().stream().map(Outage::from).collect(Collectors.toCollection(TreeSet::new));
        Map<String, Instant> previous = new HashMap<>();
        List<MemberEvent> dated = new ArrayList<>();
        for (MemberEvent event : events()) {
            Instant earliest = Instants.later(
                    previous.put(event.member(), event.at()), event.at().minus(uncertainty));
            Instant start = event.kind().isAbsence() ? starts.floor(event.at()) : null;
            dated.add(
                    start != null && start.isAfter(earliest)
                            ? new MemberEvent(event.kind(), start, event.member())
                            : event);
        }
        dated.sort(Comparator.comparing(MemberEvent::at));
        return dated;
    }

    /**
     * The id of the incident that the outage belongs to; null if there was none. That is the first to outlast it: a later incident can be dated
     * back over it, by a condition that counts earlier outages.
     */
    public @Nullable String incidentOf(Outage outage) {
        long from = outage.from().toEpochMilli();
        long until = outage.until().toEpochMilli();
        return incidents().entrySet().stream()
                .filter(each ->
                        each.getValue().from() < until && each.getValue().until() > from)
                .min(Comparator.comparingLong((Map.Entry<String, Interval> each) ->
                                Math.max(0, until - each.getValue().until() - RecordSampler.INTERVAL.toMillis()))
                        .thenComparingLong(each -> each.getValue().until())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /** The incident's outages, oldest first. In a fleet, they include those of an incident that another agent had open at the same time. */
    public List<Outage> outagesOf(Incident incident) {
        Instant start = recordedStartOf(incident);
        Instant end = Objects.requireNonNullElse(incident.resolvedAt(), Instant.MAX);
        return outages().stream()
                .filter(each -> each.until().isAfter(start) && each.from().isBefore(end))
                .filter(each -> !isOfEarlierIncident(each, incident))
                .filter(each -> !each.until().isAfter(end)
                        || Objects.requireNonNullElse(incidentOf(each), incident.id())
                                .equals(incident.id()))
                .toList();
    }

    /** Incidents are sampled, so the recorded end of one can precede the end of its outage. */
    private boolean isOfEarlierIncident(Outage outage, Incident incident) {
        Interval owner = incidents().get(incidentOf(outage));
        return owner != null
                && outage.until().isBefore(incident.openedAt())
                && owner.until() < incident.openedAt().toEpochMilli();
    }

    /** For how long no agent could tell whether the cluster served during the incident. */
    public Duration unseenOf(Incident incident) {
        Instant start = recordedStartOf(incident);
        Instant observed = periods().stream().findFirst().map(Period::from).orElse(now);
        return uptime(Instants.later(start, observed), Objects.requireNonNullElse(incident.resolvedAt(), now))
                .unseen();
    }

    /** Like {@link #startOf}, but not before the previous incident ended. A condition that has returned since has lost its first start. */
    public Instant recordedStartOf(Incident incident) {
        Map<String, Interval> incidents = incidents();
        Interval own = incidents.remove(incident.id());
        Instant start =
                Instants.earlier(startOf(incident), own == null ? Instant.MAX : Instant.ofEpochMilli(own.from()));
        return incidents.values().stream()
                .map(other -> Instant.ofEpochMilli(other.until()))
                .filter(incident.openedAt()::isAfter)
                .reduce(start, Instants::later);
    }

    /** The time of each incident, by its id. */
    private Map<String, Interval> incidents() {
        return spans(Kind.INCIDENT)
                .collect(Collectors.toMap(
                        Span::incident,
                        Span::interval,
                        (one, other) ->
                                new Interval(Math.min(one.from(), other.from()), Math.max(one.until(), other.until())),
                        HashMap::new));
    }
}
