package io.quorumwatch.config;

import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.config.profile.UserProfile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One watched cluster.
 *
 * @param name its name, the {@code watched} label
 * @param profile the name of its profile
 * @param pollEvery how often every member is looked at; at least 100 ms
 * @param scrapeTimeout deadline of one look: connecting, waiting and the body; less than the poll period by default
 * @param critical whether this cluster may make the aggregate {@code not_ready}
 * @param parameters the watched system's own parameters, defaults of the profile filled in
 * @param thresholds what the operator overrides of the catalogue, by condition key or limit key
 * @param members the configured members, names unique
 * @param discover where more members come from
 * @param options probe, connection and readiness settings
 * @param userProfile the definition of its profile if that comes from {@code profile-files}; null for a built-in profile
 * @hidden
 */
public record ClusterConfig(
        String name,
        String profile,
        Duration pollEvery,
        Duration scrapeTimeout,
        boolean critical,
        Parameters parameters,
        Map<String, ThresholdOverride> thresholds,
        List<MemberConfig> members,
        @Nullable DiscoverConfig discover,
        ClusterOptions options,
        @Nullable UserProfile userProfile) {

    /** The agent's own name among the clusters, in verdicts, components and logs. No cluster may have it: it would hide behind them. */
    public static final String AGENT = "agent";

    public ClusterConfig {
        thresholds = Map.copyOf(thresholds);
        members = List.copyOf(members);
    }

    /** Creates a cluster with the default options. */
    public ClusterConfig(
            String name,
            String profile,
            Duration pollEvery,
            Duration scrapeTimeout,
            boolean critical,
            Parameters parameters,
            Map<String, ThresholdOverride> thresholds,
            List<MemberConfig> members,
            @Nullable DiscoverConfig discover) {
        this(
                name,
                profile,
                pollEvery,
                scrapeTimeout,
                critical,
                parameters,
                thresholds,
                members,
                discover,
                ClusterOptions.DEFAULTS,
                null);
    }

    /** Whether the other cluster's profile has the same name and the same definition. */
    public boolean hasSameProfile(ClusterConfig other) {
        return profile.equals(other.profile) && Objects.equals(userProfile, other.userProfile);
    }

    /** How long a look stands for its member when no other follows: three poll periods and the deadline of the last look. */
    public Duration readingsLast() {
        // Every evaluation needs this, and Duration.multipliedBy computes with BigDecimal.
        return pollEvery.plus(pollEvery).plus(pollEvery).plus(scrapeTimeout);
    }

    /** The same cluster with other members, as discovery finds them. */
    public ClusterConfig withMembers(List<MemberConfig> found) {
        return new ClusterConfig(
                name,
                profile,
                pollEvery,
                scrapeTimeout,
                critical,
                parameters,
                thresholds,
                found,
                discover,
                options,
                userProfile);
    }

    /** Returns a copy with other parameters. */
    public ClusterConfig withParameters(Parameters changed) {
        return new ClusterConfig(
                name,
                profile,
                pollEvery,
                scrapeTimeout,
                critical,
                changed,
                thresholds,
                members,
                discover,
                options,
                userProfile);
    }

    /** Returns a copy with other options. */
    public ClusterConfig withOptions(ClusterOptions changed) {
        return new ClusterConfig(
                name,
                profile,
                pollEvery,
                scrapeTimeout,
                critical,
                parameters,
                thresholds,
                members,
                discover,
                changed,
                userProfile);
    }
}
