package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A time in which the agent ran and every scrape failed. A power cut and a cut in the agent's network look the same, until the members return.
 *
 * @param servedAt the first proof of service since; null while there is none
 */
record Blackout(Instant from, @Nullable Instant servedAt) {

    /** How far apart hosts may boot, and how long a process may take to respond. */
    private static final Duration BOOT_TIME = Duration.ofMinutes(1);

    /** Returns it after a proof of service, or null once no voter can still count as having started with the others. */
    @Nullable
    Blackout served(Instant now) {
        if (servedAt == null) {
            return new Blackout(from, now);
        }
        return now.isAfter(servedAt.plus(BOOT_TIME)) ? null : this;
    }

    /**
     * Whether it ended because all voters started together. A rolling restart differs in that the first member to return finds the others
     * serving.
     */
    boolean wasOutage(ClusterState cluster) {
        Membership membership = cluster.membership();
        List<Instant> returns = new ArrayList<>();
        for (String name : membership.voters()) {
            ObservedMember voter = cluster.member(name);
            Instant returned = voter == null ? null : returnAsNewProcess(voter);
            if (returned == null) {
                return false;
            }
            returns.add(returned);
        }
        if (returns.isEmpty() || returns.size() < membership.votes()) {
            return false;
        }
        Collections.sort(returns);
        Instant majorityAt = returns.get(returns.size() / 2);
        return !returns.get(returns.size() - 1).isAfter(returns.get(0).plus(BOOT_TIME))
                && (servedAt == null
                        || !majorityAt.isAfter(
                                servedAt.plus(cluster.plan().cluster().pollEvery())));
    }

    /** A process that started long before it responded has run unseen, and may have served. */
    private @Nullable Instant returnAsNewProcess(ObservedMember voter) {
        Instant seen = voter.lifecycle().startedAt();
        Instant started = Instants.ofEpochSeconds(voter.signals().get(Signal.START_TIME));
        return seen != null
                        && started != null
                        && seen.isAfter(from)
                        && Duration.between(started, seen).abs().compareTo(BOOT_TIME) <= 0
                ? seen
                : null;
    }
}
