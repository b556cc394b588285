package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.JsonText;
import io.quorumwatch.face.notify.DeliveryGate.Decision;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a webhook, Slack or PagerDuty receiver: one request per incident change. Only the latest state of a queued incident is
 * kept, and the first notification of an incident that was filtered or queued has the state {@code opened}.
 */
final class IncidentOutbox implements Outbox {

    /** The oldest notifications beyond this number are dropped. */
    static final int MAX_QUEUED = 1000;

    private static final class Entry {
        private final Incident incident;
        private final long sequence;

        /** The latest change that this notification stands for. */
        private Incident covers;

        /** The incident's first notification, which may be this one; null once the receiver is known to have it. */
        private @Nullable Incident opening;

        private boolean rejected;

        private Entry(Incident incident, @Nullable Incident opening, long sequence) {
            this.incident = incident;
            this.opening = opening;
            this.sequence = sequence;
            covers = incident;
        }

        private Incident content() {
            return opening == null ? incident : incident.in(IncidentState.OPENED);
        }
    }

    private final Receiver receiver;
    private final MessageFormat format;
    private final Function<String, ClusterContext> contexts;
    private final DeliveryGate gate;
    private final Map<String, Entry> queue = new LinkedHashMap<>();

    /** The last state that was queued for each open incident; null if that happened before a restart. */
    private final Map<String, @Nullable Incident> notified = new HashMap<>();

    /** Open incidents that were not notified, with the state in which they were first seen. */
    private final Map<String, IncidentState> filtered = new HashMap<>();

    private long sequence;
    private @Nullable Entry inFlight;

    IncidentOutbox(
            Receiver receiver, MessageFormat format, Function<String, ClusterContext> contexts, DeliveryGate gate) {
        this.receiver = receiver;
        this.format = format;
        this.contexts = contexts;
        this.gate = gate;
    }

    @Override
    public void hear(Incident incident) {
        String id = incident.id();
        if (incident.resolved()) {
            notified.remove(id);
            // Unless this agent saw the incident open, another agent may have notified it.
            if (filtered.remove(id) != IncidentState.OPENED) {
                enqueue(incident, null);
            }
        } else if (notified.containsKey(id)) {
            update(incident);
        } else if (receiver.wants(incident)) {
            notified.put(id, incident);
            boolean first = filtered.remove(id) != null || incident.state() == IncidentState.OPENED;
            enqueue(incident, first ? incident : null);
        } else {
            filtered.putIfAbsent(id, incident.state());
        }
    }

    private void update(Incident change) {
        Entry queued = queue.get(change.id());
        if (receiver.wantsUpdate(notified.get(change.id()), change)) {
            notified.put(change.id(), change);
            enqueue(change, queued == null ? null : queued.opening);
        } else if (queued != null) {
            queued.covers = change;
        } else if (notified.get(change.id()) != null) {
            // Otherwise an agent that joins later would take this change for undelivered.
            gate.delivered(receiver.key(), change);
        }
    }

    private void enqueue(Incident incident, @Nullable Incident opening) {
        queue.remove(incident.id());
        sequence++;
        queue.put(incident.id(), new Entry(incident, opening, sequence));
        if (queue.size() > MAX_QUEUED) {
            queue.remove(queue.keySet().iterator().next());
        }
    }

    @Override
    public @Nullable Notification next(Instant now) {
        Set<String> blocked = new HashSet<>();
        for (Entry entry : List.copyOf(queue.values())) {
            String cluster = entry.incident.watched();
            Decision decision = blocked.contains(cluster) ? Decision.WAIT : gate.decide(receiver.key(), entry.incident);
            if (decision == Decision.SKIP) {
                complete(entry);
            } else if (decision == Decision.WAIT) {
                blocked.add(cluster);
            } else if (!entry.rejected) {
                if (entry.opening != null && gate.decide(receiver.key(), entry.opening) == Decision.SKIP) {
                    entry.opening = null;
                }
                inFlight = entry;
                return new Notification(
                        JsonText.of(format.render(entry.content(), contexts.apply(cluster))), entry.sequence);
            }
        }
        return null;
    }

    @Override
    public void delivered(Notification notification, Instant now) {
        Entry sent = inFlight;
        if (sent != null && sent.sequence == notification.edition()) {
            complete(sent);
            Entry later = queue.get(sent.incident.id());
            if (later != null) {
                later.opening = null;
            }
            gate.delivered(receiver.key(), sent.covers);
        }
    }

    /** Also removes older rejected entries: retrying an old resolution would resolve the cluster's current alert. */
    private void complete(Entry entry) {
        String cluster = entry.incident.watched();
        queue.values()
                .removeIf(each -> each.sequence <= entry.sequence
                        && each.incident.watched().equals(cluster));
    }

    @Override
    public void rejected(Notification notification) {
        if (inFlight != null && inFlight.sequence == notification.edition()) {
            inFlight.rejected = true;
        }
    }

    @Override
    public void retryRejected() {
        queue.values().forEach(entry -> entry.rejected = false);
    }

    @Override
    public List<Incident> queued() {
        return queue.values().stream().map(Entry::content).toList();
    }

    @Override
    public Set<String> untold() {
        Set<String> ids = new HashSet<>(notified.keySet());
        ids.addAll(queue.keySet());
        return ids;
    }

    @Override
    public void resume(Set<String> ids) {
        ids.forEach(id -> notified.putIfAbsent(id, null));
    }
}
