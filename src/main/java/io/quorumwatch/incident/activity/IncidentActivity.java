package io.quorumwatch.incident.activity;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The acknowledgements and events of recent incidents. Snapshots can be merged in any order, and more than once. Thread-safe. */
public final class IncidentActivity {

    static final int MAX_EVENTS_PER_INCIDENT = 64;
    static final int MAX_EVENTS = 5000;

    private static final int MAX_ACKNOWLEDGEMENTS = 1000;

    /** The latest state of each open incident, by cluster. */
    private final Map<String, Incident> open = new HashMap<>();

    private final Map<String, Acknowledgement> acknowledgements = new HashMap<>();

    /** Held and failed messages have limits of their own, so that they displace no other event. */
    private final EventStore held = new EventStore();

    private final EventStore failed = new EventStore();
    private final EventStore others = new EventStore();
    private Map<String, List<WaitingMessage>> waiting = Map.of();
    private Map<String, String> folded = Map.of();
    private Set<String> paging = Set.of();
    private long revision;
    private volatile boolean loading;

    /** Sets whether stored acknowledgements are still to be read. */
    public void setLoading(boolean next) {
        loading = next;
    }

    public boolean isLoading() {
        return loading;
    }

    /** Records the conditions that have ended and the changes of a silence, and lets an acknowledgement lapse. Pass every change of every incident. */
    public synchronized void update(Incident incident) {
        Incident before =
                incident.resolved() ? open.remove(incident.watched()) : open.put(incident.watched(), incident);
        if (before != null && before.id().equals(incident.id()) && incident.resolution() != Resolution.REMOVED) {
            Set<Topic> firing = incident.conditions().stream()
                    .filter(IncidentCondition::firing)
                    .map(IncidentCondition::topic)
                    .collect(Collectors.toSet());
            for (IncidentCondition each : before.conditions()) {
                if (each.firing() && !firing.contains(each.topic())) {
                    add(new IncidentEvent(
                            incident.id(),
                            incident.at(),
                            IncidentEvent.ENDED,
                            each.condition(),
                            Objects.requireNonNullElse(each.subject(), "")));
                }
            }
        }
        if (before == null) {
            // A renamed cluster keeps its incident.
            open.values()
                    .removeIf(other ->
                            other.id().equals(incident.id()) && !other.watched().equals(incident.watched()));
        }
        inhibitions(incident).changeOfSilence().ifPresent(this::add);
        Acknowledgement known = acknowledgements.get(incident.id());
        if (known != null && !known.lapsed() && known.after(incident).lapsed()) {
            lapse(known, incident);
        }
    }

    public synchronized Inhibitions inhibitions(Incident incident) {
        return new Inhibitions(incident, eventsOf(incident.id()));
    }

    private void lapse(Acknowledgement known, Incident incident) {
        keep(known.lapse());
        if (!incident.resolved()) {
            Instant at = afterLastAcknowledgement(incident, incident.at());
            known.reasonToLapse(incident)
                    .ifPresent(reason -> add(new IncidentEvent(
                            incident.id(), at, IncidentEvent.ACKNOWLEDGEMENT_LAPSED, known.author(), reason)));
        }
    }

    /** Acknowledges the incident in this state, without an expiry. */
    public void acknowledge(Incident incident, String author, String note, Instant now) {
        acknowledge(incident, author, note, now, null);
    }

    /**
     * Acknowledges the incident in this state. It replaces an earlier acknowledgement, even one from an agent whose clock is ahead. A repeat
     * with the same author and note renews the expiry, and adds no event.
     */
    public synchronized void acknowledge(
            Incident incident, String author, String note, Instant now, @Nullable Duration duration) {
        Acknowledgement known = covering(incident);
        boolean repeat =
                known != null && known.author().equals(author) && known.note().equals(note);
        Instant at = afterLastAcknowledgement(incident, known != null && repeat ? known.at() : now);
        Instant until = duration == null ? null : now.plus(duration).truncatedTo(ChronoUnit.MILLIS);
        keep(Acknowledgement.of(incident, author, note, at, until));
        if (!repeat) {
            add(new IncidentEvent(incident.id(), at, IncidentEvent.ACKNOWLEDGED, author, note));
        }
    }

    /** Withdraws the acknowledgement that covers the incident, and returns whether there was one. */
    public synchronized boolean unacknowledge(Incident incident, String author, String note, Instant now) {
        Acknowledgement known = covering(incident);
        if (known == null) {
            return false;
        }
        keep(known.lapse());
        add(new IncidentEvent(
                incident.id(), afterLastAcknowledgement(incident, now), IncidentEvent.UNACKNOWLEDGED, author, note));
        return true;
    }

    /** Ends the acknowledgements whose time is up. Every agent records the same event, so the timeline has it once. */
    public synchronized void expire(Instant now) {
        for (Incident incident : open.values()) {
            Acknowledgement known = covering(incident);
            Instant until = known == null ? null : known.until();
            if (known != null && until != null && !now.isBefore(until)) {
                keep(known.lapse());
                add(new IncidentEvent(incident.id(), until, IncidentEvent.ACKNOWLEDGEMENT_EXPIRED, known.author(), ""));
            }
        }
    }

