package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A period in which no leader is seen or heard. Scrapes prove it only up to the oldest of them, because the next member to be scraped may
 * have won since. They prove nothing while a member does not report its role, which is how one that has just won begins.
 *
 * @param proven how much of the period the scrapes have proven
 * @param provenUntil up to when they have, without interruption; null while a role is unknown
 */
public record Vacancy(
        Instant since, Duration proven, @Nullable Instant provenUntil) {

    /** The vacancy after a scrape that showed no leader. */
    static Vacancy after(@Nullable Vacancy before, List<ObservedMember> joined, Instant now) {
        Vacancy known = before == null ? new Vacancy(now, Duration.ZERO, null) : before;
        Instant oldest = Instant.MAX;
        for (ObservedMember member : joined) {
            MemberReading reading = Objects.requireNonNull(member.lastSuccess());
            if (!reading.signals().has(Signal.LEADS)) {
                return new Vacancy(known.since, known.proven, null);
            }
            oldest = Instants.earlier(oldest, reading.answeredAt());
        }
        if (joined.isEmpty() || known.provenUntil == null) {
            return new Vacancy(known.since, known.proven, joined.isEmpty() ? null : now);
        }
        return oldest.isAfter(known.provenUntil)
                ? new Vacancy(known.since, known.proven.plus(Duration.between(known.provenUntil, oldest)), oldest)
                : known;
    }
}
