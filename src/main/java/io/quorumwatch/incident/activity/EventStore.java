package io.quorumwatch.incident.activity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A bounded set of events by incident. It keeps each incident's first and latest events. Not thread-safe. */
final class EventStore {

    /** These show who was paged first, so reminders never displace them. */
    private static final int FIRST_EVENTS = 16;

    private final Map<String, List<IncidentEvent>> byIncident = new HashMap<>();
    private int count;

    /** The incident's events, oldest first. */
    Stream<IncidentEvent> of(String incident) {
        return byIncident.getOrDefault(incident, List.of()).stream();
    }

    Stream<IncidentEvent> all() {
        return byIncident.values().stream().flatMap(List::stream);
    }

    /** Returns whether the content has changed. */
    boolean add(IncidentEvent event) {
        List<IncidentEvent> known = byIncident.computeIfAbsent(event.incident(), first -> new ArrayList<>());
        int position = Collections.binarySearch(known, event, IncidentEvent.OLDEST_FIRST);
        if (position >= 0) {
            // A copy that came through an earlier release has lost its reason.
            boolean completes = known.get(position).reason() == null && event.reason() != null;
            if (completes) {
                known.set(position, event);
            }
            return completes;
        }

        known.add(-position - 1, event);
        if (known.size() > IncidentActivity.MAX_EVENTS_PER_INCIDENT) {
            return !known.remove(FIRST_EVENTS).equals(event);
        }
        if (++count > IncidentActivity.MAX_EVENTS) {
            List<IncidentEvent> oldest = Collections.min(
                    byIncident.values(),
                    Comparator.comparing(each -> each.get(each.size() - 1).at()));
            byIncident.remove(oldest.get(0).incident());
            count -= oldest.size();
        }
        return true;
    }
}
