package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This agent's copy of a cluster's shared incident, and what it has published of it locally. */
final class IncidentReplica {

    private @Nullable SharedIncident current;
    private @Nullable String publishedVersion;
    private boolean stale;

    /** Whether the incident is only known from an agent that is joining, and this agent has not seen its fault yet. */
    private boolean unconfirmed;

    /** The incident that this agent had when it last joined. The others {@linkplain #adopt adopt} it themselves. */
    private @Nullable String offeredId;

    /** It outlives its incident, because the agent that reports the next outage may not have seen this one. */
    private @Nullable Outage latestOutage;

    /** Incidents that subscribers know as open, by id. There are several after a split has healed. */
    private final Map<String, Incident> publishedOpen = new LinkedHashMap<>();

    @Nullable
    SharedIncident current() {
        return current;
    }

    void set(@Nullable SharedIncident next) {
        rememberOutage();
        current = next == null ? null : followingLatestOutage(next);
    }

    private SharedIncident followingLatestOutage(SharedIncident next) {
        Outage begun = SharedOutage.openIn(next.incident());
        if (begun == null || latestOutage == null || latestOutage.open()) {
            return next;
        }
        return new SharedIncident(
                next.incident().withOutage(begun.after(latestOutage)),
                next.revision(),
                next.source(),
                next.verdicts(),
                next.closed());
    }

    private void rememberOutage() {
        Outage outage = current == null ? null : Outage.of(current.incident());
        latestOutage = outage == null ? latestOutage : outage;
    }

    void restore(Incident open, List<Verdict> verdicts) {
        current = new SharedIncident(open, 0, "", verdicts, List.of());
        publishedOpen.put(open.id(), open);
    }

    /** Whether this is the current incident or one that was resolved recently. */
    boolean knows(String id) {
        return current != null && (current.id().equals(id) || current.hasClosed(id));
    }

    /** Continues the open incident of a cluster that was renamed to this one, unless another incident is open here. */
    void inherit(IncidentReplica previous, String cluster) {
        SharedIncident theirs = previous.current;
        if (theirs == null || !theirs.open()) {
            return;
        }
        if (current == null || (!current.open() && !knows(theirs.id()))) {
            current = theirs.renamed(cluster);
        }
        if (knows(theirs.id()) && previous.publishedOpen.remove(theirs.id()) != null) {
            publishedOpen.put(theirs.id(), theirs.incident().renamed(cluster));
        }
    }

    /** Makes the next {@link #merge} prefer any later incident, because this agent may have missed the resolution of its own. */
    void markStale() {
        stale = true;
        offeredId = current == null ? null : current.id();
    }

    void merge(List<SharedIncident> copies) {
        rememberOutage();
        SharedIncident theirs = copies.stream().reduce(SharedIncident::merge).orElse(null);
        if (theirs != null) {
            unconfirmed = false;
            if (current == null) {
                current = theirs;
            } else if (stale && theirs.isNewerThan(current)) {
                current = theirs.withClosed(current.id());
            } else {
                current = current.merge(theirs);
            }
        }
        stale = false;
    }

    /**
     * Takes the open incident of an agent that has started or was paused, if this agent has none at all. That agent may have missed the
     * resolution, so the incident is neither published nor passed on before it is {@linkplain #confirm confirmed}.
     */
    void adopt(List<SharedIncident> offered) {
        if (current == null) {
            current = offered.stream().reduce(SharedIncident::merge).orElse(null);
            unconfirmed = current != null;
        }
    }

    /** Confirms an adopted incident once it has ended, or an agent that has evaluated it still sees its worst fault. */
    void confirm(Collection<Opinion> opinions) {
        SharedIncident shared = current;
        if (unconfirmed && shared != null) {
            unconfirmed = shared.open() && !IncidentRules.isObserved(shared, opinions);
        }
    }

    boolean isUnconfirmed() {
        return unconfirmed;
    }

    /** Whether an agent with this copy needs the local one. Call it after the {@link #merge} that included that copy. */
    boolean isAheadOf(@Nullable SharedIncident theirs) {
        if (current == null) {
            return false;
        }
        return theirs == null
                ? !current.open() || !current.id().equals(offeredId)
                : !theirs.version().equals(current.version());
    }

    /** Returns what has changed since the last call. */
    List<Incident> takeChanges() {
        SharedIncident shared = current;
        if (shared == null || shared.version().equals(publishedVersion)) {
            return List.of();
        }
        publishedVersion = shared.version();
        Incident incident = shared.incident();
        boolean wasOpen = !publishedOpen.isEmpty();
        publishedOpen.keySet().removeIf(shared::hasClosed);
        if (shared.open()) {
            Incident change = publishedOpen.isEmpty() ? incident : incident.in(IncidentState.CHANGED);
            publishedOpen.put(incident.id(), incident);
            return List.of(change);
        }
        if (!wasOpen) {
            return List.of();
        }
        // Superseded ids resolve only now: they share the deduplication key of the surviving incident.
        List<Incident> changes = new ArrayList<>(List.of(incident));
        publishedOpen
                .values()
                .forEach(superseded -> changes.add(superseded.resolvedAs(
                        incident.resolution(), incident.at().plusMillis(changes.size()))));
        publishedOpen.clear();
        return changes;
    }
}
