package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rounds as the members' logs tell them. Every member writes the line of a round; the first one counts, and the round's number
 * tells which it is. A committee that was restarted as a whole begins at 1 again; a member that catches up writes the lines of many old
 * rounds at once. So an older number waits for the next line, which shows what it is.
 *
 * <p>A log of which old lines are being read, as after a restart of the agent, does not tell yet what happens now.
 */
final class LoggedRounds {

    /** Lines of one round come within this time; an older number later than that is a new count. */
    static final Duration STRAGGLERS = Duration.ofSeconds(10);

    /** A line that is read so long after it was written was not read as it was written. */
    private static final Duration LATE = Duration.ofSeconds(10);

    /** So long after the last late line a log is read up to its end. */
    private static final Duration CALM = Duration.ofSeconds(5);

    /** Where members write no numbers, lines of one round come within this time; no member sees two become final in it. */
    private static final Duration SAME_ROUND = Duration.ofMillis(500);

    /** More rounds than this between two lines are no lost lines, but a number that means nothing. */
    private static final double MOST_MISSED = 10_000;

    private final Duration inTime;
    private final Set<String> followed = new HashSet<>();
    private final Set<String> tellers = new HashSet<>();
    private final Map<String, Instant> behindUntil = new HashMap<>();
    private final Set<String> toldNewest = new HashSet<>();
    private final RoundSequences sequences = new RoundSequences();
    private @Nullable Instant begunAt;
    private double newest = Double.NaN;
    private @Nullable Instant lastFinalizedAt;
    private @Nullable Duration lastInterval;
    private long total;

    /** Whether the last round was final long before its line was read. */
    private boolean lastIsHistory;

    /** Who has been started since such a round, and when that was first. */
    private final Map<String, Instant> upSinceLast = new HashMap<>();

    /** A line with an older number that may begin a new count. */
    private @Nullable LogEvent older;

    /** The last line of one that was seen to catch up. */
    private @Nullable LogEvent replayed;

    /** @param inTime the interval between rounds that is still in time */
    LoggedRounds(Duration inTime) {
        this.inTime = inTime;
    }

    /** Takes the event in. Returns whether it says that one more round is final, or that one was of which it was not certain. */
    boolean hear(LogEvent event) {
        boolean began = beginsNewCount(event);
        boolean delayed = (event.kind() == EventKind.ROUND_FINALIZED || event.kind() == EventKind.NODE_UP)
                && sequences.isDelayed(event, newest);
        String member = event.member();
        if (event.kind() == EventKind.LOG_LOST) {
            followed.remove(member);
            return began;
        }
        followed.add(member);
        if (late(event)) {
            behindUntil.put(member, event.readAt().plus(CALM));
        }
        if (event.kind() == EventKind.NODE_UP && lastIsHistory) {
            upSinceLast.putIfAbsent(member, event.at());
        }
        switch (event.kind()) {
            case NODE_UP, ROUND_OPENED, PARTIAL_SUBMITTED, ROUND_FINALIZED -> {
                tellers.add(member);
                begunAt = begunAt == null || event.at().isBefore(begunAt) ? event.at() : begunAt;
            }
            default -> {}
        }
        return (event.kind() == EventKind.ROUND_FINALIZED && !delayed && isNew(event)) || began;
    }

    /** Whether the line with an older number was one by itself, as the next one shows; then it counts. */
    private boolean beginsNewCount(LogEvent next) {
        LogEvent waiting = older;
        if (waiting == null) {
            return false;
        }
        if (isOneOfMany(waiting, next)) {
            older = null;
            replayed = next;
            return false;
        }
        if (next.at().isBefore(waiting.at().plus(SAME_ROUND))) {
            return false;
        }
        older = null;
        isFinal(waiting);
        return true;
    }

    /** Whether the member writes lines of several rounds at once. */
    private static boolean isOneOfMany(LogEvent line, LogEvent next) {
        return next.kind() == EventKind.ROUND_FINALIZED
                && next.member().equals(line.member())
                && next.at().isBefore(line.at().plus(SAME_ROUND));
    }

