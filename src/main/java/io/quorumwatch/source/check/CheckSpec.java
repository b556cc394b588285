package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A check as a profile declares it.
 *
 * @param ports numbers, and names of parameters or signals; the first with a value replaces the port of the member's URL
 * @param when a signal without which the check does not run
 * @param waitsForLog whether the server holds an abandoned request until its Raft log moves
 * @param hint what to do if the check is denied
 */
public record CheckSpec(
        Kind kind,
        Protocol protocol,
        List<String> ports,
        @Nullable String when,
        boolean needsCredentials,
        boolean waitsForLog,
        @Nullable String hint,
        Http http) {

    /** The request of an HTTP check. The lists hold statuses and parts of the body; {@code login} is empty if there is none. */
    public record Http(
            String method,
            String path,
            @Nullable String body,
            List<String> statuses,
            String expect,
            List<String> denied,
            List<String> failed,
            List<String> skipped,
            String login,
            List<String> loginAfter) {}
}
