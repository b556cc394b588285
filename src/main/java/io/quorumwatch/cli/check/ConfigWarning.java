package io.quorumwatch.cli.check;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.profile.Profiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A setting that is right, and does not do what its author may count on. It is said by {@code check}, at every start and at every reload,
 * never passed over.
 *
 * @param key the setting
 * @param reason one bounded word
 * @param text what is to be known of it
 */
public record ConfigWarning(String key, String reason, String text) {

    private static final Logger LOGGER = LoggerFactory.getLogger(ConfigWarning.class);

    /** Work that takes longer is hardly ever meant: mostly the year or the month is wrong. */
    private static final Duration LONG_WORK = Duration.ofDays(7);

    /** All of the configuration. */
    static List<ConfigWarning> of(AgentConfig config, Instant now) {
        List<ConfigWarning> warnings = new ArrayList<>(LiteralValues.warnings(config));
        warnings.addAll(RoutingWarnings.of(config));
        warnings.addAll(PagerWarnings.of(config));
        warnings.addAll(TemplateWarnings.of(config));
        warnings.addAll(SignalWarnings.of(config));
        warnings.addAll(IntervalWarnings.of(config));
        if (config.fleet() != null && config.fleet().insecurePlaintext()) {
            warnings.add(new ConfigWarning(
                    "fleet.insecure-plaintext", "plaintext", "fleet state is neither authenticated nor encrypted"));
        }
        for (Maintenance work : config.maintenance()) {
            if (!work.isOver(now)) {
                unknownNames(work, config.clusters(), warnings);
            }
            Instant from = work.from() == null ? now : work.from();
            if (Duration.between(from, work.until()).compareTo(LONG_WORK) > 0) {
                warnings.add(new ConfigWarning(
                        "maintenance",
                        "longer_than_a_week",
                        "notifications are silenced until " + work.until() + ", for more than a week: "
                                + ConfigWords.work(work)));
            }
        }
        for (ClusterConfig cluster : config.clusters()) {
            trailingSlashes(cluster, warnings);
            warnings.addAll(PostgresWarnings.of(cluster));
            Duration deadline = cluster.parameters().duration("round-deadline");
            if (deadline != null && cluster.pollEvery().compareTo(deadline) > 0) {
                warnings.add(new ConfigWarning(
                        cluster.name() + ".poll-every",
                        "longer_than_round_deadline",
                        "a scrape interval of " + DurationText.format(cluster.pollEvery())
                                + " detects a stalled round later than its deadline of "
                                + DurationText.format(deadline)));
            }
        }
        return warnings;
    }

    private static void trailingSlashes(ClusterConfig cluster, List<ConfigWarning> warnings) {
        for (MemberConfig member : cluster.members()) {
            String path = UrlHost.path(member.metrics());
            if (!path.endsWith("/")) {
                continue;
            }
            String usual = Profiles.load().profile(cluster).terms().pages().path();
            if (!usual.endsWith("/") && (path.equals("/") || path.equals(usual + "/"))) {
                warnings.add(new ConfigWarning(
                        cluster.name() + "." + member.name() + ".metrics",
                        "trailing_slash",
                        "the agent scrapes " + path + "; remove the trailing slash to scrape " + usual));
            }
        }
    }

    /** Names of nobody, unless some are found only later: mostly misspelt, and then people are told of the work. */
    private static void unknownNames(Maintenance work, List<ClusterConfig> clusters, List<ConfigWarning> warnings) {
        Set<String> unknown = new LinkedHashSet<>(work.clusters());
        Set<String> nobody = new LinkedHashSet<>(work.members());
        for (ClusterConfig cluster : clusters) {
            unknown.remove(cluster.name());
            if (work.isOn(cluster.name())) {
                cluster.members().forEach(member -> nobody.remove(member.name()));
                if (cluster.discover() != null) {
                    nobody.clear();
                }
            }
        }
        if (!unknown.isEmpty()) {
            warnings.add(new ConfigWarning(
                    "maintenance.clusters", "unknown_cluster", "no such cluster: " + String.join(", ", unknown)));
        }
        if (!nobody.isEmpty()) {
            warnings.add(new ConfigWarning(
                    "maintenance.members",
                    "unknown_member",
                    "no such member in the selected clusters: " + String.join(", ", nobody)));
        }
    }

    /**
     * All of the configuration, and that the heap or the member limit is too small for it, which a running agent says by itself.
     *
     * @param heapBytes the heap of an agent that is started as this process was
     */
    static List<ConfigWarning> of(AgentConfig config, Instant now, long heapBytes) {
        List<ConfigWarning> warnings = new ArrayList<>(of(config, now));
        config.clusters().forEach(cluster -> warnings.addAll(DcsWarning.of(cluster)));
        int members = config.memberCount();
        long room = HeapRoom.members(heapBytes);
        if (members > room) {
            warnings.add(new ConfigWarning(
                    "clusters",
                    "heap_small",
                    "the heap has room for " + room + " members, and there are " + members + "; start Java with "
                            + HeapRoom.options(members)));
        }
        if (members > config.agent().maxMembers()) {
            warnings.add(new ConfigWarning(
                    "agent.max-members",
                    "member_limit",
                    "there are " + members + " members, and the limit is "
                            + config.agent().maxMembers() + "; the clusters that do not fit will not be monitored"));
        }
        return warnings;
    }

    /** The users who may acknowledge, and cannot log in. */
    static List<ConfigWarning> ofLogins(AgentConfig config, WebConfig web) {
        List<String> missing = config.http().acknowledgeUsers().stream()
                .filter(user -> !web.users().containsKey(user))
                .toList();
        return missing.isEmpty()
                ? List.of()
                : List.of(new ConfigWarning(
                        "http.acknowledge-users",
                        "unknown_user",
                        "no such user in basic_auth_users of http.web-config-file: " + String.join(", ", missing)));
    }

    static ConfigWarning of(ConfigProblem mistake) {
        return new ConfigWarning(
                mistake.key(),
                "suspect_value",
                "line " + mistake.line() + ": " + mistake.found() + "; expected " + mistake.allowed());
    }

    /** Logs the warnings of the configuration, after the mistakes that loading it found. */
    public static void log(AgentConfig config, List<ConfigProblem> mistakes) {
        mistakes.forEach(mistake -> of(mistake).log());
        of(config, Instant.now()).forEach(ConfigWarning::log);
    }

    void log() {
        LOGGER.atWarn()
                .addKeyValue("key", key)
                .addKeyValue("reason", reason)
                .addKeyValue("detail", text)
                .log("setting_warning");
    }
}
