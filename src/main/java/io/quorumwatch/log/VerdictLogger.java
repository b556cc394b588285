package io.quorumwatch.log;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Turns the changes of one cluster's verdict table into log entries: transitions of conditions, and finalized rounds. Pure. */
final class VerdictLogger {

    private static final Set<String> AGENT_REASONS =
            Set.of(UnknownReason.PAUSED.word(), UnknownReason.CLOCK_JUMPED.word());

    private double rounds = Double.NaN;

    List<LogEntry> entries(TableChange change) {
        List<LogEntry> entries = new ArrayList<>(0);
        for (Verdict verdict : change.update().verdicts()) {
            VerdictEntry before = change.previous(verdict);
            if (before == null ? verdict.state() != verdict.previous() : before.isChangedBy(verdict)) {
                entries.add(changed(verdict, before));
            }
            Optional.ofNullable(round(verdict)).ifPresent(entries::add);
        }
        return entries;
    }

    private static LogEntry changed(Verdict verdict, @Nullable VerdictEntry before) {
        LogEntry entry = LogEntry.of(level(verdict), "condition_changed", verdict.watched())
                .with("condition", verdict.condition())
                .with("previous", verdict.previous())
                .with("new", verdict.state())
                .with("severity", verdict.severity())
                .with("reason", verdict.reason());
        String subject = verdict.subject();
        if (subject != null) {
            int arrow = subject.indexOf("->");
            entry = arrow < 0
                    ? entry.with("target_member", subject)
                    : entry.with("target_member", subject.substring(0, arrow))
                            .with("target_peer", subject.substring(arrow + 2));
        }
        return entry.with("since", verdict.since())
                .withKnown("duration_ms", before == null ? null : millis(before.changedAt(), verdict.at()))
                .with("evidence", verdict.evidence());
    }

    /** Changes that never reach firing are logged at debug level. */
    private static Level level(Verdict verdict) {
        if (verdict.firing()) {
            return verdict.severity().pages() ? Level.ERROR : Level.WARN;
        }
        boolean wasFiring = verdict.previous() == VerdictState.FIRING;
        // A pause of the agent and a lost member are each logged once, not for every condition that they hide.
        boolean blind = verdict.state() == VerdictState.UNKNOWN
                && UnknownReason.countsAgainstHealth(verdict.reason())
                && !AGENT_REASONS.contains(verdict.reason());
        return wasFiring || blind ? Level.INFO : Level.DEBUG;
    }

    private @Nullable LogEntry round(Verdict verdict) {
        if (!(verdict.evidence().get(Figures.ROUNDS_FINALIZED) instanceof Number number)) {
            return null;
        }
        double before = rounds;
        rounds = number.doubleValue();
        return rounds > before
                ? LogEntry.of(Level.DEBUG, "round_finalized", verdict.watched())
                        .with("rounds", (long) (rounds - before))
                        .withKnown("finalized_at", verdict.evidence().get(Figures.LAST_FINALIZED_AT))
                        .withKnown("participants", verdict.evidence().get(Figures.PARTICIPANTS))
                : null;
    }

    static long millis(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toMillis());
    }
}