    private Instant afterLastAcknowledgement(Incident incident, Instant now) {
        Acknowledgement earlier = acknowledgements.get(incident.id());
        return (earlier == null ? now : Instants.later(now, earlier.at().plusMillis(1))).truncatedTo(ChronoUnit.MILLIS);
    }

    /** Returns the acknowledgement that covers this state of the incident, or null. */
    public synchronized @Nullable Acknowledgement covering(Incident incident) {
        Acknowledgement known = acknowledgements.get(incident.id());
        return known != null && known.covers(incident) ? known : null;
    }

    /** Whether the cluster has an open incident, all of which is acknowledged. */
    public synchronized boolean isAcknowledged(String cluster) {
        Incident incident = open.get(cluster);
        return incident != null && covering(incident) != null;
    }

    /** The events of the incident with this id, oldest first. */
    public synchronized List<IncidentEvent> eventsOf(String incident) {
        return Stream.of(withoutRepeatedLapses(others.of(incident).toList()), held.of(incident), failed.of(incident))
                .flatMap(events -> events)
                .sorted(IncidentEvent.OLDEST_FIRST)
                .toList();
    }

    /** Each agent of a fleet records a lapse at the first worse state that it gets, which need not be the same one. */
    private static Stream<IncidentEvent> withoutRepeatedLapses(List<IncidentEvent> events) {
        Stream.Builder<IncidentEvent> kept = Stream.builder();
        boolean lapsed = false;
        for (IncidentEvent event : events) {
            boolean isLapse = event.kind().equals(IncidentEvent.ACKNOWLEDGEMENT_LAPSED);
            if (!(isLapse && lapsed)) {
                kept.add(event);
            }
            lapsed = isLapse || (lapsed && !event.kind().equals(IncidentEvent.ACKNOWLEDGED));
        }
        return kept.build();
    }

    public synchronized void add(IncidentEvent event) {
        EventStore store = switch (event.kind()) {
            case IncidentEvent.HELD -> held;
            case IncidentEvent.FAILED -> failed;
            default -> others;
        };
        revision += store.add(event) ? 1 : 0;
    }

    private Stream<IncidentEvent> allEvents() {
        return Stream.of(others, held, failed).flatMap(EventStore::all);
    }

    /** Replaces what waits on this agent, by cluster. It is neither stored nor shared. */
    public synchronized void showWaiting(Map<String, List<WaitingMessage>> byCluster) {
        waiting = byCluster;
    }

    public synchronized List<WaitingMessage> waiting(String cluster) {
        return List.copyOf(waiting.getOrDefault(cluster, List.of()));
    }

    /**
     * Replaces the stores whose pages stand for those of other clusters, by cluster. Only the changes are stored and shared, as events.
     *
     * @param pagingNow the clusters for which this agent wakes a person. That also ends a fold from before a restart
     */
    public synchronized void showFolded(Map<String, String> storeByCluster, Set<String> pagingNow) {
        for (Incident incident : open.values()) {
            String cause = storeByCluster.get(incident.watched());
            boolean beginsToPage = pagingNow.contains(incident.watched()) && !paging.contains(incident.watched());
            if (cause != null || folded.containsKey(incident.watched()) || beginsToPage) {
                inhibitions(incident).changeOfFold(cause).ifPresent(this::add);
            }
        }
        folded = storeByCluster;
        paging = pagingNow;
    }

    /** Returns the store whose page stands for that of the incident, or null. */
    public synchronized @Nullable String causedBy(Incident incident) {
        return incident.resolved() ? null : folded.get(incident.watched());
    }

    private void keep(Acknowledgement next) {
        Acknowledgement before = acknowledgements.get(next.incident());
        revision += acknowledgements
                        .merge(next.incident(), next, Acknowledgement::merge)
                        .equals(before)
                ? 0
                : 1;
        if (acknowledgements.size() > MAX_ACKNOWLEDGEMENTS) {
            acknowledgements.remove(Collections.min(
                            acknowledgements.values(),
                            Comparator.comparing((Acknowledgement each) -> !each.lapsed())
                                    .thenComparing(Acknowledgement::at))
                    .incident());
        }
    }

    /** Adds what was stored, or what another agent knows. */
    public synchronized void merge(ActivitySnapshot snapshot) {
        snapshot.acknowledgements().forEach(this::keep);
        snapshot.events().forEach(this::add);
    }

    /** Increases with every change of the {@link #snapshot}. */
    public synchronized long revision() {
        return revision;
    }

    public synchronized ActivitySnapshot snapshot() {
        return new ActivitySnapshot(
                List.copyOf(acknowledgements.values()), allEvents().toList());
    }

    /** The acknowledgements of open incidents, and the events after this time. Ends are left out, because every agent records its own. */
    public synchronized ActivitySnapshot toShare(Instant since) {
        return new ActivitySnapshot(
                open.values().stream()
                        .flatMap(incident -> Stream.ofNullable(acknowledgements.get(incident.id())))
                        .toList(),
                allEvents()
                        .filter(event ->
                                event.at().isAfter(since) && !event.kind().equals(IncidentEvent.ENDED))
                        .toList());
    }
}
