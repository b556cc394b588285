package io.quorumwatch.cli.check;

import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.profile.Profiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says what a long scrape interval costs. Clusters with the same cost share one warning. */
final class IntervalWarnings {

    private static final Duration LONG_INTERVAL = Duration.ofSeconds(15);

    private IntervalWarnings() {}

    static List<ConfigWarning> of(AgentConfig config) {
        Map<String, List<String>> clustersByCost = new LinkedHashMap<>();
        for (ClusterConfig cluster : config.clusters()) {
            if (cluster.pollEvery().compareTo(LONG_INTERVAL) > 0) {
                WatchPlan plan = Profiles.load().profile(cluster).plan(cluster);
                if (plan.cadence().isSlow()) {
                    clustersByCost
                            .computeIfAbsent(cost(plan), text -> new ArrayList<>())
                            .add(cluster.name());
                }
            }
        }
        List<ConfigWarning> warnings = new ArrayList<>();
        clustersByCost.forEach((cost, clusters) -> warnings.add(new ConfigWarning(
                clusters.get(0) + ".poll-every",
                "long_interval",
                cost + (clusters.size() == 1 ? "" : "; this applies to " + clusters.size() + " clusters"))));
        return warnings;
    }

    private static String cost(WatchPlan plan) {
        Cadence cadence = plan.cadence();
        Duration usual = Collections.max(List.of(
                cadence.electionTime().plus(LongerWaits.PROVEN_OUTAGE_PERIOD),
                plan.periods().toleratedOutage()));
        Duration delay = cadence.interval().multipliedBy(2);
        return "with a scrape interval of " + DurationText.format(cadence.interval())
                + ", most outages page after up to "
                + DurationText.format(usual.plus(delay)) + ", which is " + DurationText.format(delay)
                + " longer than with the default of " + DurationText.format(cadence.usual())
                + "; slow disks and splits can take longer"
                + (plan.serviceNeeds().kind() == ServiceNeeds.Kind.PRIMARY
                                && plan.timing(Condition.SPLIT_BRAIN_RISK) != null
                        ? ", and a clean reboot of the primary's host can page"
                        : "");
    }
}
