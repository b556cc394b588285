package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes two processes with one member id from two addresses of one process, if at least one of them leads. Immutable.
 *
 * <p>Three consecutive rounds must show start times that differ, or a counter that is lower at the later scrape. A single process shows
 * either once, when it restarts between two scrapes.
 *
 * <p>Two addresses with one id have one vote, and both are refused a restart with {@code ambiguous-address}. If they prove to be two processes, and
 * one of them leads beside another leader, that is a split brain: health is 503, and the agent pages.
 *
 * @param pairs the comparison of each two such members
 */
record SharedIds(Map<Set<String>, Comparison> pairs) {

    static final SharedIds NONE = new SharedIds(Map.of());

    private static final int ROUNDS = 3;

    /** The counters of two processes can be level for a while. */
    private static final Duration PROOF_LASTS = Duration.ofMinutes(5);

    /** Half of the tick in which Linux counts the start of a process. */
    private static final double START_PRECISION_SECONDS = 0.005;

    private static final List<Signal> COUNTERS = List.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX, Signal.CPU_SECONDS);

    /**
     * What the rounds so far have shown of two addresses.
     *
     * @param comparedAt the end of the latest round
     * @param rounds how many in a row have shown two processes
     * @param provenAt when they were last enough; null without a proof
     */
    record Comparison(
            Instant comparedAt, int rounds, @Nullable Instant provenAt) {

        private static final Comparison NONE = new Comparison(Instant.MIN, 0, null);

        private Comparison with(ObservedMember scraped, ObservedMember other, Instant now) {
            if (!scraped.up() || !other.up() || !other.reachable(now)) {
                return new Comparison(now, 0, provenAt);
            }
            if (!Objects.requireNonNull(other.latest()).answeredAt().isAfter(comparedAt)) {
                return this;
            }
            int shown = areTwoProcesses(scraped, other) ? Math.min(ROUNDS, rounds + 1) : 0;
            if (shown == ROUNDS) {
                return new Comparison(now, shown, now);
            }
            boolean lasts = provenAt != null && (shown > 0 || now.isBefore(provenAt.plus(PROOF_LASTS)));
            return new Comparison(now, shown, lasts ? provenAt : null);
        }
    }

    /** Returns the comparisons after a reading of this member. */
    SharedIds with(ObservedMember scraped, List<ObservedMember> members, Membership membership, Instant now) {
        if (membership.duplicates().isEmpty()) {
            return NONE;
        }
        Map<Set<String>, Comparison> next = new HashMap<>(pairs);
        next.keySet().removeIf(pair -> pair.contains(scraped.name()));
        for (ObservedMember other : members) {
            if (!other.equals(scraped) && needsComparison(scraped, other)) {
                Set<String> pair = Set.of(scraped.name(), other.name());
                next.put(pair, pairs.getOrDefault(pair, Comparison.NONE).with(scraped, other, now));
            }
        }
        return new SharedIds(Map.copyOf(next));
    }

    /** Whether another process is proven to run under the member's id. */
    boolean hasRival(String member) {
        return !pairs.isEmpty()
                && pairs.entrySet().stream()
                        .anyMatch(pair -> pair.getKey().contains(member)
                                && pair.getValue().provenAt() != null);
    }

    private static boolean needsComparison(ObservedMember one, ObservedMember other) {
        return (one.signals().isTrue(Signal.LEADS) || other.signals().isTrue(Signal.LEADS))
                && mayBeOneRunningProcess(one)
                && mayBeOneRunningProcess(other)
                && one.identity() != null
                && Objects.equals(one.identity(), other.identity());
    }

    private static boolean mayBeOneRunningProcess(ObservedMember member) {
        return !member.stopped() && !member.loadBalanced();
    }

    private static boolean areTwoProcesses(ObservedMember one, ObservedMember other) {
        if (!isSameProcessAsBefore(one) || !isSameProcessAsBefore(other)) {
            return false;
        }
        double gap = Math.abs(steadyStart(one) - steadyStart(other));
        // A start that is computed from the uptime can be rounded to either of two seconds.
        return (gap > START_PRECISION_SECONDS && gap != 1) || isBehind(one, other) || isBehind(other, one);
    }

    private static boolean isSameProcessAsBefore(ObservedMember member) {
        MemberReading previous = member.previousSuccess();
        return previous != null
                && Objects.equals(previous.identity(), member.identity())
                && !Objects.requireNonNull(member.lastSuccess()).restarted();
    }

    /** {@code NaN} unless the member's last two readings agree. */
    private static double steadyStart(ObservedMember member) {
        double start = member.signals().get(Signal.START_TIME);
        double before =
                Objects.requireNonNull(member.previousSuccess()).signals().get(Signal.START_TIME);
        return start == before ? start : Double.NaN;
    }

    private static boolean isBehind(ObservedMember member, ObservedMember other) {
        MemberReading latest = Objects.requireNonNull(member.lastSuccess());
        return falls(other.lastSuccess(), latest) || falls(other.previousSuccess(), latest);
    }

    /** Scrapes that overlap may have been served in either order. */
    private static boolean falls(@Nullable MemberReading earlier, MemberReading later) {
        return earlier != null
                && earlier.answeredAt().isBefore(later.askedAt())
                && COUNTERS.stream()
                        .anyMatch(counter ->
                                later.signals().get(counter) < earlier.signals().get(counter));
    }
}
