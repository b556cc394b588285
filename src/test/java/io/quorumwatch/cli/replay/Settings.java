package io.quorumwatch.cli.replay;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * The settings that the manual advises users to change.
 *
 * @param phase how long after the first scrape the schedule begins
 * @param outageWait the page period of {@code cluster-not-ready}; zero for the default
 * @param absenceWait the period of {@code member-down}; zero for the default
 */
record Settings(Duration interval, Duration phase, Duration outageWait, Duration absenceWait) {

    static Settings every(Duration interval) {
        return new Settings(interval, Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    /** Draws a phase, and each longer wait in every other case. */
    static Settings draw(Duration interval, Random random) {
        return new Settings(
                interval,
                Duration.ofSeconds(random.nextLong(interval.toSeconds())),
                Duration.ofSeconds(random.nextBoolean() ? 0 : 61 + random.nextInt(120)),
                Duration.ofSeconds(random.nextBoolean() ? 0 : 30 + random.nextInt(270)));
    }

    boolean waitsLonger() {
        return !outageWait.isZero() || !absenceWait.isZero();
    }

    Settings withoutWaits() {
        return new Settings(interval, phase, Duration.ZERO, Duration.ZERO);
    }

    Settings withInterval(Duration other) {
        return new Settings(other, Duration.ZERO, outageWait, absenceWait);
    }

    ClusterConfig applyTo(ClusterConfig cluster) {
        Map<String, ThresholdOverride> thresholds = new HashMap<>(cluster.thresholds());
        addPeriod(thresholds, Condition.CLUSTER_NOT_READY, outageWait);
        addPeriod(thresholds, Condition.MEMBER_DOWN, absenceWait);
        return new ClusterConfig(
                cluster.name(),
                cluster.profile(),
                interval,
                cluster.scrapeTimeout(),
                cluster.critical(),
                cluster.parameters(),
                thresholds,
                cluster.members(),
                cluster.discover(),
                cluster.options(),
                cluster.userProfile());
    }

    private static void addPeriod(Map<String, ThresholdOverride> thresholds, Condition condition, Duration period) {
        if (!period.isZero()) {
            thresholds.put(condition.key(), new ThresholdOverride(true, period, null, null, null, null));
        }
    }
}
