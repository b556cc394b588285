package io.quorumwatch.state.data;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A shortfall as the evidence of a verdict. The journal and the fleet keep verdicts, so another agent continues the report from it. */
final class LossEvidence {

    private static final String MEMBERS = "members";
    private static final String INDEX_BEFORE = "commit_index_before";
    private static final String IDENTITY_CHANGED = "identity_changed";
    private static final String SIGNAL = "position_signal";
    private static final String POSITION_BEFORE = "position_before";

    private LossEvidence() {}

    static Map<String, Object> of(
            ObservedMember leader, Shortfall shortfall, List<String> members, Positions positions) {
        double index = positions.index(leader.signals());
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put(Figures.LEADER, leader.name());
        evidence.put(MEMBERS, members);
        evidence.put("commit_index", (long) index);
        // Each missing position stands for at least one entry of the log.
        evidence.put(INDEX_BEFORE, (long) (index + shortfall.missing(leader.signals(), positions)));
        if (shortfall.signal() != null) {
            evidence.put(SIGNAL, shortfall.signal());
            evidence.put(POSITION_BEFORE, (long) shortfall.required());
        }
        evidence.put(IDENTITY_CHANGED, shortfall.identityChanged());
        evidence.put(Figures.STANDS_UNTIL, shortfall.until());
        return evidence;
    }

    static void restore(Verdict verdict, DataLedger ledger, Instant now) {
        boolean lost = Condition.HISTORY_LOST.isOf(verdict);
        Instant until = lost || Condition.LOG_RESTARTED.isOf(verdict)
                ? verdict.standsUntil(now.plus(DataLedger.REPORTED_FOR))
                : null;
        if (until == null) {
            return;
        }
        String signal = verdict.evidence().get(SIGNAL) instanceof String name ? name : null;
        Shortfall shortfall = new Shortfall(
                signal,
                verdict.number(signal == null ? INDEX_BEFORE : POSITION_BEFORE),
                Double.NaN,
                Double.NaN,
                Double.NaN,
                Boolean.TRUE.equals(verdict.evidence().get(IDENTITY_CHANGED)),
                until);
        if (lost) {
            verdict.texts(MEMBERS).forEach(member -> ledger.shortfalls.put(member, shortfall));
            ledger.lacking.addAll(verdict.texts(MEMBERS));
            ledger.lossProven = true;
        } else {
            ledger.restartedLog = shortfall;
        }
    }
}
