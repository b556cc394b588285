package io.quorumwatch.restart;

import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.AuthorityExpiry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Members that check the dates of their CA, as Go does, cannot reconnect to each other once it has expired. */
record ExpiredAuthority(RestartCase restart, AdviceComposer composer) {

    private static final String CAPABILITY = "rejects-expired-ca";

    Optional<RestartAdvice> check() {
        List<String> affected =
                restart.state().plan().catalogue().has(CAPABILITY) ? restart.voters(this::hasExpired) : List.of();
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                composer.advice(
                        Reason.CERTIFICATE_EXPIRED,
                        affected,
                        "The CA in the agent's `ca-file` has expired. If the members trust the same one, a restarted member cannot rejoin.",
                        "This ends when `ca-file` is renewed. If the new CA has another key, renew all certificates, and restart without approval."));
    }

    private boolean hasExpired(ObservedMember member) {
        Instant expiry = AuthorityExpiry.of(member.signals());
        return expiry != null && !expiry.isAfter(restart.now()) && !AuthorityExpiry.isOutdated(member.signals());
    }
}
