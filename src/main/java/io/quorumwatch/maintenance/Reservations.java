package io.quorumwatch.maintenance;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.ClockSteps;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.quorumwatch.restart.HostClaim;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.Approval;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Restart reservations. They are stored and replicated as windows, in a file and under topics of their own, so they silence only on request.
 *
 * <p>Two reservations that exclude each other are never both granted, even by two agents that each believe they own the cluster. An agent
 * persists its claim, sends it to the others, and grants it only if a majority has stored it and no response contains a rival. Any two
 * majorities share an agent, which shows the claim that it stored first to the sender of the second.
 */
public final class Reservations {

    private static final String NAME = "reservations";

    /** Long enough for the holder of a lost reservation to stop its member, which the rules then see. */
    private static final Duration DOUBT_AFTER_DAMAGE = Duration.ofMinutes(5);

    private static final Logger logger = LoggerFactory.getLogger(Reservations.class);

    /** Whether the member had a reservation, and the number of other agents that have not confirmed its end. */
    public record Released(boolean any, int unconfirmedAgents) {}

    /** Runs blocking store operations one at a time. */
    interface Updates {
        <T> Future<T> run(Callable<T> operation);
    }

    private final WindowStore store;
    private final ReservationTimes times;
    private final @Nullable FleetTransport transport;
    private final Function<String, @Nullable ClusterState> states;
    private final Updates updates;
    private final AgentClock clock;
    private final ClockSteps steps;
    private final PodReplacements replacements;
    private final PlannedRestarts planned;
    private final HostReservations hosts = new HostReservations(this);
    private final AtomicInteger largestFleet = new AtomicInteger();
    private volatile int configuredSize;

    /** They still refuse, because their agent may reach the same servers by other addresses. Its member's return cannot be seen here. */
    private volatile Set<Reservation> foreign = Set.of();

    private volatile Map<String, Set<String>> addresses = Map.of();
    private volatile @Nullable Context context;
    private @Nullable WindowReplicator replicator;

    Reservations(
            @Nullable StateDirectory directory,
            @Nullable FleetTransport transport,
            Function<String, @Nullable ClusterState> states,
            Updates updates,
            AgentClock clock,
            ClockSteps steps) {
        store = new WindowStore(directory, NAME, steps);
        times = new ReservationTimes(clock, steps);
        this.transport = transport;
        this.states = states;
        this.updates = updates;
        this.clock = clock;
        this.steps = steps;
        replacements = new PodReplacements(states);
        planned = new PlannedRestarts(replacements, states);
    }

    Future<?> start(Context owner) {
        context = owner;
        return updates.run(() -> merge(WindowSet.EMPTY)).onSuccess(loaded -> {
            if (transport != null) {
                replicator = new WindowReplicator(owner.owner(), transport, NAME, store::set, clock);
                replicator.start(this::receive);
                transport.onMembership(this::countAgents);
                countAgents(transport.membership());
            }
        });
    }

    /** Takes the watched clusters with their pods. Call it on the manager's context. */
    void observe(List<ClusterConfig> clusters) {
        replacements.observe(clusters);
    }

    /** Sets the address fingerprints of each cluster, and {@code fleet.size} or 0. */
    void configure(Map<String, Set<String>> clusters, int fleetSize) {
        addresses = clusters;
        configuredSize = fleetSize;
    }

    /** The windows of the restarts that are silenced. Call it on the manager's context after every update. */
    List<Window> silences(ForeignWindows others) {
        Instant now = clock.wall();
        Predicate<Window> isForeign =
                window -> others.isForeign(window, read(window).cluster());
        foreign = store.set().windows().values().stream()
                .filter(isForeign)
                .map(this::read)
                .collect(Collectors.toUnmodifiableSet());
        return planned.update(store.set(), isForeign.negate(), this::read, each -> hasReturned(each, now), now);
    }

    boolean isStored(String id) {
        return store.set().windows().containsKey(id);
    }

    /** The reservations that have not been ended, as the rules see them. A pod's removal counts only once it has begun. */
    List<Approval> approvals() {
        return recent().filter(each -> !replacements.isUnused(each) && !foreign.contains(each))
                .map(each -> new Approval(
                        each.cluster(), each.member(), each.from(), each.until(), each.lastsUntilRelease()))
                .toList();
    }

    List<String> problems() {
        return store.problems();
    }

