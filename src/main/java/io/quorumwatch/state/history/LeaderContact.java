package io.quorumwatch.state.history;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a follower that connects only to its leader shows of that connection. Not thread-safe. */
public final class LeaderContact {

    /** The signals for the seconds since the follower heard its leader, for a counter of its messages, and for entries that await the disk. */
    private static final String SILENCE = "leader-silence";

    private static final String MESSAGES = "leader-messages";
    private static final String UNSTORED = "unstored-entries";

    /** A follower that receives nothing for this long has lost contact, although its own timeout may be longer. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(3);

    private final Episodes losses = new Episodes();
    private Signals before = Signals.NONE;
    private double target = Double.NaN;
    private @Nullable Instant quietSince;
    private boolean silent;
    private int lateDeliveries;
    private @Nullable CheckFailure failedForward;

    void accept(ClusterState state, ObservedMember member, @Nullable ObservedMember leader) {
        Instant now = state.reading().answeredAt();
        Signals signals = member.signals();
        Serving.Reason reason = state.serving(member.name(), now).reason();
        boolean follows = leader != null && !leader.equals(member) && reason != Serving.Reason.STARTING;
        boolean advanced = member.increase(Signal.COMMIT_INDEX) > 0;
        boolean behind = follows && signals.get(Signal.COMMIT_INDEX) < target;
        boolean quiet =
                signals.has(MESSAGES) ? follows && signals.get(MESSAGES) == before.get(MESSAGES) : behind && !advanced;
        quietSince = Instants.since(quietSince, quiet, now);
        silent = signals.has(SILENCE)
                ? follows && reportsSilence(signals)
                : quietSince != null
                        && (signals.isFalse(Signal.HEARS_LEADER) || !now.isBefore(quietSince.plus(SILENT_AFTER)));
        if (reason == Serving.Reason.STARTING) {
            losses.clear();
        } else if (silent) {
            losses.begin(now);
            losses.blameNetwork();
        } else if (!behind && leader != null && !Double.isNaN(target)) {
            // A failed scrape of the leader must not split one loss into two.
            losses.end(now);
        }
        // A follower that its leader has dropped may report no index.
        boolean late = behind || (follows && !signals.has(Signal.COMMIT_INDEX));
        lateDeliveries = late ? lateDeliveries + (advanced ? 1 : 0) : 0;
        boolean forwards =
                state.topology() == Topology.LEADER && follows && !behind && signals.isTrue(Signal.HEARS_LEADER);
        failedForward = member.checkFailures().stream()
                .filter(failure -> forwards
                        && reason == Serving.Reason.UNHEALTHY
                        && failure.check().kind() != Kind.CONNECT)
                .filter(failure -> failure.check().failed()
                        && (failure.check().fault() == null || failure.check().fault() == Fault.UNAVAILABLE))
                .findFirst()
                .orElse(null);
        before = signals;
        target = leader == null ? Double.NaN : leader.signals().get(Signal.COMMIT_INDEX);
    }

    /** Whether a follower says that it has not heard its leader for some seconds. It can name that leader for much longer. */
    public static boolean reportsSilence(Signals signals) {
        return signals.get(SILENCE) >= SILENT_AFTER.toSeconds();
    }

    /** The periods in which it received nothing, each until it had caught up. */
    public Episodes losses() {
        return losses;
    }

    /** Null if its signals do not show heartbeats. */
    public @Nullable Boolean hearsHeartbeats() {
        return (before.has(SILENCE) || before.has(MESSAGES)) ? !silent : null;
    }

    /** Whether its signals show that no received entry waits for its disk. */
    public boolean hasStoredAll() {
        return before.get(UNSTORED) == 0;
    }

    /** A client check that it failed to forward although it is current; null if there is none. */
    public @Nullable CheckFailure failedForward() {
        return failedForward;
    }

    boolean isLate() {
        return lateDeliveries > 1;
    }
}