    /** Whether the line is history: it says what was, and nothing of the present pace or attendance. */
    static boolean late(LogEvent event) {
        return Duration.between(event.at(), event.readAt()).compareTo(LATE) > 0;
    }

    private boolean isNew(LogEvent event) {
        double round = event.number("round");
        Instant last = lastFinalizedAt;
        if (!counts(event, round, last)) {
            toldNewest.add(event.member());
            return false;
        }
        if (last != null && round < newest) {
            if (replayed != null && isOneOfMany(replayed, event)) {
                replayed = event;
            } else if (older == null) {
                older = event;
            }
            return false;
        }
        isFinal(event);
        return true;
    }

    private void isFinal(LogEvent event) {
        double round = event.number("round");
        Instant last = lastFinalizedAt;
        boolean later = last == null || event.at().isAfter(last);
        toldNewest.clear();
        toldNewest.add(event.member());
        upSinceLast.clear();
        lastIsHistory = late(event);
        Duration since = last == null || !later ? null : Duration.between(last, event.at());
        long rounds = finalizedSince(since, round - newest);
        newest = Double.isNaN(round) ? newest : round;
        lastInterval = since == null ? null : since.dividedBy(rounds);
        lastFinalizedAt = later ? event.at() : last;
        total += rounds;
    }

    /**
     * How many rounds are final by a line whose number is so much higher than the last one's. In time, the lines between were lost;
     * numbers that took longer were given up, for which there is no line.
     */
    private long finalizedSince(@Nullable Duration since, double step) {
        if (!(step >= 1 && step <= MOST_MISSED)) {
            return 1;
        }
        long rounds = (long) step;
        return since == null || since.dividedBy(rounds).compareTo(inTime) <= 0 ? rounds : 1;
    }

    private boolean counts(LogEvent event, double round, @Nullable Instant last) {
        if (round == newest) {
            // A member that starts again may write the last round once more, however much later.
            return false;
        }
        if (last == null || event.at().isAfter(last.plus(STRAGGLERS))) {
            return true;
        }
        return Double.isNaN(round)
                ? toldNewest.contains(event.member()) && event.at().isAfter(last.plus(SAME_ROUND))
                : Double.isNaN(newest) || round > newest;
    }

    /** Forgets members that have left. */
    void keepOnly(Set<String> members) {
        followed.retainAll(members);
        tellers.retainAll(members);
        behindUntil.keySet().retainAll(members);
        toldNewest.retainAll(members);
        sequences.keepOnly(members);
        upSinceLast.keySet().retainAll(members);
    }

    /**
     * When the whole committee was started after a last round of long ago, before anybody watched it: no round was due in between. Null
     * when it was not, or not all of it.
     */
    @Nullable
    Instant begunAnewAt() {
        boolean all = !upSinceLast.isEmpty() && upSinceLast.keySet().containsAll(followed);
        return all ? upSinceLast.values().stream().max(Instant::compareTo).orElseThrow() : null;
    }

    /** Whether logs are read that are known to hold the lines of rounds. */
    boolean told() {
        return followed.stream().anyMatch(tellers::contains);
    }

    /** Whether the member's log is known to hold the lines of rounds, and is read up to the present. */
    boolean tells(String member, Instant now) {
        Instant behind = behindUntil.get(member);
        return followed.contains(member) && tellers.contains(member) && (behind == null || !now.isBefore(behind));
    }

    /** Whether some log is being read that has not been read up to the present. */
    boolean catchesUp(Instant now) {
        return caughtUpAt(now).isAfter(now);
    }

    /** When the next log will count as read up to the present, unless more late lines come; {@code now} when all do. */
    Instant caughtUpAt(Instant now) {
        return behindUntil.entrySet().stream()
                .filter(entry -> followed.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(until -> until.isAfter(now))
                .min(Instant::compareTo)
                .orElse(now);
    }

    /** The first line that lets rounds be expected; null before it. */
    @Nullable
    Instant begunAt() {
        return begunAt;
    }

    @Nullable
    Instant lastFinalizedAt() {
        return lastFinalizedAt;
    }

    /** The time between the last two rounds, lost lines between them taken into account; null when it is not known. */
    @Nullable
    Duration lastInterval() {
        return lastInterval;
    }

    long total() {
        return total;
    }
}
