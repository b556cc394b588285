package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import java.time.Duration;
import java.time.Instant;

/**
 * Finds a primary that serves without its manager, as during an upgrade of Patroni: the cluster was paused, so the server outlives the
 * process that the agent scrapes.
 *
 * <p>Only the write check proves that. A replica, a pooler and a primary with a full disk all pass the connection check, so that counts only
 * in a maintenance window, where a person is at work.
 */
public final class PausedPrimary {

    private static final String PAUSED = "paused";

    private PausedPrimary() {}

    public static boolean serves(ClusterState cluster, Instant now) {
        return passes(cluster, true, now);
    }

    /** Whether the write check proves it. */
    public static boolean commits(ClusterState cluster, Instant now) {
        return passes(cluster, false, now);
    }

    private static boolean passes(ClusterState cluster, boolean windowCounts, Instant now) {
        ObservedMember primary = cluster.lastLeader();
        if (cluster.topology() != Topology.EXTERNAL
                || primary == null
                || !primary.stopped()
                || !primary.signals().isTrue(Signal.LEADS)
                || cluster.members().stream().anyMatch(member -> member.current(Signal.LEADS) > 0)
                || !wasPaused(cluster, primary)
                || primary.checkFailures().stream().anyMatch(each -> each.meaning() != CheckFailure.Meaning.SETUP)) {
            return false;
        }
        boolean inWindow = windowCounts && cluster.hasWindow(primary.name(), now);
        return primary.checks().stream()
                .anyMatch(check -> check.passed()
                        && isRecent(check, cluster, now)
                        && (inWindow || check.kind() == ClientCheck.Kind.WRITE));
    }

    /** The primary's manager can stop before a scrape has shown its pause, so a later scrape of another member counts too. */
    private static boolean wasPaused(ClusterState cluster, ObservedMember primary) {
        MemberReading own = primary.lastSuccess();
        return own != null
                && cluster.members().stream()
                        .map(ObservedMember::lastSuccess)
                        .anyMatch(last -> last != null
                                && last.signals().isTrue(PAUSED)
                                && !last.answeredAt().isBefore(own.answeredAt()));
    }

    private static boolean isRecent(ClientCheck check, ClusterState cluster, Instant now) {
        Duration interval = cluster.plan().cluster().options().probeEvery();
        return interval != null
                && now.isBefore(check.at()
                        .plus(interval.multipliedBy(2))
                        .plus(cluster.plan().cluster().readingsLast()));
    }
}
