package io.quorumwatch.catalogue;

import io.quorumwatch.config.Parameters;
import java.util.Objects;

/**
 * The parameters of a cluster that finalizes rounds for its clients, as zipnet does.
 *
 * @param minParticipants 0 if not set
 * @param expectedClients NaN if not set
 * @param broadcastBytes NaN if not set
 */
record RoundParameters(int minParticipants, double expectedClients, double broadcastBytes, String universe) {

    /** The identifier of mosaik's default network. */
    private static final String DEFAULT_UNIVERSE = "b82b6f3b4a";

    static RoundParameters of(Parameters parameters) {
        return new RoundParameters(
                Math.toIntExact(parameters.number("min-participants", 0)),
                numberOrUnknown(parameters, "expected-clients"),
                numberOrUnknown(parameters, "broadcast-bytes"),
                Objects.requireNonNullElse(parameters.text("network"), DEFAULT_UNIVERSE));
    }

    boolean namesClients() {
        return !Double.isNaN(expectedClients);
    }

    private static double numberOrUnknown(Parameters parameters, String name) {
        long number = parameters.number(name, -1);
        return number < 0 ? Double.NaN : number;
    }
}
