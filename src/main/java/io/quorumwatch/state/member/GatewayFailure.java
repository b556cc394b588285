package io.quorumwatch.state.member;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.state.ObservedMember;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server error from the HTTP gateway of a member that otherwise serves. It proves no outage, because clients with the native protocol
 * bypass the gateway. {@link MemberStatus} cannot grow, so this travels in its attributes.
 *
 * <p>It warns if a request that has passed on any member keeps getting a server error.
 *
 * @param repeated whether the same request has failed again
 */
public record GatewayFailure(String error, boolean repeated) {

    /** The name of the check in the evidence of {@code client-check-failing}. */
    public static final String CHECK = "gateway";

    private static final String ERROR = "gateway-error";
    private static final String REPEATED = "gateway-error-repeated";

    /** As of the member's latest successful scrape; null if its gateway did not fail. */
    public static @Nullable GatewayFailure of(ObservedMember member) {
        Map<String, String> attributes = member.status().attributes();
        String error = attributes.get(ERROR);
        return error == null ? null : new GatewayFailure(error, Boolean.parseBoolean(attributes.get(REPEATED)));
    }

    public Map<String, String> attributes() {
        return Map.of(ERROR, error, REPEATED, String.valueOf(repeated));
    }
}
