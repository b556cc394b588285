package io.quorumwatch.profile.reading;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides between claims to lead that may be stale. Such a claim yields to one with a higher term, or else to a newer one. Where no term
 * proves that only one can lead, both count once they have overlapped for twice their maximum age.
 */
final class LeaderClaims {

    private record Claim(Instant since, Instant last, double term) {}

    private final Map<String, Claim> claims = new HashMap<>();

    /** Without a majority, a leader with an old term still accepts writes. */
    private final boolean termsFence;

    LeaderClaims(boolean termsFence) {
        this.termsFence = termsFence;
    }

    /**
     * Records what a member reports, and returns whether it counts as leading.
     *
     * @param maxAge zero if the report is current
     */
    boolean stands(String member, boolean claimed, double term, Duration maxAge, Instant now) {
        if (!claimed) {
            claims.remove(member);
            return false;
        }
        Claim before = claims.get(member);
        Claim own = new Claim(before == null ? now : before.since(), now, term);
        claims.put(member, own);
        Instant doubtedSince = now.minus(maxAge.multipliedBy(2));
        return maxAge.isZero() || claims.values().stream().noneMatch(rival -> supersedes(rival, own, doubtedSince));
    }

    /** A rival that has since stopped responding still shows that the older claim had ended. A deposed leader adopts its successor's term. */
    private boolean supersedes(Claim rival, Claim own, Instant doubtedSince) {
        boolean later = rival.term() > own.term()
                || (!(rival.term() < own.term()) && rival.since().isAfter(own.since()));
        boolean fenced = termsFence && rival.term() >= own.term();
        return later && (fenced ? rival.last() : rival.since()).isAfter(doubtedSince);
    }

    void keepOnly(Set<String> members) {
        claims.keySet().retainAll(members);
    }
}
