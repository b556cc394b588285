package io.quorumwatch.profile.mosaik;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** The participants of the rounds of the last hour. Both levels are medians, so single full or sparse rounds move neither. */
final class ParticipationHistory {

    static final Duration WINDOW = Duration.ofHours(1);

    private static final int RECENT_ROUNDS = 11;
    private static final Duration MIN_SPACING = Duration.ofSeconds(1);

    private record Round(Instant at, double participants) {}

    private final Duration spacing;
    private final Deque<Round> rounds = new ArrayDeque<>();
    private double recent = Double.NaN;
    private double baseline = Double.NaN;
    private boolean changed;

    ParticipationHistory(Duration roundPeriod) {
        Duration half = roundPeriod.dividedBy(2);
        spacing = half.compareTo(MIN_SPACING) > 0 ? half : MIN_SPACING;
    }

    /** Every server reports each round, so a report within half a period of the last one is dropped, as is an older one. */
    void add(Instant at, double participants) {
        if (!Double.isFinite(participants)
                || participants < 0
                || (!rounds.isEmpty() && at.isBefore(rounds.getLast().at().plus(spacing)))) {
            return;
        }
        rounds.addLast(new Round(at, participants));
        while (rounds.getFirst().at().isBefore(at.minus(WINDOW))) {
            rounds.removeFirst();
        }
        changed = true;
    }

    /** The median of the latest rounds; {@code NaN} before the first. */
    double recent() {
        update();
        return recent;
    }

    /** The median of the hour up to the latest round; {@code NaN} before the first. */
    double baseline() {
        update();
        return baseline;
    }

    private void update() {
        if (changed) {
            recent = median(Math.min(RECENT_ROUNDS, rounds.size()));
            baseline = median(rounds.size());
            changed = false;
        }
    }

    private double median(int latest) {
        return rounds.stream()
                .skip(rounds.size() - (long) latest)
                .mapToDouble(Round::participants)
                .sorted()
                .toArray()[latest / 2];
    }
}