    /** Says why a reservation may have been lost in the last five minutes; empty if none was. May be called from any thread. */
    public Optional<String> recentLoss(Instant now) {
        return Optional.ofNullable(store.damage())
                .filter(damage -> Duration.between(damage.foundAt(), now).abs().compareTo(DOUBT_AFTER_DAMAGE) < 0)
                .map(damage ->
                        "The agent's reservations file was damaged, so another restart may be reserved. This ends at "
                                + damage.foundAt().plus(DOUBT_AFTER_DAMAGE).truncatedTo(ChronoUnit.SECONDS)
                                + ". If no other restart is under way, end it sooner by deleting " + damage.copy()
                                + ".");
    }

    /** The cluster's reservation; of several, the one that lasts longest. May be called from any thread. */
    public Optional<Reservation> active(String cluster, Instant now) {
        return longest(now, reservation -> reservation.cluster().equals(cluster));
    }

    /** The reservations of all clusters that have neither ended nor expired. May be called from any thread. */
    public List<Reservation> active(Instant now) {
        return active(now, reservation -> true).toList();
    }

    public HostReservations hosts() {
        return hosts;
    }

    /**
     * Returns the claim once it is granted, or else the reservation that excludes it. Fails with a {@link MaintenanceException} if neither
     * is known. May be called from any thread.
     */
    public Future<Reservation> reserve(Reservation claim, boolean silence) {
        return claim(Map.of(window(claim, silence), claim))
                .map(rivals -> rivals.stream()
                        .max(Comparator.comparing(Reservation::until))
                        .orElse(claim));
    }

    /**
     * Ends the member's reservations: any if the holder is null, or else the holder's that are no part of a host's. Can be repeated, and
     * called from any thread.
     */
    public Future<Released> release(String cluster, String member, @Nullable String holder) {
        Predicate<Reservation> ofMember =
                each -> each.cluster().equals(cluster) && each.member().equals(member);
        Predicate<Reservation> own = each -> holder == null || (each.holder().equals(holder) && each.host() == null);
        return OnContext.run(
                context(),
                () -> end("released", ofMember.and(own)).compose(any -> {
                    Optional<Reservation> other = longest(clock.wall(), ofMember.and(own.negate()));
                    if (!any && other.isPresent()) {
                        throw heldBy(other.get());
                    }
                    return push().map(unconfirmed -> new Released(any, unconfirmed));
                }));
    }

    static MaintenanceException heldBy(Reservation other) {
        HostClaim host = other.host();
        return new MaintenanceException(
                Kind.CONFLICT,
                "the reservation is held by " + other.holder() + (host == null ? "" : " for the host " + host.name()),
                "release " + (host == null ? "it" : "the host") + " with that --holder, or with --force");
    }

    Window window(Reservation claim, boolean silence) {
        Set<String> some = addresses.getOrDefault(claim.cluster(), Set.of()).stream()
                .limit(Window.MAX_ADDRESSES)
                .collect(Collectors.toSet());
        return Window.of(claim, silence, some);
    }

    /** Grants all claims with one write and one confirmation, or none. Returns the reservations that exclude any of them. */
    Future<List<Reservation>> claim(Map<Window, Reservation> claims) {
        return OnContext.run(
                context(),
                () -> updates.run(() -> persist(claims))
                        .compose(rivals -> rivals.isEmpty() ? confirm(claims.values()) : Future.succeededFuture(rivals))
                        .compose(
                                rivals -> rivals.isEmpty()
                                        ? granted(claims.values())
                                        : withdraw(claims.keySet()).map(rivals),
                                failure ->
                                        withdraw(claims.keySet()).compose(withdrawn -> Future.failedFuture(failure))));
    }

    /** The stored windows of the reservations that have not expired. */
    Map<Window, Reservation> stored(Predicate<Reservation> filter) {
        Map<Window, Reservation> found = new LinkedHashMap<>();
        for (Window window : store.set().windows().values()) {
            Reservation reservation = read(window);
            if (clock.wall().isBefore(reservation.until()) && filter.test(reservation)) {
                found.put(window, reservation);
            }
        }
        return found;
    }

    /** Ends some windows and adds others in one write, and returns the number of other agents that have not confirmed that. */
    Future<Integer> replace(Map<Window, Reservation> ended, Collection<Window> added, String reason) {
        Callable<Boolean> change = () -> {
            added.forEach(times::claim);
            ended.values().forEach(each -> logEnd(each, reason));
            return merge(WindowSet.of(added, ended.keySet()));
        };
        return OnContext.run(context(), () -> updates.run(change).compose(stored -> push()));
    }

