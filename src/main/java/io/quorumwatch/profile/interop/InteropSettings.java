package io.quorumwatch.profile.interop;

import io.quorumwatch.config.Parameters;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The profile's parameters. Times are epoch seconds, and 0 if they are not configured.
 *
 * @param chains the hexadecimal IDs of the whole dependency set; empty if it is not configured
 */
record InteropSettings(Set<String> chains, long expirySeconds, long activationTime, long acknowledgedUntil) {

    static final Duration MAX_EXPIRY = Duration.ofDays(7);

    static InteropSettings of(Parameters parameters) {
        return new InteropSettings(
                parameters.numbers("chains").stream().map(Hex::of).collect(Collectors.toUnmodifiableSet()),
                parameters.duration("message-expiry", MAX_EXPIRY).toSeconds(),
                parameters.number("activation-time", 0),
                parameters.number("acknowledged-until", 0));
    }
}
