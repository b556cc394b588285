package io.quorumwatch.restart;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What makes a {@link Reservation} part of a host's. It outlasts restarts of the member, and ends only after its release or at its expiry.
 *
 * @param names the name by which the host was reserved, followed by others that identify it; none contains a space
 * @param releasedAt null while it is held
 */
public record HostClaim(List<String> names, @Nullable Instant releasedAt) {

    public HostClaim {
        names = List.copyOf(names);
    }

    public String name() {
        return names.get(0);
    }

    /** Whether it is about the host that has these normalized names. */
    public boolean isFor(Collection<String> host) {
        return !Collections.disjoint(names, host);
    }

    public HostClaim released(Instant at) {
        return new HostClaim(names, at);
    }
}
