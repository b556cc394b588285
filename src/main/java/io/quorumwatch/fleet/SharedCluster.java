package io.quorumwatch.fleet;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One cluster of the fleet, whether or not this agent watches it. Confined to the coordinator's context unless noted. */
final class SharedCluster {

    /** How long a cluster is remembered when no live agent has it configured. */
    static final Duration RETENTION = Duration.ofMinutes(15);

    private final String name;
    private final String self;
    private final int replicas;
    private final LocalMonitor monitor;
    private final Predicate<String> isContinued;
    private final Runnable onChange;
    private final Ownership ownership;
    private final UnwatchedRule unwatched = new UnwatchedRule();
    private final IncidentReplica incident = new IncidentReplica();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final Deliveries deliveries;

    /** Includes agents that are gone: losing an agent must not look like removing its clusters. */
    private final Map<String, ClusterSpec> configuredBy = new HashMap<>();

    private @Nullable ClusterSpec spec;
    private SortedMap<String, ClusterSpec> specs = new TreeMap<>();
    private Map<String, AgentStatus> agents = Map.of();
    private volatile Set<String> namesakes = Set.of();
    private Assignment assignment = Assignment.NONE;
    private Map<String, Opinion> opinions = Map.of();
    private List<Verdict> persisted = List.of();
    private @Nullable String continuedId;
    private long configuredNanos;
    private volatile boolean notifies;

    /** Creates the cluster; {@code isContinued} tests whether a cluster that this agent has configured has the incident of an id. */
    SharedCluster(
            String name,
            String self,
            int replicas,
            LocalMonitor monitor,
            Predicate<String> isContinued,
            Runnable onChange,
            AgentClock clock) {
        this.isContinued = isContinued;
        this.onChange = onChange;
        this.name = name;
        this.self = self;
        this.replicas = replicas;
        this.monitor = monitor;
        ownership = new Ownership(name, self);
        deliveries = new Deliveries(this::markChanged, clock);
        configuredNanos = clock.nanos();
    }

    void configure(@Nullable ClusterSpec next) {
        spec = next;
        if (next == null) {
            ownership.release();
        } else {
            notifies = true;
        }
        markChanged();
    }

    void restore(ClusterMemory memory) {
        persisted = memory.standing();
        if (memory.open() != null) {
            incident.restore(memory.open(), memory.standing());
        }
        markChanged();
    }

    /** Continues the incident and the pending periods of a cluster that was renamed to this one. */
    void inherit(SharedCluster previous) {
        incident.inherit(previous.incident, name);
        ownership.inherit(previous.ownership);
        markChanged();
    }

    /** Whether this agent has the cluster configured, and knows this incident of it. */
    boolean continues(String incidentId) {
        return spec != null && incident.knows(incidentId);
    }

    void resumeWatch(long nanos) {
        ownership.resume(incident.current(), nanos);
    }

    /** May be called from any thread. */
    void markChanged() {
        changed.set(true);
        onChange.run();
    }

    boolean needsUpdate(long nanos) {
        Watch watch = ownership.watch();
        return changed.getAndSet(false) || unwatched.isDue(nanos) || (watch != null && watch.needsUpdate(nanos));
    }

    /** Whether time alone can make it need an update, or expire. */
    boolean isWaiting() {
        Watch watch = ownership.watch();
        return specs.isEmpty() || unwatched.isPending() || (watch != null && !watch.isSettled());
    }