    Context context() {
        return Objects.requireNonNull(context);
    }

    Instant now() {
        return clock.wall();
    }

    /** The cluster's reservations that are held, or that expired within the last hour. May be called from any thread. */
    public List<Reservation> recent(String cluster) {
        return recent().filter(each -> each.cluster().equals(cluster))
                .distinct()
                .toList();
    }

    /** Makes a reservation expire at an earlier time. Unlike a released one, it stays in {@link #recent} on every agent. */
    public Future<?> expire(Reservation unused, Instant at) {
        Callable<Boolean> shorten = () -> {
            WindowSet change = WindowSet.EMPTY;
            for (Window window : store.set().windows().values()) {
                if (read(window).equals(unused)) {
                    change = change.end(window).add(window.expiredAfter(Duration.between(unused.from(), at)));
                }
            }
            logEnd(unused, "unused");
            return merge(change);
        };
        return OnContext.run(context(), () -> updates.run(shorten).compose(stored -> push()));
    }

    /** Ends the reservation of a member that has gone for good. May be called from any thread. */
    public Future<?> complete(Reservation removed) {
        return OnContext.run(context(), () -> end("removed", removed::equals).compose(any -> push()));
    }

    /** Ends fulfilled reservations, drops expired ones, and retries failed writes. */
    Future<?> sync() {
        if (replicator != null) {
            replicator.announce();
        }
        boolean idle = store.set().size() == 0 && store.problems().isEmpty();
        if (idle) {
            return Future.succeededFuture();
        }
        // An agent that does not watch a cluster cannot see that its reservation is fulfilled.
        return end("restarted", each -> isFulfilled(each, clock.wall()))
                .compose(any -> any ? push() : Future.succeededFuture(0));
    }

    private List<Reservation> persist(Map<Window, Reservation> claims) {
        List<Reservation> rivals = rivals(claims.values());
        if (!rivals.isEmpty()) {
            return rivals;
        }
        if (!store.isDurable()) {
            throw new MaintenanceException(
                    Kind.CONFLICT, "the agent cannot persist reservations", "set agent.journal-directory");
        }
        requireMajority();
        if (store.set().size() + claims.size() > WindowStore.MAX_ENTRIES) {
            throw notReserved("there are too many recent reservations", "retry later");
        }
        claims.keySet().forEach(times::claim);
        if (!merge(WindowSet.of(claims.keySet(), List.of()))) {
            throw notReserved(String.join("; ", store.problems()), "check agent.journal-directory and retry");
        }
        return List.of();
    }

    private List<Reservation> rivals(Collection<Reservation> claims) {
        Map<String, List<Reservation>> byCluster = claims.stream().collect(Collectors.groupingBy(Reservation::cluster));
        return active(
                        clock.wall(),
                        other -> byCluster.getOrDefault(other.cluster(), List.of()).stream()
                                .anyMatch(claim -> claim.excludes(other)))
                .toList();
    }

    /** Whether other agents can have granted a reservation that this one does not know. May be called from any thread. */
    public boolean lacksMajority() {
        Membership fleet = transport == null ? null : transport.membership();
        return fleet != null && (fleet.joining() || fleet.agents().size() * 2 <= fleetSize());
    }

    private void requireMajority() {
        if (lacksMajority()) {
            throw notReserved(
                    "only "
                            + Objects.requireNonNull(transport)
                                    .membership()
                                    .agents()
                                    .size() + " of " + fleetSize() + " agents are connected, and it needs a majority",
                    "restore the fleet (GET /api/v1/fleet lists the agents), or set fleet.size if it has shrunk for good");
        }
    }

    private void countAgents(Membership fleet) {
        largestFleet.accumulateAndGet(Math.max(fleet.expected(), fleet.agents().size()), Math::max);
    }

    /** A DNS answer can raise the majority but never lower it, or both sides of a split could have one. */
    private int fleetSize() {
        Membership fleet = Objects.requireNonNull(transport).membership();
        return Math.max(
                configuredSize > 0 ? configuredSize : largestFleet.get(),
                Math.max(fleet.expected(), fleet.agents().size()));
    }

