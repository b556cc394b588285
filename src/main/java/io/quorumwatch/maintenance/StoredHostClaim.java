package io.quorumwatch.maintenance;

import io.quorumwatch.restart.HostClaim;
import io.quorumwatch.restart.Reservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@link HostClaim} in fields of a window that every release keeps. Agents before 0.16.0 drop unknown fields when they pass a
 * window on, and end a reservation for the whole fleet once its member's start time exceeds the stored one.
 */
final class StoredHostClaim {

    private static final String HELD = "held";

    private StoredHostClaim() {}

    /** The window's reason: {@code held} or the time of the release, and then the host's names. */
    static String reason(HostClaim claim) {
        return Objects.toString(claim.releasedAt(), HELD) + " " + String.join(" ", claim.names());
    }

    /** A start time that no process reaches while the host is held, and that every process exceeds after the release. */
    static double processStart(HostClaim claim) {
        return claim.releasedAt() == null ? Reservation.UNREACHED_START : 0;
    }

    /** The inverse of {@link #reason}. Other reservations have no reason, and give null. */
    static @Nullable HostClaim read(@Nullable String reason, Duration shift) {
        if (reason == null) {
            return null;
        }
        List<String> words = List.of(reason.split(" ", -1));
        Instant releasedAt =
                words.get(0).equals(HELD) ? null : Instant.parse(words.get(0)).plus(shift);
        return new HostClaim(words.subList(1, words.size()), releasedAt);
    }
}
