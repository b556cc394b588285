package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which step the current round is waiting for. Steps may be missing from the logs, and lines of different members arrive in any
 * order. Whether partials precede the aggregate is learned from the logs, so a server is only reported late when its partial is due.
 */
final class RoundSteps {

    private final RoundSequences sequences = new RoundSequences();
    private Round current = new Round(Double.NaN, Instant.MIN);
    private Round previous = current;
    private boolean logsAggregates;
    private boolean partialsFirst;

    private static final class Round {
        private final double number;
        private final Instant firstLoggedAt;
        private final Set<String> partials = new HashSet<>();
        private @Nullable LogEvent opening;
        private boolean aggregated;
        private boolean finalized;

        private Round(double number, Instant firstLoggedAt) {
            this.number = number;
            this.firstLoggedAt = firstLoggedAt;
        }

        private int completedSteps() {
            return partials.size() + (aggregated ? 1 : 0);
        }
    }

    void hear(LogEvent event) {
        logsAggregates |= event.kind() == EventKind.AGGREGATE_SUBMITTED;
        if (sequences.isDelayed(event, current.number)) {
            return;
        }
        switch (event.kind()) {
            case ROUND_OPENED -> opened(event);
            case PARTIAL_SUBMITTED -> {
                if (belongs(event)) {
                    current.partials.add(event.member());
                }
            }
            case AGGREGATE_SUBMITTED -> {
                if (belongs(event) && !current.aggregated) {
                    current.aggregated = true;
                    // Only lines of the same log have a reliable order.
                    partialsFirst = current.partials.contains(event.member());
                }
            }
            case ROUND_FINALIZED -> {
                if (belongs(event)) {
                    current.finalized = true;
                }
            }
            default -> {}
        }
    }

    void keepOnly(Set<String> members) {
        sequences.keepOnly(members);
    }

    /** A line without a number opens the next round. A lower number with a later timestamp restarts the numbering. */
    private void opened(LogEvent event) {
        double number = event.number("round");
        if (number < current.number && !event.at().isAfter(current.firstLoggedAt)) {
            return;
        }
        if (number != current.number) {
            begin(event);
        }
        if (current.opening == null || event.at().isBefore(current.opening.at())) {
            current.opening = event;
        }
    }

    private void begin(LogEvent event) {
        previous = current;
        current = new Round(event.number("round"), event.at());
    }

    /** Whether the line is about the current round. A line of a newer round starts that round: its opening line was lost. */
    private boolean belongs(LogEvent event) {
        double number = event.number("round");
        if (Double.isNaN(number) || number == current.number) {
            return true;
        }
        if (number < current.number && !event.at().isAfter(current.firstLoggedAt.plus(LoggedRounds.STRAGGLERS))) {
            return false;
        }
        begin(event);
        return true;
    }

    /**
     * Adds the step that rounds are waiting for and the servers that are late, if the logs show any steps.
     *
     * @param heard members whose logs are current; only they can be reported late
     * @param unheard the other committee members
     */
    void describe(Evidence evidence, List<String> heard, List<String> unheard) {
        LogEvent opening = current.opening;
        if (heard.isEmpty() || (Double.isNaN(current.number) && opening == null && current.partials.isEmpty())) {
            return;
        }
        // A retry passes through the early steps again. The abandoned round shows where it will stop.
        boolean retrying =
                !current.finalized && !previous.finalized && current.completedSteps() < previous.completedSteps();
        Round round = retrying ? previous : current;
        List<String> late = new ArrayList<>(heard);
        late.removeAll(round.partials);
        String step = step(round, late);
        var unused = evidence.number("last_round", current.number)
                .with("waiting_for", step)
                .with("opened_at", opening == null ? null : opening.at())
                .with(Figures.OPENED_BY, opening == null ? null : opening.member())
                .with("late_members", step.equals("partials") ? late : null)
                .with("unheard_members", round.finalized || unheard.isEmpty() ? null : unheard);
    }

    private String step(Round round, List<String> late) {
        if (round.finalized) {
            return "next round not opened";
        }
        if (!late.isEmpty() && (partialsFirst || round.completedSteps() > 0)) {
            return "partials";
        }
        if (round.aggregated) {
            return "finalization";
        }
        if (logsAggregates) {
            return "aggregate";
        }
        return late.isEmpty() ? "aggregate or finalization" : "aggregate or partials";
    }
}
