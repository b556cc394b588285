package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the replicas that receive WAL without replaying it, so that their reads return old data. Immutable. */
record ReplayStalls(Map<String, Replay> replicas) {

    static final ReplayStalls NONE = new ReplayStalls(Map.of());

    /** Longer than the default max_standby_streaming_delay, after which PostgreSQL cancels the blocking queries itself. */
    private static final Duration LASTING = Duration.ofSeconds(40);

    private static final String REPLAYED = "replayed-position";

    /**
     * Where replay stands.
     *
     * @param received the position that had arrived when replay got there. It can be inside a record, so only WAL beyond it proves a stall
     * @param stalledSince when such WAL was first seen; null if none was
     */
    record Replay(
            double replayed, double received, @Nullable Instant stalledSince) {}

    ReplayStalls with(ObservedMember scraped) {
        MemberReading reading = scraped.lastSuccess();
        if (reading == null || !scraped.up()) {
            return this;
        }
        double replayed = scraped.signals().get(REPLAYED);
        double received = scraped.signals().get(Signal.COMMIT_INDEX);
        Replay known = replicas.get(scraped.name());
        if (known == null || reading.restarted() || known.replayed() != replayed) {
            return with(scraped, new Replay(replayed, received, null));
        }
        return known.stalledSince() == null && received > known.received()
                ? with(scraped, new Replay(replayed, known.received(), reading.answeredAt()))
                : this;
    }

    private ReplayStalls with(ObservedMember member, Replay replay) {
        Map<String, Replay> next = new HashMap<>(replicas);
        next.put(member.name(), replay);
        return new ReplayStalls(next);
    }

    ReplayStalls retain(Set<String> members) {
        return new ReplayStalls(WalHistory.only(members, replicas));
    }

    /** A replica that is delayed on purpose is exempt, because a rollout would wait for it in vain. */
    boolean isStalled(ObservedMember member, Instant now) {
        Replay replay = replicas.get(member.name());
        Instant since = replay == null ? null : replay.stalledSince();
        Signals signals = member.signals();
        return since != null
                && !now.isBefore(since.plus(LASTING))
                && !signals.isTrue(Signal.LEADS)
                && !signals.isTrue(SignalNames.REPLAY_MAY_WAIT);
    }
}
