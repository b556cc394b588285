package io.quorumwatch.notify;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.incident.activity.ActivitySnapshot;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.metrics.DeliveryCollector;
import io.quorumwatch.notify.DeliveryStore.Content;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One agent's notifier in a {@link Simulation}, with a disk that survives its restarts. */
final class SimulatedAgent
        implements AgentClock, Transport, DeliveryStore, DeliveryGate, AgentHealth, DeliveryListener {

    Supplier<List<DeliveryCollector.Route>> routes = List::of;

    final String name;

    /** Its way to the receivers. */
    final ModelLink link;

    /** By how much its wall clock is ahead. */
    Duration clockOffset = Duration.ZERO;

    Predicate<String> servesLocally = cluster -> true;
    BiPredicate<String, Instant> scrapesFailedSince = (cluster, time) -> false;
    BiPredicate<String, Instant> scrapedSince = (cluster, time) -> wall().isAfter(time);
    BiPredicate<String, Topic> confirms = this::isInOpenIncident;
    Instant heartbeatAt = Instant.MIN;
    ErrorBarrier barrier = ErrorBarrier.NONE;
    DeliveryGate gate = this;
    IncidentActivity activity = new IncidentActivity();
    boolean paused;
    boolean diskFull;
    String damagedState;
    String failedReload;
    String unreviewedDeletion;
    Map<String, String> stalledRemovals = Map.of();
    int staleClusters;
    String membersBeyondLimit;
    boolean monitoring = true;
    boolean current = true;
    SortedMap<String, String> failing = new TreeMap<>();

    private final Simulation world;
    private final Map<List<String>, StoredAlert> disk = new LinkedHashMap<>();
    private final Map<List<String>, Optional<StoredAlert>> unwritten = new LinkedHashMap<>();
    private final Map<List<String>, Instant> ownReceipts = new HashMap<>();
    private final Set<List<Object>> ownReceiptTimes = new HashSet<>();

    /** The sender syncs the store just before each message, so a request without that is a repeat. */
    private boolean synced;

    private boolean incomplete;
    private int run;
    private Instant startedAt = Instant.MIN;
    private @Nullable Dispatcher dispatcher;

    SimulatedAgent(String name, Simulation world) {
        this.name = name;
        this.world = world;
        link = new ModelLink(world, this);
    }

    @Override
    public ErrorBarrier barrier() {
        return barrier;
    }

    boolean isUp() {
        return dispatcher != null;
    }

    Dispatcher dispatcher() {
        return Objects.requireNonNull(dispatcher);
    }

    void start(Remembered journal, boolean withoutFile) {
        startedAt = world.time.wall();
        unwritten.clear();
        ownReceipts.clear();
        ownReceiptTimes.clear();
        dispatcher = new Dispatcher(name, this, this, gate, this, () -> "https://watch.test", this, this::after, this);
        ActivitySnapshot stored = activity.snapshot();
        activity = new IncidentActivity();
        activity.merge(stored);
        world.open.values().forEach(activity::update);
        dispatcher.useActivity(activity);
        dispatcher.useMessageListener(world.messageEvents::add);
        dispatcher.configure(world.settings());
        dispatcher.restore(withoutFile ? null : new Content(List.copyOf(disk.values()), incomplete), journal);
        dispatcher.watch(world.plans());
        tick();
    }

    /** Loses the requests in flight and what was not written yet. */
    void kill() {
        run++;
        dispatcher = null;
    }

    void store(StoredAlert alert) {
        disk.put(alert.key(), alert);
    }

    void wipe() {
        disk.clear();
    }

    /** Loses the deliveries file, and notices that at the next start. */
    void loseDeliveries() {
        disk.clear();
        incomplete = true;
    }

    /** Empties the state directory, and returns the alerts that it had. */
    List<StoredAlert> loseState() {
        List<StoredAlert> lost = List.copyOf(disk.values());
        disk.clear();

        return lost;
    }

    @Override
    public Instant wall() {
        return world.time.wall().plus(clockOffset);
    }

    @Override
    public long nanos() {
        return world.time.nanos();
    }

    private void tick() {
        dispatcher().tick();
        if (world.agents.size() > 1) {
            ActivitySnapshot shared = activity.toShare(world.time.wall());
            world.live().forEach(peer -> peer.activity.merge(shared));
        }
        flush();
        var unused = after(Dispatcher.INTERVAL.toMillis(), this::tick);
    }

    /** Runs the task unless the agent is killed first. A pause postpones it. */
    Timers.Pending after(long millis, Runnable task) {
        int scheduledIn = run;
        return world.time.after(millis, () -> {
            if (run == scheduledIn && paused) {
                var unused = after(100, task);
            } else if (run == scheduledIn) {
                task.run();
            }
        });
    }

    private <T> Future<T> later(Future<T> result) {
        Promise<T> promise = Promise.promise();
        var unused = after(ModelLink.USUAL_MILLIS, () -> promise.handle(result));
        return promise.future();
    }

    @Override
    public Future<Destination> resolve(Receiver receiver) {
        String key = receiver.config().secret() instanceof Secret.Inline inline
                ? inline.value()
                : receiver.config().email() != null ? "" : world.receiver(receiver.kind()).routingKey;
        return Future.succeededFuture(
                new Destination(receiver, URI.create(receiver.config().url()), key));
    }

    @Override
    public Future<Response> post(Destination destination, String json) {
        boolean repeat = !synced;
        synced = false;
        if (destination.receiver().key().equals(Heartbeat.NAME)) {
            world.heartbeats++;
            heartbeatAt = world.time.wall();
            return world.heartbeatFails ? Future.failedFuture("status 404") : Future.succeededFuture(Response.UNDATED);
        }
        Email email = destination.receiver().config().email();
        if (email != null && !world.hasReceiverAt(destination)) {
            DeliveryFailure failure = world.mailFailures.get(email.recipient());
            return later(failure == null ? Future.succeededFuture(Response.UNDATED) : Future.failedFuture(failure));
        }
        return link.post(destination, json, repeat);
    }

    @Override
    public void alertmanagerRoutes(Supplier<List<DeliveryCollector.Route>> source) {
        routes = source;
    }

    @Override
    public Future<Void> probe(Destination destination) {
        return destination.receiver().config().email() == null || world.hasReceiverAt(destination)
                ? link.probe(destination)
                : later(Future.succeededFuture());
    }

    @Override
    public Future<Response> head(Destination destination) {
        return link.head(destination);
    }

    @Override
    public Future<String> get(Destination destination, String parameter, int maxBytes) {
        return link.listAlerts(destination);
    }

    @Override
    public void put(StoredAlert alert) {
        unwritten.put(alert.key(), Optional.of(alert));
    }

    @Override
    public void remove(List<String> key) {
        unwritten.put(key, Optional.empty());
    }

    @Override
    public Future<Void> sync() {
        synced = true;
        flush();
        return Future.succeededFuture();
    }

    private void flush() {
        incomplete = diskFull && !unwritten.isEmpty();
        if (!diskFull) {

            unwritten.forEach((key, alert) -> disk.compute(key, (same, before) -> alert.orElse(null)));
            unwritten.clear();
        }
    }

    @Override
    public boolean isCurrent() {
        return current && (world.agents.size() == 1 || !world.time.wall().isBefore(startedAt.plusSeconds(2)));
    }

    @Override
    public boolean isAlone() {
        return world.live().size() == 1;
    }

    @Override
    public OutageIdentity identityOf(String cluster, Outage outage) {
        return world.identities.get(List.of(cluster, outage.alertStart()));
    }

    @Override
    public void shareIdentity(String cluster, Outage outage, OutageIdentity identity) {
        world.identities.putIfAbsent(List.of(cluster, outage.alertStart()), identity);
    }

    @Override
    public boolean hasReceipt(String cluster, String key, Instant time) {
        List<Object> receipt = List.of(List.of(cluster, key), time);
        return ownReceiptTimes.contains(receipt) || world.receiptTimes.contains(receipt);
    }

    @Override
    public Set<String> receiptKeys(String cluster) {
        return Stream.concat(ownReceipts.keySet().stream(), world.receipts.keySet().stream())
                .filter(each -> each.get(0).equals(cluster))
                .map(each -> each.get(1))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean isFirst() {
        return world.live().indexOf(this) == 0;
    }

    @Override
    public @Nullable String missingAgents() {
        int live = world.live().size();
        return live == world.agents.size() ? null : live + " of " + world.agents.size() + " agents connected";
    }

    @Override
    public Duration standbyDelay(String cluster) {
        return Duration.ofSeconds(10L * world.live().indexOf(this));
    }

    @Override
    public boolean isDelivered(String cluster, String key, Instant change) {
        return !lastDelivery(cluster, key).isBefore(change);
    }

    @Override
    public Instant lastDelivery(String cluster, String key) {
        List<String> receipt = List.of(cluster, key);
        return Instants.later(ownReceipts.get(receipt), world.receipts.getOrDefault(receipt, Instant.MIN));
    }

    @Override
    public void delivered(String cluster, String key, Instant change) {
        if (world.agents.size() > 1 && !cluster.equals(ClusterConfig.AGENT)) {
            List<String> receipt = List.of(cluster, key);
            ownReceipts.merge(receipt, change, Instants::later);
            ownReceiptTimes.add(List.of(receipt, change));
            var unused = after(500, () -> {
                world.receipts.merge(receipt, change, Instants::later);
                world.receiptTimes.add(List.of(receipt, change));
            });
        }
    }

    @Override
    public boolean serves(String cluster) {
        return !world.notReady.contains(cluster) && servesLocally.test(cluster);
    }

    @Override
    public boolean haveScrapesFailedSince(String cluster, Instant time) {
        return scrapesFailedSince.test(cluster, time);
    }

    @Override
    public boolean wasScrapedSince(String cluster, Instant time) {
        return scrapedSince.test(cluster, time);
    }

    @Override
    public boolean confirms(String cluster, Topic condition) {
        return confirms.test(cluster, condition);
    }

    private boolean isInOpenIncident(String cluster, Topic condition) {
        return Stream.ofNullable(world.open.get(cluster))
                .flatMap(incident -> incident.conditions().stream())
                .anyMatch(each -> each.topic().equals(condition) && each.firing() && !each.recovering());
    }

    @Override
    public @Nullable String failedReload() {
        return failedReload;
    }

    @Override
    public @Nullable String unreviewedDeletion() {
        return unreviewedDeletion;
    }

    @Override
    public Map<String, String> stalledRemovals() {
        return stalledRemovals;
    }

    @Override
    public String membersBeyondLimit() {
        return membersBeyondLimit;
    }

    @Override
    public int staleClusters() {
        return staleClusters;
    }

    @Override
    public @Nullable String damagedState() {
        return damagedState;
    }

    @Override
    public @Nullable String journalError() {
        return diskFull ? "No space left on device" : null;
    }

    @Override
    public boolean isMonitoring() {
        return monitoring;
    }

    @Override
    public void failing(SortedMap<String, String> receivers) {
        failing = receivers;
    }

    @Override
    public void receiverAdded(String receiver) {}

    @Override
    public void receiverRemoved(String receiver) {}

    @Override
    public void attempted(String receiver, boolean accepted) {}

    @Override
    public void storeFailing(@Nullable String error) {}
}
