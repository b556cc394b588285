package io.quorumwatch.state.member;

import io.quorumwatch.bus.Signals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When the certificate in the agent's {@code ca-file} that issued a member's chain expires. It is kept apart from the member's own
 * certificates, because the file may only be an old copy.
 *
 * <p>If several certificates in the file have issued the chain, the latest counts.
 */
public final class AuthorityExpiry {

    /** Marks the evidence of {@code certificate-expiring} that is about this certificate. */
    public static final String EVIDENCE = "ca_file";

    /** Marks that evidence once the file is {@linkplain #isOutdated proven to be an old copy}. */
    public static final String OUTDATED_EVIDENCE = "ca_file_outdated";

    private static final String SIGNAL = "ca-file-expiry";
    private static final String OUTDATED = "ca-file-outdated";

    private AuthorityExpiry() {}

    /** Null without a {@code ca-file}, and before the first handshake. */
    public static @Nullable Instant of(Signals signals) {
        return signals.has(SIGNAL) ? Instant.ofEpochSecond((long) signals.get(SIGNAL)) : null;
    }

    /** Whether the members are proven to trust a renewed copy. */
    public static boolean isOutdated(Signals signals) {
        return signals.isTrue(OUTDATED);
    }

    /** Whether that is proven, or the handshakes that can prove it are under way. */
    public static boolean mayBeOutdated(Signals signals) {
        return signals.has(OUTDATED);
    }

    public static void setOutdated(Signals.Builder signals, boolean proven) {
        signals.set(OUTDATED, proven ? 1 : 0);
    }

    public static void set(Signals.Builder signals, @Nullable Instant expiry) {
        signals.set(SIGNAL, expiry == null ? Double.NaN : (double) expiry.getEpochSecond());
    }
}
