package io.quorumwatch.cli.replay;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.LogSource;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * The {@code quorumwatch.yaml} of a recording: all that judges ask of a cluster, and nothing that somebody who is given the recording
 * should not know. How members are got at is left out, with every file of this machine; what a profile assumes is written out, since it may
 * assume something else when the recording is replayed.
 */
final class RecordedConfig {

    private RecordedConfig() {}

    /**
     * The configuration of this cluster alone, to stand beside its recording.
     *
     * @param declared the work that is declared, on it and others
     */
    static String of(ClusterConfig cluster, List<Maintenance> declared) {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("name", cluster.name());
        keys.put("profile", cluster.profile());
        keys.put("poll-every", DurationText.format(cluster.pollEvery()));
        keys.put("scrape-timeout", DurationText.format(cluster.scrapeTimeout()));
        keys.put("critical", cluster.critical());
        ClusterOptions settings = cluster.options();
        if (!settings.equals(ClusterOptions.DEFAULTS)) {
            keys.put("probe-every", settings.probeEvery() == null ? "off" : DurationText.format(settings.probeEvery()));
            keys.put("reconnect-every", DurationText.format(settings.reconnectEvery()));
            keys.put("not-ready-on-page", settings.notReadyOnPage());
        }
        if (settings.writeCheck() != null) {
            keys.put(
                    "write-check",
                    Map.of("every", DurationText.format(settings.writeCheck().every())));
        }
        Map<String, Object> parameters = new TreeMap<>();
        cluster.parameters()
                .ofSystem()
                .forEach((name, value) ->
                        parameters.put(name, value instanceof Duration time ? DurationText.format(time) : value));
        Profile profile = Profiles.load().profile(cluster);
        // Other clusters are not in this file, so a reference to one would make it invalid.
        parameters.keySet().removeAll(references(cluster).keySet());
        keys.put("parameters", parameters);
        Catalogue catalogue = profile.catalogue();
        Map<String, Object> thresholds = new TreeMap<>();
        cluster.thresholds().forEach((key, override) -> thresholds.put(key, threshold(override, catalogue.rule(key))));
        keys.put("thresholds", thresholds);
        keys.put(
                "members",
                cluster.members().stream().map(RecordedConfig::member).toList());
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.AUTO);
        options.setSplitLines(false);
        Map<String, Object> file = new LinkedHashMap<>();
        if (cluster.userProfile() != null) {
            file.put("profile-files", List.copyOf(profileFiles(cluster).keySet()));
        }
        file.put("clusters", List.of(keys));
        List<Map<String, Object>> works = new ArrayList<>();
        for (Maintenance work : declared) {
            List<String> members = cluster.members().stream()
                    .map(MemberConfig::name)
                    .filter(work.members()::contains)
                    .toList();
            if (work.isOn(cluster.name()) && (work.members().isEmpty() || !members.isEmpty())) {
                works.add(work(work, cluster.name(), members));
            }
        }
        if (!works.isEmpty()) {
            file.put("maintenance", works);
        }
        return new Yaml(options).dump(file);
    }

    /** The parameters that name another cluster, such as {@code dcs}. {@link RecordingFormat} keeps them. */
    static Map<String, Object> references(ClusterConfig cluster) {
        Profile profile = Profiles.load().profile(cluster);
        Map<String, Object> references = new TreeMap<>(cluster.parameters().ofSystem());
        references.keySet().removeIf(name -> !profile.terms().namesCluster(name));
        return references;
    }

    /** The text of each file of the cluster's user profile, by its path in the recording. */
    static Map<String, String> profileFiles(ClusterConfig cluster) {
        Map<String, String> files = new LinkedHashMap<>();
        if (cluster.userProfile() != null) {
            // The file name is the profile's default name, so it is kept; the directories keep equal names apart.
            cluster.userProfile()
                    .files()
                    .forEach(file -> files.put(
                            "profiles/" + (files.size() + 1) + "/" + file.path().getFileName(), file.text()));
        }
        return files;
    }

    private static Map<String, Object> work(Maintenance work, String cluster, List<String> members) {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("clusters", List.of(cluster));
        keys.put("members", members);
        if (work.from() != null) {
            keys.put("from", work.from().toString());
        }
        keys.put("until", work.until().toString());
        keys.put("outage", work.outage());
        if (work.reason() != null) {
            keys.put("reason", work.reason());
        }
        return keys;
    }

    private static Object threshold(ThresholdOverride override, @Nullable ThresholdRule rule) {
        if (!override.enabled()) {
            return "off";
        }
        String limit = override.limit() == null
                ? null
                : BigDecimal.valueOf(override.limit()).toPlainString();
        if (limit != null && rule == null) {
            return limit;
        }
        if (override.first() != null) {
            return DurationText.format(override.first());
        }
        Map<String, Object> holds = new LinkedHashMap<>();
        if (limit != null && rule != null) {
            holds.put(rule.comparison().operator(), limit);
        }
        putHold(holds, "warning", override.warning());
        putHold(holds, "page", override.page());
        putHold(holds, "clear-after", override.clearAfter());
        return holds.isEmpty() ? "on" : holds;
    }

    private static void putHold(Map<String, Object> holds, String name, @Nullable Duration hold) {
        if (hold != null) {
            holds.put(name, DurationText.format(hold));
        }
    }

    static Map<String, Object> member(MemberConfig member) {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("name", member.name());
        keys.put("role", member.role());
        if (member.metrics() != null) {
            keys.put("metrics", address(member.metrics(), member.name()));
        }
        if (member.declaredHost() != null) {
            keys.put("host", member.declaredHost());
        }
        if (member.logs() != null) {
            keys.put("logs", logs(member.logs(), member.name()));
        }
        return keys;
    }

    /** The redacted parts may be the only difference between members behind one gateway, and addresses must stay distinct. */
    private static String address(URI metrics, String member) {
        String redacted = Urls.redact(metrics);
        return redacted.equals(metrics.toString())
                ? redacted
                : redacted.replaceFirst("[?#].*", "") + "?member=" + member;
    }

    /** Next steps name the unit to look at; what was a file, or was pushed, is the recording's own file now. */
    private static Map<String, Object> logs(LogSource source, String member) {
        return source.settings().containsKey("unit")
                ? Map.of(source.kind(), new TreeMap<>(source.displaySettings()))
                : Map.of("file", RecordingFiles.logOf(member));
    }
}
