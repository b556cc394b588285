package io.quorumwatch.notify.agent;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.internal.ErrorBarrier;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the notifier needs to know about the rest of the agent. Called on the notifier's context; no method may block. */
public interface AgentHealth {

    /** Whether the cluster is known to serve. */
    boolean serves(String cluster);

    /** After damage to the state, a cluster that serves without an incident may only have lost it. */
    default boolean hasRecovered(String cluster) {
        return serves(cluster) && damagedState() == null;
    }

    /** Whether the latest scrape of every member began after this time, and failed. False if this agent does not scrape the cluster. */
    default boolean haveScrapesFailedSince(String cluster, Instant time) {
        return false;
    }

    /** Whether the latest scrape of every member began after this time. False if this agent does not scrape the cluster. */
    default boolean wasScrapedSince(String cluster, Instant time) {
        return false;
    }

    /** Whether this agent's own scrapes show the condition now. Stored state never does. */
    default boolean confirms(String cluster, Topic condition) {
        return false;
    }

    /** Returns why the agent cannot write its state, or null. */
    @Nullable
    String journalError();

    /** Names the state files that were found damaged; null if there are none. */
    default @Nullable String damagedState() {
        return null;
    }

    /** Describes the members that are not monitored because of {@code agent.max-members}; null if there are none. */
    default @Nullable String membersBeyondLimit() {
        return null;
    }

    /** Names the file, and perhaps the line and key, that made the latest reload fail; null if it succeeded. */
    default @Nullable String failedReload() {
        return null;
    }

    /** Describes a recent deletion of a guarded pod that the guard did not get to review; null if there was none. */
    default @Nullable String unreviewedDeletion() {
        return null;
    }

    /** The pods whose removal the Kubernetes guard has stalled, each with the step that resumes it. */
    default Map<String, String> stalledRemovals() {
        return Map.of();
    }

    /** How many clusters have been stale for a minute while the agent is short of CPU. */
    default int staleClusters() {
        return 0;
    }

    /** Whether the host may still add the clusters that it had before a restart. */
    default boolean awaitsClusters() {
        return false;
    }

    /** Whether members are being scraped and evaluated, whatever the results. */
    boolean isMonitoring();

    /** The barrier that has the agent's internal errors, and behind which messages are formatted. */
    default ErrorBarrier barrier() {
        return ErrorBarrier.NONE;
    }
}
