package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When one follower lost a leader that stayed in office. Its election timer ran out, so its process was running and the leader's messages
 * were late. A slow disk or a frozen process does not have this effect.
 */
public final class LeaderContact {

    /** A link that has delivered nothing for this long is cut rather than slow. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

    private final Episodes losses = new Episodes();
    private @Nullable String leaderName;
    private double index = Double.NaN;
    private double leaderIndex = Double.NaN;
    private Instant advancedAt = Instant.MIN;
    private boolean advancedSinceLoss;

    /** How often it received entries and then had no leader, since it was last up to date. */
    private int partialDeliveries;

    /** Takes in a successful scrape; {@code leader} is null unless exactly one member leads. */
    void read(MemberReading reading, @Nullable ObservedMember leader) {
        double previous = index;
        double target = leaderIndex;
        index = reading.signals().get(Signal.MAJORITY_INDEX);
        if (leader == null) {
            return;
        }
        leaderIndex = leader.signals().get(Signal.MAJORITY_INDEX);
        if (reading.restarted() || Double.isNaN(index) || !leader.name().equals(leaderName)) {
            leaderName = leader.name();
            losses.clear();
            partialDeliveries = 0;
            return;
        }
        Instant at = reading.answeredAt();
        if (index >= target) {
            partialDeliveries = 0;
            advancedSinceLoss = false;
        } else if (index > previous) {
            advancedAt = at;
            advancedSinceLoss = true;
        }
        if (reading.signals().isFalse(Signal.HEARS_LEADER)) {
            losses.begin(at);
            losses.blameNetwork();
            partialDeliveries += advancedSinceLoss ? 1 : 0;
            advancedSinceLoss = false;
        } else {
            losses.end(at);
        }
    }

    public Episodes losses() {
        return losses;
    }

    /** Whether entries keep arriving, but too slowly for it to catch up or to keep its leader. */
    public boolean fallsBehind(Instant now) {
        return partialDeliveries > 1 && now.isBefore(advancedAt.plus(MAX_SILENCE));
    }
}