    /**
     * Re-evaluates the cluster and returns the entry to replicate.
     *
     * @param fleet all live agents, including this one
     * @param others the entries of the others
     * @param stale whether the local evaluation has stalled, which withdraws this agent's opinion
     */
    ClusterEntry update(
            Map<String, AgentStatus> fleet,
            SortedMap<String, ClusterEntry> others,
            boolean stale,
            Instant now,
            long nanos) {
        namesakes = Namesakes.among(others, spec);
        SortedMap<String, AgentStatus> live = new TreeMap<>(fleet);
        SortedMap<String, ClusterEntry> entries = new TreeMap<>(others);
        live.keySet().removeAll(namesakes);
        entries.keySet().removeAll(namesakes);
        assign(live, entries, nanos);
        Map<String, Opinion> peers = new LinkedHashMap<>();
        entries.forEach((agent, entry) -> {
            deliveries.addAll(entry.receipts());
            if (entry.opinion() != null) {
                peers.put(agent, entry.opinion());
            }
        });
        boolean joining = status(self).joining();
        if (joining) {
            incident.markStale();
        } else {
            incident.merge(entries.values().stream()
                    .map(ClusterEntry::incident)
                    .filter(Objects::nonNull)
                    .toList());
            incident.adopt(entries.values().stream()
                    .map(ClusterEntry::unconfirmed)
                    .filter(Objects::nonNull)
                    .toList());
        }
        Watch watch = ownership.watch();
        if (watch != null) {
            watch.observe(stale ? null : monitor.observe(name), peers.values(), incident.current(), now, nanos);
        }
        if (!joining && spec != null && (watch != null || !status(self).leaving())) {
            ownership.update(assignment.owners(), peers, incident.current(), now, nanos);
        }
        Opinion own = ownership.opinion();
        opinions = new TreeMap<>(peers);
        if (own != null) {
            opinions.put(self, own);
        }
        unwatched.update(!joining && opinions.isEmpty() && !isRemoved(), nanos);
        if (joining) {
            deliveries.onJoining();
            SharedIncident open = hasOpenIncident() ? incident.current() : null;
            return new ClusterEntry(spec, null, null, deliveries.receipts(open != null), open);
        }
        if (isAwaited()) {
            return ClusterEntry.EMPTY;
        }
        List<String> notifiers = notifiers();
        int rank = notifiers.indexOf(self);
        deliveries.rankBehind(notifiers.subList(0, rank), activePeers());
        if (rank == 0) {
            SharedIncident before = incident.current();
            boolean wasOpen = hasOpenIncident();
            mergeOpinions(now);
            identifyNewOutage(before);
            if (!Objects.equals(before, incident.current())) {
                // The watch and the ownership have seen only the previous state.
                markChanged();
            }
            if (!wasOpen && hasOpenIncident()) {
                deliveries.onOpened();
            }
        }
        incident.confirm(opinions.values());
        if (incident.isUnconfirmed() && !unwatched.firing()) {
            return new ClusterEntry(spec, own, null, deliveries.receipts(false), null);
        }
        publish(own, now);
        boolean relay = rank == 0 || ownership.watch() != null || isAheadOfNotifier(entries);
        return new ClusterEntry(spec, own, relay ? incident.current() : null, deliveries.receipts(relay), null);
    }

    /**
     * Whether the notifier lacks this agent's copy of the incident, because it has lost its disk or its predecessor died while sharing a change.
     * Without it, the next outage would reuse a resolved incident's alert, and an open incident would never change or resolve here.
     */
    private boolean isAheadOfNotifier(Map<String, ClusterEntry> entries) {
        return incident.isAheadOf(
                entries.getOrDefault(notifiers().get(0), ClusterEntry.EMPTY).incident());
    }

    private void assign(Map<String, AgentStatus> live, Map<String, ClusterEntry> entries, long nanos) {
        SortedMap<String, ClusterSpec> next = new TreeMap<>();
        for (String agent : live.keySet()) {
            ClusterSpec configured = agent.equals(self)
                    ? spec
                    : entries.getOrDefault(agent, ClusterEntry.EMPTY).spec();
            if (configured != null) {
                next.put(agent, configured);
            }
        }
        if (!specs.isEmpty()) {
            configuredNanos = nanos;
        }
        if (!next.equals(specs) || !live.equals(agents)) {
            specs = next;
            assignment = Assignment.of(live, next, replicas);
            configuredBy.keySet().removeIf(agent -> !next.isEmpty() || live.containsKey(agent));
            configuredBy.putAll(next);
        }
        agents = live;
    }

    /** This agent relies only on agents that receive its opinion. */
    private List<String> notifiers() {
        return assignment.ranking().stream()
                .filter(agent -> agent.equals(self)
                        || (!status(agent).joining() && status(agent).peers().contains(self)))
                .toList();
    }

    private List<String> activePeers() {
        return agents.keySet().stream()
                .filter(agent -> !agent.equals(self) && !status(agent).joining())
                .toList();
    }

