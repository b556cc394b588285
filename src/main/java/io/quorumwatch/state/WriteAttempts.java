package io.quorumwatch.state;

import static io.quorumwatch.catalogue.SignalNames.WRITE_ATTEMPTS;
import static io.quorumwatch.catalogue.SignalNames.WRITE_ATTEMPTS_PERIOD;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Counts the periods in which a leader has received writes since its index last moved. One such period may be a single write, or a transfer
 * of leadership. Blocked clients stop trying, so only progress, another term or the loss of the role ends the count. Immutable.
 *
 * <p>A leader of Consul, Nomad or Vault with Raft can keep its followers and answer reads while its disk hangs. If writes arrive in two periods and
 * its index has not moved, the cluster is down. That takes about 20 s on Vault, and up to 45 s on the others. An idle cluster gives no evidence.
 *
 * @param movedAt the first scrape that showed this index
 * @param countedAt when the latest period was counted
 */
record WriteAttempts(double index, double term, Instant movedAt, int periods, Instant countedAt) {

    static final WriteAttempts NONE = new WriteAttempts(Double.NaN, Double.NaN, Instant.MIN, 0, Instant.MIN);

    private static final Duration PERIOD = Duration.ofSeconds(10);

    boolean areStuck() {
        return periods >= 2;
    }

    /** Returns the count after a successful scrape. */
    WriteAttempts with(ObservedMember member, Instant now) {
        Signals signals = member.signals();
        if (!signals.isTrue(Signal.LEADS) || (Double.isNaN(index) && !signals.has(WRITE_ATTEMPTS))) {
            return NONE;
        }
        double currentTerm = signals.has(Signal.TERM) ? signals.get(Signal.TERM) : term;
        if (member.index() != index || currentTerm > term) {
            return new WriteAttempts(member.index(), currentTerm, now, 0, Instant.MIN);
        }
        return !areStuck() && showsNewPeriod(signals, member.previousSuccess(), now)
                ? new WriteAttempts(index, currentTerm, movedAt, periods + 1, now)
                : new WriteAttempts(index, currentTerm, movedAt, periods, countedAt);
    }

    private boolean showsNewPeriod(Signals signals, @Nullable MemberReading previous, Instant now) {
        if (previous == null) {
            return false;
        }
        if (signals.has(WRITE_ATTEMPTS_PERIOD)) {
            // A new summary was read after the previous scrape, and its period began up to two periods before that.
            return signals.get(WRITE_ATTEMPTS) > 0
                    && signals.get(WRITE_ATTEMPTS_PERIOD) > previous.signals().get(WRITE_ATTEMPTS_PERIOD)
                    && !previous.answeredAt().isBefore(movedAt.plus(PERIOD.multipliedBy(2)));
        }
        Instant earliest = periods == 0 ? movedAt : countedAt.plus(PERIOD);
        return signals.get(WRITE_ATTEMPTS) > previous.signals().get(WRITE_ATTEMPTS)
                && !previous.answeredAt().isBefore(earliest)
                && (periods == 0 || !now.isBefore(movedAt.plus(PERIOD.multipliedBy(2))));
    }
}
