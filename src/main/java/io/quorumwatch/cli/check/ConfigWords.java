package io.quorumwatch.cli.check;

import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.runbook.MemberUrl;
import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.MemberConfig.LogSource;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.profile.Profiles;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parts of a configuration as words, the same for people and programs. */
final class ConfigWords {

    private ConfigWords() {}

    /** A member's URL without secrets. Its profile is loaded only if that may reveal more. */
    static String url(ClusterConfig cluster, URI url) {
        String redacted = Urls.redact(url);
        return redacted.contains(Urls.REDACTED)
                ? Objects.requireNonNull(
                        MemberUrl.of(Profiles.load().profile(cluster).catalogue(), cluster.name(), url))
                : redacted;
    }

    /** A parameter's value as it is written in the file. */
    static String value(Object value) {
        return value instanceof Duration duration ? DurationText.format(duration) : value.toString();
    }

    /** The parameters that have the value which the profile assumes when nothing is written. */
    static Set<String> defaults(ClusterConfig cluster, ConfigVocabulary vocabulary) {
        Set<String> names = new TreeSet<>();
        ConfigVocabulary.ProfileTerms terms = cluster.userProfile() == null
                ? vocabulary.profile(cluster.profile())
                : Profiles.load().profile(cluster).terms();
        terms.defaults().forEach((name, value) -> {
            if (value.equals(cluster.parameters().values().get(name))) {
                names.add(name);
            }
        });
        return names;
    }

    static String threshold(ThresholdOverride override) {
        if (!override.enabled()) {
            return "off";
        }
        List<String> words = new ArrayList<>();
        if (override.limit() != null) {
            words.add(DecimalText.of(override.limit()));
        }
        if (override.first() != null) {
            words.add(DurationText.format(override.first()));
        }
        addHold("warning", override.warning(), words);
        addHold("page", override.page(), words);
        addHold("clear-after", override.clearAfter(), words);
        return words.isEmpty() ? "on" : String.join(", ", words);
    }

    /** Like {@link #threshold(ThresholdOverride)}, but a rule's threshold is in the form that the file needs. */
    static String threshold(ClusterConfig cluster, String key, ThresholdOverride override) {
        ThresholdRule rule = override.limit() == null
                ? null
                : Profiles.load().profile(cluster).catalogue().rule(key);
        return rule == null
                ? threshold(override)
                : "{" + rule.comparison().operator() + ": "
                        + threshold(override).replaceAll("(, \\S+) ", "$1: ") + "}";
    }

    static List<String> discovery(@Nullable DiscoverConfig discover) {
        if (discover == null) {
            return List.of();
        }
        List<String> sources = new ArrayList<>();
        discover.fileSd().forEach(pattern -> sources.add("file-sd " + pattern));
        if (discover.kubernetes() != null) {
            sources.add("kubernetes " + discover.kubernetes().pods());
        }
        if (discover.memberList() != null) {
            sources.add("member-list " + String.join(" ", discover.memberList().patterns()));
        }
        if (discover.dnsName() != null) {
            String port = discover.dnsPort() == 0 ? "" : " port " + discover.dnsPort();
            sources.add("dns " + discover.dnsType() + ' ' + discover.dnsName() + port);
        }
        return sources;
    }

    /** The source in one line; paths of secrets are not shown. */
    static String logs(LogSource source) {
        return source.displaySettings().entrySet().stream()
                .filter(setting -> !setting.getKey().equals("token-file"))
                .map(setting -> ' ' + setting.getValue())
                .collect(Collectors.joining("", source.kind(), ""));
    }

    /** Declared work in one line: on whom, and when it is to be over. */
    static String work(Maintenance work) {
        String on = work.clusters().isEmpty() ? "all clusters" : String.join(", ", work.clusters());
        return on
                + (work.members().isEmpty() ? "" : ", members " + String.join(", ", work.members()))
                + (work.from() == null ? "" : ", from " + work.from())
                + ", until " + work.until()
                + (work.outage() ? ", outage expected" : "")
                + (work.reason() == null ? "" : ": " + work.reason());
    }

    private static void addHold(String name, @Nullable Duration hold, List<String> words) {
        if (hold != null) {
            words.add(name + ' ' + DurationText.format(hold));
        }
    }

    /** The fleet settings by configuration key; empty for a single agent. */
    static Map<String, String> fleet(@Nullable FleetConfig fleet) {
        return fleet == null
                ? Map.of()
                : new TreeMap<>(Map.of(
                        "name",
                        fleet.name(),
                        "listen",
                        value(fleet.membership()),
                        "event-bus",
                        value(fleet.eventBus()),
                        "peers",
                        value(fleet.peers()),
                        "replicas",
                        value(fleet.replicas()),
                        "size",
                        fleet.size() == 0 ? "from peers" : value(fleet.size()),
                        "tls",
                        fleet.tls() == null ? "off" : "mutual"));
    }

    /** The options that differ from the defaults, by configuration key. */
    static Map<String, String> options(ClusterConfig cluster) {
        Map<String, String> changed = new TreeMap<>(allOptions(cluster.options()));
        allOptions(ClusterOptions.DEFAULTS).forEach(changed::remove);
        Boolean compression = cluster.parameters().compression();
        if (compression != null) {
            changed.put(Parameters.ENABLE_COMPRESSION, value(compression));
        }
        return changed;
    }

    private static String backup(ClusterOptions.Backup backup) {
        return (backup.files() == null ? "reported over HTTP" : backup.files()) + ", max-age " + value(backup.maxAge())
                + (backup.minBytes() == null ? "" : ", min-size " + backup.minBytes() + "B") + ", severity "
                + backup.severity();
    }

    private static Map<String, String> allOptions(ClusterOptions options) {
        return Map.of(
                "probe-every",
                options.probeEvery() == null ? "off" : value(options.probeEvery()),
                "reconnect-every",
                value(options.reconnectEvery()),
                "not-ready-on-page",
                value(options.notReadyOnPage()),
                "write-check",
                options.writeCheck() == null
                        ? "off"
                        : "every " + value(options.writeCheck().every()),
                "backup",
                options.backup() == null ? "off" : backup(options.backup()),
                "labels",
                value(options.labels()),
                "agents",
                value(options.agents()));
    }
}
