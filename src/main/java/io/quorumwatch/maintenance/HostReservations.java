package io.quorumwatch.maintenance;

import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.quorumwatch.maintenance.Reservations.Released;
import io.quorumwatch.restart.Reservation;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reserves, renews and releases a host, which is one {@link Reservation} in each of its clusters. A host is given by its normalized
 * names. Methods may be called from any thread, and fail with a {@link MaintenanceException}.
 */
public final class HostReservations {

    private final Reservations reservations;

    HostReservations(Reservations reservations) {
        this.reservations = reservations;
    }

    /** Grants all claims or none, and returns the reservations that exclude any of them. What the holder had stays after a refusal. */
    public Future<List<Reservation>> reserve(List<Reservation> claims, boolean silence) {
        Map<Window, Reservation> windows = new LinkedHashMap<>();
        claims.forEach(claim -> windows.put(reservations.window(claim, silence && !claim.isUnplaced()), claim));
        Map<String, Reservation> byCluster =
                claims.stream().collect(Collectors.toMap(Reservation::cluster, claim -> claim));
        return claim(windows, reservations.stored(earlier -> isReplacedBy(earlier, byCluster.get(earlier.cluster()))));
    }

    private static boolean isReplacedBy(Reservation earlier, @Nullable Reservation claim) {
        return claim != null
                && earlier.host() != null
                && !claim.excludes(earlier)
                && !(earlier.holdsHost() && earlier.until().isAfter(claim.until()));
    }

    /** Makes what the holder has last at least that long from now. */
    public Future<?> renew(Collection<String> host, String holder, Duration length) {
        Map<Window, Reservation> held =
                reservations.stored(of(host).and(Reservation::holdsHost).and(by(holder)));
        if (held.isEmpty()) {
            return Future.failedFuture(new MaintenanceException(
                    Kind.CONFLICT,
                    holder + " holds no reservation of this host",
                    "reserve it again, which checks the host"));
        }
        Instant until = reservations.now().plus(length).truncatedTo(ChronoUnit.SECONDS);
        held.values().removeIf(each -> !each.until().isBefore(until));
        if (held.isEmpty()) {
            return Future.succeededFuture();
        }
        return claim(successors(held, each -> each.with(Objects.requireNonNull(each.host()), until)), held)
                .compose(rivals -> rivals.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                Reservations.notReserved("another caller is reserving the same cluster", "retry")));
    }

    /** Releases what the holder has. Each member stays reserved until a later scrape shows it serving. */
    public Future<Released> release(Collection<String> host, String holder) {
        Predicate<Reservation> held = of(host).and(Reservation::holdsHost);
        Map<Window, Reservation> own = reservations.stored(held.and(by(holder)));
        Collection<Reservation> any = reservations.stored(held).values();
        if (own.isEmpty() && !any.isEmpty()) {
            return Future.failedFuture(Reservations.heldBy(any.iterator().next()));
        }
        Instant now = reservations.now();
        Map<Window, Reservation> returning = successors(
                own, each -> each.with(Objects.requireNonNull(each.host()).released(now), each.until()));
        return reservations
                .replace(own, returning.keySet(), "released")
                .map(unconfirmed -> new Released(!own.isEmpty(), unconfirmed));
    }

    /** Ends the host's reservation at once, for any holder. */
    public Future<Released> end(Collection<String> host) {
        Map<Window, Reservation> all = reservations.stored(of(host));
        return reservations
                .replace(all, List.of(), "released")
                .map(unconfirmed -> new Released(!all.isEmpty(), unconfirmed));
    }

    /** Only windows that existed before the claim are replaced, so that two simultaneous requests cannot end each other's. */
    private Future<List<Reservation>> claim(Map<Window, Reservation> claims, Map<Window, Reservation> replaced) {
        return reservations
                .claim(claims)
                .compose(rivals -> rivals.isEmpty() && !replaced.isEmpty()
                        ? reservations
                                .replace(replaced, List.of(), "renewed")
                                .otherwiseEmpty()
                                .map(rivals)
                        : Future.succeededFuture(rivals));
    }

    private static Map<Window, Reservation> successors(
            Map<Window, Reservation> stored, UnaryOperator<Reservation> change) {
        Map<Window, Reservation> successors = new LinkedHashMap<>();
        stored.forEach((window, reservation) -> {
            Reservation next = change.apply(reservation);
            successors.put(window.successor(next), next);
        });
        return successors;
    }

    private static Predicate<Reservation> of(Collection<String> host) {
        return each -> each.host() != null && each.host().isFor(host);
    }

    private static Predicate<Reservation> by(String holder) {
        return each -> each.holder().equals(holder);
    }
}
