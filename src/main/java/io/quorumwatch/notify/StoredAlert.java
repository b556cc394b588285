package io.quorumwatch.notify;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persistent part of a {@link Delivery}. It contains no secret.
 *
 * @param receiver the {@link Receiver#id}; earlier releases stored the {@link Receiver#key}
 * @param source see {@link Receiver#source}
 * @param expiresAt see {@link Delivery#expiresAt}
 */
record StoredAlert(
        String receiver,
        String source,
        String channel,
        Alert alert,
        long delivered,
        boolean opened,
        String destination,
        boolean retired,
        @Nullable Instant expiresAt) {

    List<String> key() {
        return List.of(receiver, source, alert.alias(), channel);
    }
}
