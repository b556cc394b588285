package io.quorumwatch.state.data;

import static io.quorumwatch.state.data.DataLedger.REPORTED_FOR;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.data.DataLedger.Finding;
import io.quorumwatch.state.picture.Claim;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Enters one reading into a new copy of a {@link DataLedger}. */
final class LedgerUpdate {

    private final DataLedger ledger;
    private final ClusterState state;
    private final Positions positions;
    private final MemberReading reading;
    private final ObservedMember member;
    private final @Nullable ObservedMember leader;
    private final Claim claim;
    private final Instant now;

    LedgerUpdate(DataLedger ledger, ClusterState state) {
        this.ledger = ledger;
        this.state = state;
        positions = Positions.of(state.plan().catalogue());
        reading = state.reading();
        member = Objects.requireNonNull(state.member(reading.member()));
        now = reading.answeredAt();
        leader = state.soleLeader(now);
        claim = Claim.of(reading.signals());
    }

    void apply() {
        if (state.plan().judges(Condition.HISTORY_LOST, null)) {
            expireFall();
            compareWithInherited();
            compareWithLast();
            recordPosition();
            recordProgress();
            expireShortfall();
        } else {
            ledger.inherited = null;
            ledger.shortfalls.clear();
            ledger.restartedLog = null;
        }
        if (leader != null) {
            evaluateLeader(leader);
        } else if (now.isAfter(ledger.lackingAt.plus(REPORTED_FOR))) {
            ledger.lacking.clear();
        }
    }

    private void expireFall() {
        Shortfall fall = ledger.fall;
        if (fall != null && (ledger.leaderIndex >= fall.required() || now.isAfter(fall.until()))) {
            ledger.fall = null;
        }
    }

    /** Judges a member's first position after the agent's start. */
    private void compareWithInherited() {
        StoredPosition stored = ledger.inherited;
        if (stored == null || !reading.seen()) {
            return;
        }
        String storedSignal = stored.signal().isEmpty() ? positions.ofRecovery() : stored.signal();
        double position = reading.signals().get(storedSignal);
        Instant until = Objects.requireNonNullElse(ledger.inheritedUntil, now.plus(REPORTED_FOR));
        if (claim.leads()) {
            ledger.inheritedUntil = until;
        }
        if ((claim.leads() && position >= stored.position()) || now.isAfter(until)) {
            ledger.inherited = null;
        } else if (position < (stored.committed() ? stored.position() : stored.position() / 2.0)
                && !ledger.positions.containsKey(member.name())) {
            String signal = storedSignal.equals(positions.committed().word()) ? null : storedSignal;
            ledger.shortfalls.putIfAbsent(
                    member.name(),
                    new Shortfall(signal, stored.position(), termOf(stored), Double.NaN, Double.NaN, false, until));
        }
    }

    /** Without a start time, any gap can hide a restart. An index that falls without a gap is {@code history-rewritten}. */
    private void compareWithLast() {
        MemberPosition before = ledger.positions.get(member.name());
        if (before == null) {
            return;
        }
        Shortfall fall = ledger.fall;
        // A leader that has won no new election may not know yet that it was replaced.
        boolean sameTenure = !reading.restarted() && claim.leads() && Objects.equals(ledIn(), before.ledIn());
        double required = sameTenure
                ? before.index()
                : Math.max(before.index(), fall == null ? ledger.leaderIndex : fall.required());
        // A member that was given another address has no earlier scrape.
        boolean afterGap = before.interrupted() || member.previousSuccess() == null;
        if (reading.restarted() || (afterGap && committedIndex() < required)) {
            ledger.shortfalls.putIfAbsent(
                    member.name(),
                    new Shortfall(
                            null,
                            required,
                            fall == null ? termOf(ledger.proven) : fall.term(),
                            revisionBeforeRestart(),
                            fall == null ? revisionOf(ledger.proven) : fall.leaderRevision(),
                            !Objects.equals(before.identity(), reading.identity()),
                            fall == null ? now.plus(REPORTED_FOR) : fall.until()));
        }
    }

    /** The members that have returned already may have accepted writes since, so their earlier revision counts. */
    private double revisionBeforeRestart() {
        Stream<Double> ofMembers = ledger.positions.entrySet().stream().map(each -> {
            Shortfall shortfall = ledger.shortfalls.get(each.getKey());
            return shortfall == null ? each.getValue().revision() : shortfall.revision();
        });
        Stream<Double> ofLeader = Stream.ofNullable(ledger.proven).map(each -> (double) each.position());
        return Stream.concat(ofMembers, ofLeader).reduce(0.0, Math::max);
    }

