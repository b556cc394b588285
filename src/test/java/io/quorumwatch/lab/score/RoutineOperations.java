package io.quorumwatch.lab.score;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Scores the trials in which nothing is broken. */
final class RoutineOperations {

    private RoutineOperations() {}

    static List<Score.Miss> misses(Truth truth, Observed observed, Expectations expectations) {
        String kind = truth.faults().get(0).kind();
        boolean silent = expectations.acceptedCauses(kind).contains(Scorer.SILENT);
        boolean rolling = kind.startsWith(Scorer.ROLLING_RESTART);
        List<Score.Miss> misses = new ArrayList<>();
        observed.incidents().stream()
                .filter(change -> change.at() >= truth.injectedAt() && (silent || (rolling && change.pages())))
                .findFirst()
                .ifPresent(change -> misses.add(new Score.Miss(
                        Score.Check.FALSE_ALARM,
                        "%s %s at %s"
                                .formatted(change.diagnosis(), change.conditions(), truth.relative(change.at())))));
        observed.health().stream()
                .filter(status -> silent
                        && status.at() >= truth.injectedAt()
                        && status.at() <= truth.endedAt()
                        && status.code() != 200)
                .findFirst()
                .ifPresent(status -> misses.add(new Score.Miss(
                        Score.Check.FALSE_ALARM,
                        "%d %s at %s".formatted(status.code(), status.reason(), truth.relative(status.at())))));
        if (rolling) {
            truth.writes().keySet().stream()
                    .filter(member -> truth.restarts().stream()
                            .noneMatch(restart -> restart.member().equals(member)))
                    .forEach(member -> misses.add(new Score.Miss(Score.Check.REFUSED_RESTART, member)));
        }
        expectations
                .requiredRefusal(kind)
                .ifPresent(reason -> misses.addAll(guided(truth, observed, reason, expectations.election())));
        return misses;
    }

    /** The obstacle must be named, and following the advice must cost no more than one change of leader. */
    private static List<Score.Miss> guided(Truth truth, Observed observed, String reason, Duration election) {
        List<Score.Miss> misses = new ArrayList<>();
        if (observed.advice().stream()
                .noneMatch(advice -> !advice.safe() && advice.reason().equals(reason))) {
            misses.add(new Score.Miss(Score.Check.UNSAFE_RESTART, "no restart was refused as " + reason));
        }
        long millis = ClientView.ofAny(truth.writes().values()).outages().stream()
                .mapToLong(ClientView.Outage::millis)
                .sum();
        if (millis > election.toMillis()) {
            misses.add(
                    new Score.Miss(Score.Check.UNSAFE_RESTART, "all writes failed for %d s".formatted(millis / 1000)));
        }
        return misses;
    }
}
