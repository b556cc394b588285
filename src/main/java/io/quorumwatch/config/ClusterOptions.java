package io.quorumwatch.config;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Optional settings of one cluster. Start from {@link #DEFAULTS} and use the {@code with} methods.
 *
 * @param probeEvery interval of the profile's read-only API probes; null if probes are disabled
 * @param reconnectEvery how often a new connection to each member is tested where no API probes do so
 * @param notReadyOnPage whether every page makes the cluster {@code not_ready}, even while it serves
 */
public record ClusterOptions(@Nullable Duration probeEvery, Duration reconnectEvery, boolean notReadyOnPage) {

    public static final ClusterOptions DEFAULTS =
            new ClusterOptions(Duration.ofSeconds(10), Duration.ofSeconds(30), false);

    /** Returns a copy with another probe interval; null disables probes. */
    public ClusterOptions withProbeEvery(@Nullable Duration interval) {
        return new ClusterOptions(interval, reconnectEvery, notReadyOnPage);
    }

    public ClusterOptions withReconnectEvery(Duration interval) {
        return new ClusterOptions(probeEvery, interval, notReadyOnPage);
    }

    public ClusterOptions withNotReadyOnPage(boolean enabled) {
        return new ClusterOptions(probeEvery, reconnectEvery, enabled);
    }
}
