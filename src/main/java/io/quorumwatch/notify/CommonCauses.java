package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.LostHost;
import io.quorumwatch.state.host.Placement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the faults that several clusters can have in common: the outage of a store, and the loss of a host. Pure. */
final class CommonCauses {

    /** The names of the primaries must fit the step of every receiver. Those beyond it get a page of their own. */
    private static final int MAX_FENCE_CHARACTERS = 800;

    private final OpenIncidents open;
    private final Map<String, StoreOutage> storeOutages = new HashMap<>();

    /** When each cluster's latest outage that is over has ended. */
    private final Map<String, Instant> recoveries = new HashMap<>();

    private Map<String, WatchPlan> plans = Map.of();
    private Map<String, List<String>> dependents = Map.of();
    private Hosts hosts = Hosts.of(List.of());
    private Map<String, HostNote> lostHosts = Map.of();
    private Map<String, HostNote> toFence = Map.of();

    CommonCauses(OpenIncidents open) {
        this.open = open;
    }

    /** Takes an incident from the journal, before it is known which clusters are stores. */
    void restore(Incident incident) {
        noteOutage(incident);
        noteRecovery(incident);
    }

    void watch(Map<String, WatchPlan> watched) {
        plans = watched;
        dependents = Stores.dependents(plans.values());
        hosts = Hosts.in(plans.values().stream().map(WatchPlan::cluster).toList());
        storeOutages.keySet().retainAll(dependents.keySet());
        recoveries.keySet().retainAll(plans.keySet());
        open.all().forEach(change -> update(change.incident()));
    }

    void update(Incident incident) {
        if (dependents.containsKey(incident.watched())) {
            noteOutage(incident);
        }
        noteRecovery(incident);
    }

    /** Forgets the outages from the journal that the fleet has ended since. */
    void dropUnconfirmed() {
        storeOutages.entrySet().removeIf(each -> each.getValue().overSince() == null && open.of(each.getKey()) == null);
    }

    /** Finds the lost hosts again, and returns the clusters whose messages would now say something else about one. */
    List<String> reviewHosts() {
        Map<String, HostNote> lostBefore = lostHosts;
        Map<String, HostNote> toFenceBefore = toFence;
        lostHosts = new HashMap<>();
        toFence = new HashMap<>();
        for (LostHost host : LostHost.among(hosts, this::incidentOf)) {
            HostNote note = HostNote.of(Statement.LOST_HOST, host, host.members());
            host.clusters().forEach(cluster -> lostHosts.putIfAbsent(cluster, note));
            for (List<Placement> primaries :
                    inGroups(host.members().stream().filter(this::mayHaveLed).toList())) {
                HostNote fences = HostNote.of(Statement.FENCES, host, primaries);
                if (fences.members().size() > 1) {
                    fences.members().keySet().forEach(cluster -> toFence.putIfAbsent(cluster, fences));
                }
            }
        }
        return Stream.concat(lostBefore.keySet().stream(), lostHosts.keySet().stream())
                .distinct()
                .filter(cluster -> !Objects.equals(lostBefore.get(cluster), lostHosts.get(cluster))
                        || !Objects.equals(toFenceBefore.get(cluster), toFence.get(cluster)))
                .sorted()
                .toList();
    }

    OtherClusters around(String cluster) {
        List<String> own = dependents.getOrDefault(cluster, List.of());
        Map<String, Impact.Service> notServing = new HashMap<>();
        for (String dependent : own) {
            Incident incident = incidentOf(dependent);
            Impact impact = incident == null ? null : incident.impact();
            if (impact != null
                    && (impact.service() == Impact.Service.NOT_SERVING || impact.service() == Impact.Service.UNKNOWN)) {
                notServing.put(dependent, impact.service());
            }
        }
        return new OtherClusters(own, notServing, lostHosts.get(cluster), toFence.get(cluster));
    }

    /** The latest outage of each store. */
    Map<String, StoreOutage> storeOutages() {
        return storeOutages;
    }

    /** Whether the condition began well before the outage of the cluster's store and the loss of its host, if it has had any. */
    boolean precedesCauses(IncidentCondition condition, WatchPlan plan) {
        StoreOutage outage = storeOutages.get(Stores.of(plan));
        HostNote host = lostHosts.get(plan.watched());
        return Stream.of(outage == null ? null : outage.startedAt(), host == null ? null : host.since())
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .filter(start -> condition.since().isBefore(start.minus(FoldRule.NOTICED_WITHIN)))
                .isPresent();
    }

    @Nullable
    WatchPlan planOf(String cluster) {
        return plans.get(cluster);
    }

    @Nullable
    Instant recoveryOf(String cluster) {
        return recoveries.get(cluster);
    }

    /** Returns the lost host that has a member of this cluster, or null. */
    @Nullable
    HostNote lostHostOf(String cluster) {
        return lostHosts.get(cluster);
    }

    /** The first page comes before the other clusters have failed over, so a member counts unless another has led all along. */
    private boolean mayHaveLed(Placement member) {
        WatchPlan plan = plans.get(member.cluster());
        Incident incident = incidentOf(member.cluster());
        if (plan == null || incident == null || !plan.enabled().contains(Condition.SPLIT_BRAIN_RISK)) {
            return false;
        }
        boolean replaced = incident.conditions().stream()
                        .anyMatch(each ->
                                FoldRule.isFormerLeader(each) && member.member().equals(each.subject()))
                || incident.facts().stream()
                        .anyMatch(fact -> fact.kind() == IncidentFact.Kind.LEADER_CHANGED
                                && fact.members().contains(member.member()));
        IncidentFact leading = IncidentFact.find(incident.facts(), IncidentFact.Kind.LEADING);
        return replaced || leading == null || leading.members().contains(member.member());
    }

    private static List<List<Placement>> inGroups(List<Placement> members) {
        List<List<Placement>> groups = new ArrayList<>();
        int characters = 0;
        for (Placement each : members) {
            int length = (each.member() + " of " + each.cluster() + ", ").length();
            if (groups.isEmpty() || characters + length > MAX_FENCE_CHARACTERS) {
                groups.add(new ArrayList<>());
                characters = 0;
            }
            groups.get(groups.size() - 1).add(each);
            characters += length;
        }
        return groups;
    }

    private @Nullable Incident incidentOf(String cluster) {
        OpenIncidents.Change change = open.of(cluster);
        return change == null ? null : change.incident();
    }

    private void noteRecovery(Incident incident) {
        Outage outage = incident.outage();
        if (outage != null && outage.endedAt() != null) {
            recoveries.put(incident.watched(), outage.endedAt());
        }
    }

    private void noteOutage(Incident incident) {
        storeOutages.compute(incident.watched(), (store, before) -> StoreOutage.next(before, incident));
    }
}