    /** Every live agent must confirm, because any of them may be the next to give advice. */
    private Future<List<Reservation>> confirm(Collection<Reservation> claims) {
        if (replicator == null) {
            return Future.succeededFuture(List.of());
        }
        return replicator
                .send()
                .compose(sent -> updates.run(() -> {
                    for (Buffer response : sent.responses()) {
                        boolean unused = merge(WindowCodec.decode(response).set());
                    }
                    List<Reservation> rivals = rivals(claims);
                    if (rivals.isEmpty()
                            && (!sent.failed().isEmpty() || (sent.responses().size() + 1) * 2 <= fleetSize())) {
                        throw notReserved(
                                (sent.failed().isEmpty()
                                                ? "a majority of the fleet"
                                                : "agent " + String.join(", ", sent.failed()))
                                        + " did not confirm it",
                                "retry; an agent of a release without reservations must be upgraded first");
                    }
                    return rivals;
                }));
    }

    private static Future<List<Reservation>> granted(Collection<Reservation> claims) {
        claims.forEach(claim -> log(claim).log("restart_reserved"));
        return Future.succeededFuture(List.of());
    }

    /** A claim that cannot be withdrawn blocks restarts until it expires, which is the safe side. */
    private Future<?> withdraw(Collection<Window> windows) {
        if (windows.stream().noneMatch(window -> store.set().windows().containsKey(window.id()))) {
            return Future.succeededFuture();
        }
        return updates.run(() -> merge(WindowSet.of(List.of(), windows)))
                .onSuccess(withdrawn -> push().onComplete(sent -> {}))
                .otherwiseEmpty();
    }

    /** Returns whether there were any. A write that fails is reported as a problem and retried. */
    private Future<Boolean> end(String reason, Predicate<Reservation> filter) {
        return updates.run(() -> {
            Map<Window, Reservation> ended = stored(filter);
            ended.values().forEach(each -> logEnd(each, reason));
            boolean unused = merge(WindowSet.of(List.of(), ended.keySet()));
            return !ended.isEmpty();
        });
    }

    private Future<Integer> push() {
        return replicator == null ? Future.succeededFuture(0) : replicator.push();
    }

    private Future<Buffer> receive(Buffer encoded) {
        return updates.run(() -> {
            if (!merge(WindowCodec.decode(encoded).set())) {
                throw new IOException(String.join("; ", store.problems()));
            }
            return WindowCodec.encode(store.set());
        });
    }

    /** Also ends the reservations that have run out behind a clock that was set back, so that a restart does not revive them. */
    private boolean merge(WindowSet other) {
        WindowSet change = other;
        Duration ahead = Duration.ZERO;
        for (Window window : store.set().windows().values()) {
            Duration shift = times.shift(window);
            if (times.hasEndedEarly(window)) {
                change = change.end(window);
            } else if (shift.compareTo(ahead) > 0
                    && !WindowSet.isOld(read(window).until(), clock.wall())) {
                ahead = shift;
            }
        }
        // The store deletes by the stored times.
        boolean stored = store.merge(change, steps.observe(clock).minus(ahead));
        times.keepOnly(store.set().windows().values());
        return stored;
    }

    private Reservation read(Window window) {
        return window.toReservation(addresses, times.shift(window));
    }

    private Stream<Reservation> recent() {
        return store.set().windows().values().stream()
                .map(this::read)
                .filter(each -> !WindowSet.isOld(each.until(), clock.wall()));
    }

    private Optional<Reservation> longest(Instant now, Predicate<Reservation> filter) {
        return active(now, filter).max(Comparator.comparing(Reservation::until));
    }

    private Stream<Reservation> active(Instant now, Predicate<Reservation> filter) {
        return recent().filter(reservation -> now.isBefore(reservation.until()))
                .filter(reservation -> filter.test(reservation) && !isFulfilled(reservation, now));
    }

    private boolean hasReturned(Reservation reservation, Instant now) {
        ClusterState state = states.apply(reservation.cluster());
        return state != null && reservation.hasReturned(state, now);
    }

    private boolean isFulfilled(Reservation reservation, Instant now) {
        ClusterState state = states.apply(reservation.cluster());
        return state != null && !foreign.contains(reservation) && reservation.isFulfilled(state, now);
    }

    private static void logEnd(Reservation reservation, String reason) {
        log(reservation).addKeyValue("reason", reason).log("restart_reservation_ended");
    }

    private static LoggingEventBuilder log(Reservation reservation) {
        return logger.atInfo()
                .addKeyValue("cluster_id", reservation.cluster())
                .addKeyValue("member", reservation.member())
                .addKeyValue("holder", reservation.holder())
                .addKeyValue("until", reservation.until());
    }

    static MaintenanceException notReserved(String why, String remedy) {
        return new MaintenanceException(Kind.UNAVAILABLE, "the restart was not reserved: " + why, remedy);
    }
}
