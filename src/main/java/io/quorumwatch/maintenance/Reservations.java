package io.quorumwatch.maintenance;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.ClockSteps;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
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
import java.util.Comparator;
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
    private static final int MAX_ADDRESSES = 8;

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
    private final AtomicInteger largestFleet = new AtomicInteger();
    private volatile int configuredSize;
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
        planned = new PlannedRestarts(replacements);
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
    List<Window> silences() {
        Instant now = clock.wall();
        return planned.update(store.set(), this::read, each -> isFulfilled(each, now), now);
    }

    /** The reservations that have not been ended, as the rules see them. A pod's removal counts only once it has begun. */
    List<Approval> approvals() {
        return recent().filter(each -> !replacements.isUnused(each))
                .map(each -> new Approval(each.cluster(), each.member(), each.from(), each.until()))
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

    /**
     * Returns the claim once it is granted, or else the reservation that excludes it. Fails with a {@link MaintenanceException} if neither
     * is known. May be called from any thread.
     */
    public Future<Reservation> reserve(Reservation claim, boolean silence) {
        Set<String> some = addresses.getOrDefault(claim.cluster(), Set.of()).stream()
                .limit(MAX_ADDRESSES)
                .collect(Collectors.toSet());
        Window window = Window.of(claim, silence, some);
        return OnContext.run(
                Objects.requireNonNull(context),
                () -> updates.run(() -> persist(window, claim))
                        .compose(rival -> rival.isPresent() ? Future.succeededFuture(rival) : confirm(claim))
                        .compose(
                                rival -> rival.isPresent() ? withdraw(window).map(rival.get()) : granted(claim),
                                failure -> withdraw(window).compose(withdrawn -> Future.failedFuture(failure))));
    }

    /** Ends the member's reservations, if they are the holder's or that is null. Can be repeated, and called from any thread. */
    public Future<Released> release(String cluster, String member, @Nullable String holder) {
        Predicate<Reservation> ofMember =
                each -> each.cluster().equals(cluster) && each.member().equals(member);
        Predicate<Reservation> own = each -> holder == null || each.holder().equals(holder);
        return OnContext.run(
                Objects.requireNonNull(context),
                () -> end("released", ofMember.and(own)).compose(any -> {
                    Optional<Reservation> other = longest(clock.wall(), ofMember.and(own.negate()));
                    if (!any && other.isPresent()) {
                        throw new MaintenanceException(
                                Kind.CONFLICT,
                                "the reservation is held by " + other.get().holder(),
                                "release it with that --holder, or with --force");
                    }
                    return push().map(unconfirmed -> new Released(any, unconfirmed));
                }));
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
            log(unused).addKeyValue("reason", "unused").log("restart_reservation_ended");
            return merge(change);
        };
        return OnContext.run(
                Objects.requireNonNull(context), () -> updates.run(shorten).compose(stored -> push()));
    }

    /** Ends the reservation of a member that has gone for good. May be called from any thread. */
    public Future<?> complete(Reservation removed) {
        return OnContext.run(
                Objects.requireNonNull(context),
                () -> end("removed", removed::equals).compose(any -> push()));
    }

    /** Ends fulfilled reservations, drops expired ones, and retries failed writes. */
    Future<?> sync() {
        if (replicator != null) {
            replicator.announce();
        }
        boolean idle = store.set().size() == 0 && store.problems().isEmpty();
        return idle ? Future.succeededFuture() : end("restarted", each -> isFulfilled(each, clock.wall()));
    }

    private Optional<Reservation> persist(Window window, Reservation claim) {
        Optional<Reservation> rival = longest(clock.wall(), claim::excludes);
        if (rival.isPresent()) {
            return rival;
        }
        if (!store.isDurable()) {
            throw new MaintenanceException(
                    Kind.CONFLICT, "the agent cannot persist reservations", "set agent.journal-directory");
        }
        requireMajority();
        if (store.set().size() >= WindowStore.MAX_ENTRIES) {
            throw notReserved("there are too many recent reservations", "retry later");
        }
        times.claim(window);
        if (!merge(WindowSet.EMPTY.add(window))) {
            throw notReserved(String.join("; ", store.problems()), "check agent.journal-directory and retry");
        }
        return Optional.empty();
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
    private Future<Optional<Reservation>> confirm(Reservation claim) {
        if (replicator == null) {
            return Future.succeededFuture(Optional.empty());
        }
        return replicator
                .send()
                .compose(sent -> updates.run(() -> {
                    for (Buffer response : sent.responses()) {
                        boolean unused = merge(WindowCodec.decode(response).set());
                    }
                    Optional<Reservation> rival = longest(clock.wall(), claim::excludes);
                    if (rival.isEmpty()
                            && (!sent.failed().isEmpty() || (sent.responses().size() + 1) * 2 <= fleetSize())) {
                        throw notReserved(
                                (sent.failed().isEmpty()
                                                ? "a majority of the fleet"
                                                : "agent " + String.join(", ", sent.failed()))
                                        + " did not confirm it",
                                "retry; an agent of a release without reservations must be upgraded first");
                    }
                    return rival;
                }));
    }

    private Future<Reservation> granted(Reservation claim) {
        log(claim).log("restart_reserved");
        return Future.succeededFuture(claim);
    }

    /** A claim that cannot be withdrawn blocks restarts until it expires, which is the safe side. */
    private Future<?> withdraw(Window window) {
        if (!store.set().windows().containsKey(window.id())) {
            return Future.succeededFuture();
        }
        return updates.run(() -> merge(WindowSet.EMPTY.end(window)))
                .onSuccess(withdrawn -> push().onComplete(sent -> {}))
                .otherwiseEmpty();
    }

    /** Returns whether there were any. A write that fails is reported as a problem and retried. */
    private Future<Boolean> end(String reason, Predicate<Reservation> filter) {
        return updates.run(() -> {
            WindowSet ended = WindowSet.EMPTY;
            for (Window window : store.set().windows().values()) {
                Reservation reservation = read(window);
                if (clock.wall().isBefore(reservation.until()) && filter.test(reservation)) {
                    ended = ended.end(window);
                    log(reservation).addKeyValue("reason", reason).log("restart_reservation_ended");
                }
            }
            boolean unused = merge(ended);
            return ended.size() > 0;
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
        return recent().filter(reservation -> now.isBefore(reservation.until()))
                .filter(reservation -> filter.test(reservation) && !isFulfilled(reservation, now))
                .max(Comparator.comparing(Reservation::until));
    }

    private boolean isFulfilled(Reservation reservation, Instant now) {
        ClusterState state = states.apply(reservation.cluster());
        return state != null && reservation.isFulfilled(state, now);
    }

    private static LoggingEventBuilder log(Reservation reservation) {
        return logger.atInfo()
                .addKeyValue("cluster_id", reservation.cluster())
                .addKeyValue("member", reservation.member())
                .addKeyValue("holder", reservation.holder())
                .addKeyValue("until", reservation.until());
    }

    private static MaintenanceException notReserved(String why, String remedy) {
        return new MaintenanceException(Kind.UNAVAILABLE, "the restart was not reserved: " + why, remedy);
    }
}