    private void recordPosition() {
        MemberPosition before = ledger.positions.get(member.name());
        double index = committedIndex();
        if (Double.isNaN(index)) {
            ledger.positions.computeIfPresent(member.name(), (name, known) -> known.asInterrupted());
            return;
        }
        double revision = reading.signals().get(Signal.REVISION);
        double first =
                before == null || before.interrupted() || reading.restarted() ? revision : before.firstRevision();
        boolean emptied = before != null
                && (before.emptied() || revision < before.revision() / 2)
                && !(reading.signals().get(Signal.BONDS) > 0);
        ledger.positions.put(
                member.name(), new MemberPosition(index, revision, first, emptied, reading.identity(), ledIn(), false));
        if (member.equals(leader)) {
            Shortfall own = ledger.shortfalls.get(member.name());
            if (ledger.fall == null && own != null && index < ledger.leaderIndex) {
                ledger.fall = new Shortfall(
                        null,
                        ledger.leaderIndex,
                        own.term(),
                        own.revision(),
                        own.leaderRevision(),
                        own.identityChanged(),
                        own.until());
            }
            ledger.leaderIndex = index;
        }
    }

    private void recordProgress() {
        ledger.progress.keySet().retainAll(ledger.shortfalls.keySet());
        if (reading.restarted() || claim.isFollower()) {
            ledger.progress.remove(member.name());
        }
        if (reading.seen() && !claim.isFollower()) {
            boolean advanced = !reading.restarted() && member.increase(Signal.COMMIT_INDEX) > 0;
            ledger.progress.put(member.name(), ledger.progressOf(member).with(member, advanced));
        }
    }

    private void expireShortfall() {
        ledger.shortfalls.computeIfPresent(
                member.name(), (name, own) -> remaining(own.orInRevisions(member.signals(), positions)));
        if (ledger.restartedLog != null && member.equals(leader)) {
            ledger.restartedLog = remaining(ledger.restartedLog);
        }
    }

    /** Null once it is over. A clock that was set back does not prolong it. */
    private @Nullable Shortfall remaining(Shortfall shortfall) {
        if (shortfall.isOver(member.signals(), positions, now)) {
            return null;
        }
        Instant latest = now.plus(REPORTED_FOR);
        return shortfall.until().isAfter(latest) ? shortfall.until(latest) : shortfall;
    }

    private void evaluateLeader(ObservedMember sole) {
        Finding finding = ledger.finding(state, sole, now);
        if (finding == Finding.LOST && isLosslessRestore(sole)) {
            beginLog(sole);
            finding = Finding.INTACT;
        }
        boolean inDoubt = ledger.shortfalls.containsKey(sole.name());
        ledger.lossProven = finding == Finding.LOST || (ledger.lossProven && inDoubt);
        if (finding == Finding.LOST) {
            ledger.restartedLog = null;
        }
        boolean lacksData = sole.signals().isTrue(SignalNames.LACKS_DATA);
        if (finding == Finding.LOST || lacksData) {
            ledger.lackingAt = now;
            ledger.lacking.add(sole.name());
            if (reading.seen() && reading.signals().isTrue(Signal.HEARS_LEADER)) {
                ledger.lacking.add(member.name());
            }
        } else if (finding == Finding.INTACT) {
            ledger.lacking.clear();
        }
        Signals signals = reading.signals();
        // A profile that finds a loss by itself needs the earlier position to continue after a restart of the agent.
        if (member.equals(sole) && !lacksData && signals.has(positions.stored()) && (!inDoubt || ledger.lossProven)) {
            ledger.proven = new StoredPosition(
                    positions.stored(),
                    (long) signals.get(positions.stored()),
                    true,
                    (long) signals.get(Signal.TERM),
                    now,
                    List.of());
        }
    }

    /** A restore can raise the revision, so only the same one proves that nothing is lost. */
    private boolean isLosslessRestore(ObservedMember sole) {
        MemberPosition position = ledger.positions.get(sole.name());
        return positions.excusesRestore()
                && !ledger.lossProven
                && position != null
                && position.firstRevision()
                        == Objects.requireNonNull(ledger.shortfalls.get(sole.name()))
                                .revision();
    }

    /** A later loss is measured against the new log. */
    private void beginLog(ObservedMember sole) {
        ledger.restartedLog = ledger.shortfalls.get(sole.name());
        ledger.positions.replaceAll((name, known) -> ledger.shortfalls.containsKey(name) && !known.interrupted()
                ? known
                : new MemberPosition(0, known.revision(), Double.NaN, known.emptied(), known.identity(), null, true));
        ledger.shortfalls.clear();
        ledger.fall = null;
        ledger.leaderIndex = sole.signals().get(positions.committed());
    }

    private double committedIndex() {
        return reading.seen() ? member.signals().get(positions.committed()) : Double.NaN;
    }

    private @Nullable Double ledIn() {
        return claim.leads() ? reading.signals().get(Signal.TERM) : null;
    }

    private static double revisionOf(@Nullable StoredPosition stored) {
        return stored != null && stored.signal().equals(Signal.REVISION.word())
                ? (double) stored.position()
                : Double.NaN;
    }

    private static double termOf(@Nullable StoredPosition stored) {
        return stored == null || stored.term() == 0 ? Double.NaN : stored.term();
    }
}
