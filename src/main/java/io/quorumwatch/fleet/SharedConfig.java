package io.quorumwatch.fleet;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.config.profile.UserProfile;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a configuration that should be equal on all agents. It holds no secrets.
 *
 * @param settings fingerprints by configuration key
 */
public record SharedConfig(Map<String, String> settings, Map<String, ClusterSpec> clusters) {

    /** Describes a configuration before discovery. File paths and credentials may differ between hosts, so they are not compared. */
    public static SharedConfig of(AgentConfig config, int replicas, List<WatchPlan> plans) {
        Map<String, Set<String>> pins = new HashMap<>();
        for (WatchPlan plan : plans) {
            pins.computeIfAbsent(group(plan), group -> new TreeSet<>())
                    .addAll(plan.cluster().options().agents());
        }
        Map<String, ClusterSpec> clusters = new HashMap<>();
        for (WatchPlan plan : plans) {
            String group = group(plan);
            clusters.put(
                    plan.watched(),
                    new ClusterSpec(
                            group,
                            pins.getOrDefault(group, Set.of()),
                            plan.critical(),
                            fingerprint(plan.cluster()),
                            servers(plan.cluster())));
        }
        return new SharedConfig(
                Map.of(
                        "fleet.replicas",
                        String.valueOf(replicas),
                        "notify",
                        fingerprint(config.notification()),
                        // The fingerprint above cannot tell the default from {page: page}.
                        "notify.severity-labels",
                        config.notification().labels().severity("page"),
                        "clusters",
                        digest(Stream.concat(
                                config.clusters().stream().flatMap(SharedConfig::laterSettings),
                                plans.stream().flatMap(SharedConfig::watchers))),
                        "maintenance",
                        digest(config.maintenance().stream().map(SharedConfig::describe))),
                clusters);
    }

    /** The text that released agents hash, which has no later component. */
    private static String describe(Maintenance window) {
        return window.toString().replaceFirst(", restart=false]$", "]");
    }

    private static String group(WatchPlan plan) {
        return plan.universe() == null ? plan.watched() : "universe/" + plan.universe();
    }

    private static String fingerprint(AgentConfig.NotifySettings settings) {
        Stream<String> receivers = settings.receivers().stream()
                .map(each -> each.kind() + " " + Urls.redact(each.url()) + " " + each.minSeverity() + each.match()
                        + (each.email() == null ? "" : each.email().recipient()));
        // The namespace is left out, because released agents ignore it.
        Stream<?> labels = Stream.concat(
                settings.labels().installation().entrySet().stream(),
                settings.configuredSeverities().entrySet().stream());
        return digest(Stream.concat(receivers, labels));
    }

    private static String fingerprint(ClusterConfig cluster) {
        UserProfile profile = cluster.userProfile();
        DiscoverConfig discover = cluster.discover();
        ClusterOptions options = cluster.options();
        return digest(Stream.of(Arrays.asList(
                cluster.profile(),
                profile == null ? null : digest(profile.files().stream().map(UserProfile.File::text)),
                cluster.pollEvery(),
                cluster.scrapeTimeout(),
                cluster.critical(),
                cluster.parameters().ofSystem(),
                digest(cluster.thresholds().entrySet().stream()),
                digest(cluster.members().stream()
                        .map(member -> member.name() + " " + member.role() + " " + member.displayUrl()
                                + (member.host() == null ? "" : " on " + member.host()))),
                discover == null
                        ? null
                        : discover.kubernetes() != null
                                ? discover.sourceKey()
                                : discover.dnsName() + ":" + discover.dnsPort(),
                options.probeEvery(),
                options.notReadyOnPage(),
                digest(options.labels().entrySet().stream()),
                digest(options.agents().stream()))));
    }

    /** A target file may name any servers, so a cluster that has one has no known ones. */
    private static Set<String> servers(ClusterConfig cluster) {
        DiscoverConfig discover = cluster.discover();
        if (discover != null && !discover.fileSd().isEmpty()) {
            return Set.of();
        }
        Stream<String> addresses = cluster.members().stream()
                .flatMap(member -> Stream.ofNullable(member.metrics()))
                .map(url -> UrlHost.host(url) + ":" + url.getPort());
        Stream<String> source =
                Stream.ofNullable(discover).filter(DiscoverConfig::hasSource).map(DiscoverConfig::sourceKey);
        return Stream.concat(addresses, source)
                .map(each -> digest(Stream.of(each)))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The settings that released agents leave out of a cluster's fingerprint, where they are set. A new setting belongs here. */
    private static Stream<String> laterSettings(ClusterConfig cluster) {
        ClusterOptions options = cluster.options();
        DiscoverConfig discover = cluster.discover();
        KubernetesConfig pods = discover == null ? null : discover.kubernetes();
        return Stream.of(
                        options.writeCheck() == null
                                ? null
                                : "write-check " + options.writeCheck().every(),
                        options.backup() == null
                                ? null
                                : "backup " + options.backup().maxAge() + " "
                                        + (options.backup().files() == null),
                        options.backup() == null || options.backup().minBytes() == null
                                ? null
                                : "backup.min-size " + options.backup().minBytes(),
                        options.backup() == null
                                        || options.backup().severity().equals(ClusterOptions.Backup.DEFAULT_SEVERITY)
                                ? null
                                : "backup.severity " + options.backup().severity(),
                        options.reconnectEvery().equals(ClusterOptions.DEFAULTS.reconnectEvery())
                                ? null
                                : "reconnect-every " + options.reconnectEvery(),
                        discover == null ? null : discover.dnsType() + " " + discover.ignoreRoleLabel(),
                        discover == null || discover.memberList() == null
                                ? null
                                : new TreeSet<>(discover.memberList().patterns()),
                        pods == null ? null : Arrays.asList(pods.port(), pods.host(), pods.scheme(), pods.path()))
                .filter(Objects::nonNull)
                .map(setting -> cluster.name() + " " + setting);
    }

    /** A watcher that only some agents have is not evaluated while the others own its cluster. */
    private static Stream<String> watchers(WatchPlan plan) {
        return plan.catalogue().registered().stream()
                // It comes with backup-overdue, and released agents lack it.
                .filter(each -> !each.key().equals(ClusterOptions.Backup.UNREADABLE))
                .map(each -> plan.watched() + " watcher " + each.key() + " " + each.loudest() + " "
                        + plan.catalogue().entry(each.key()).summary());
    }

    /** Ignores the order of the items. */
    private static String digest(Stream<?> items) {
        return Long.toHexString(
                Assignment.hash(items.map(Object::toString).sorted().collect(Collectors.joining("\n"))));
    }
}
