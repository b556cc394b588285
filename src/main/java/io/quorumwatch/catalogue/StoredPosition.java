package io.quorumwatch.catalogue;

import static io.quorumwatch.catalogue.Condition.HISTORY_LOST;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The position that a cluster had before the agent started, in the unit of its recovery plans. Rules and derivers receive it with the other
 * restored state, as a verdict that is not true. That verdict is never published or stored.
 *
 * @hidden
 */
public final class StoredPosition {

    private static final String EVIDENCE = "stored_position";

    private StoredPosition() {}

    public static Verdict verdict(String cluster, long position, Instant at) {
        return new Verdict(
                cluster,
                Concern.RAFT,
                HISTORY_LOST.key(),
                null,
                VerdictState.OK,
                VerdictState.OK,
                Severity.PAGE,
                at,
                at,
                "ok",
                Map.of(EVIDENCE, position));
    }

    /** Empty for any other verdict. */
    public static OptionalLong of(Verdict restored) {
        return restored.evidence().get(EVIDENCE) instanceof Number position
                ? OptionalLong.of(position.longValue())
                : OptionalLong.empty();
    }
}
