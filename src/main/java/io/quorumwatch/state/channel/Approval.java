package io.quorumwatch.state.channel;

import java.time.Instant;

/**
 * An approved restart whose reservation is held, whether or not it silences anything.
 *
 * @param repeated whether the member may restart several times, as on a host that is patched and then rebooted
 */
public record Approval(String cluster, String member, Instant from, Instant until, boolean repeated) {

    public Approval(String cluster, String member, Instant from, Instant until) {
        this(cluster, member, from, until, false);
    }
}