    private void mergeOpinions(Instant now) {
        SharedIncident current = incident.current();
        if (current != null && current.open() && isRemoved()) {
            incident.set(IncidentRules.resolve(current, current.incident(), Resolution.REMOVED, now));
        } else if (unwatched.firing() && !isRemoved()) {
            incident.set(IncidentRules.raise(current, UnwatchedRule.incident(name, now), now));
        } else {
            incident.set(IncidentRules.next(current, opinions.values(), now));
        }
    }

    /** Fixes the identity before any agent sees the outage, because each sends it to Alertmanager at once. */
    private void identifyNewOutage(@Nullable SharedIncident before) {
        SharedIncident current = incident.current();
        Outage outage = current == null ? null : SharedOutage.openIn(current.incident());
        Outage earlier = before == null ? null : Outage.of(before.incident());
        if (outage != null && (earlier == null || !earlier.alertStart().equals(outage.alertStart()))) {
            deliveries.identify(outage);
        }
    }

    private void publish(@Nullable Opinion own, Instant now) {
        SharedIncident current = incident.current();
        deliveries.update(current == null ? null : current.incident());
        if (unwatched.firing() || (isRemoved() && current != null && !current.open())) {
            // The agents that had the cluster configured are gone, or were restarted without it.
            notifies = true;
        }
        List<Verdict> local = own == null ? List.of() : own.verdicts();
        List<Verdict> verdicts = current != null && current.open() && !hasOtherName() ? current.verdicts() : local;
        if (!verdicts.equals(persisted)) {
            persisted = verdicts;
            monitor.persist(new ClusterMemory(name, Set.of(), now, null, verdicts));
        }
        publishChanges();
    }

    private void publishChanges() {
        if (!hasOtherName()) {
            incident.takeChanges().forEach(monitor::publish);
        }
    }

    /** While a rename is rolled out, one incident exists under two names. Each agent publishes it under the name that it has configured. */
    private boolean hasOtherName() {
        SharedIncident current = incident.current();
        if (spec != null || current == null) {
            return false;
        }
        if (!current.id().equals(continuedId) && isContinued.test(current.id())) {
            continuedId = current.id();
        }
        return current.id().equals(continuedId);
    }

    private AgentStatus status(String agent) {
        return Objects.requireNonNull(agents.get(agent));
    }

    /** Whether it has a restored incident, and no agent's host has added it again yet. */
    private boolean isAwaited() {
        return isRemoved() && !notifies && hasOpenIncident() && monitor.awaitsClusters();
    }

    boolean isRemoved() {
        return configuredBy.isEmpty();
    }

    boolean isExpired(long nanos) {
        return specs.isEmpty() && nanos - configuredNanos >= RETENTION.toNanos();
    }

    /** Ends the incident of an expired cluster locally. Only an agent that has itself removed the cluster notifies of that. */
    void close(Instant now) {
        configuredBy.clear();
        mergeOpinions(now);
        publishChanges();
    }

    boolean hasOpenIncident() {
        SharedIncident current = incident.current();
        return current != null && current.open();
    }

    /** Whether this agent still watches the cluster although another one can take over. */
    boolean awaitsHandover() {
        return ownership.watch() != null
                && assignment.owners().stream().anyMatch(owner -> !status(owner).leaving());
    }

    @Nullable
    Watch watch() {
        return ownership.watch();
    }

    /** Returns null if this agent does not notify for the cluster. May be called from any thread. */
    @Nullable
    Deliveries deliveries() {
        return notifies ? deliveries : null;
    }

    /** Returns the agent whose checkpoint this agent should copy, because it is next in line; or null. */
    @Nullable
    String checkpointSource() {
        String agent = spec != null && watch() == null && assignment.isSuccessor(self)
                ? Ownership.predecessor(opinions)
                : null;
        return agent != null && Objects.requireNonNull(opinions.get(agent)).checkpointed() ? agent : null;
    }

    /** May be called from any thread. */
    boolean hasNamesakes() {
        return !namesakes.isEmpty();
    }

    ClusterStatus status() {
        List<String> differing = Stream.concat(
                        agents.keySet().stream().filter(agent -> !ClusterSpec.areAlike(specs.get(agent), spec)),
                        namesakes.stream())
                .sorted()
                .toList();
        return ClusterStatus.of(
                name,
                self,
                assignment.owners(),
                notifiers().get(0),
                opinions,
                configuredBy.values().stream().anyMatch(ClusterSpec::critical),
                differing);
    }
}
