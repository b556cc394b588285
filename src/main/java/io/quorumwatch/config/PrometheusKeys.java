package io.quorumwatch.config;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Names the equivalent of each Prometheus key that cannot simply be renamed. {@link NearestWord} suggests the others. */
final class PrometheusKeys {

    /**
     * @param pattern the Prometheus keys, as a regular expression
     * @param key our key; the advice applies only where it is allowed
     */
    record Equivalent(String pattern, String key, String advice) {}

    private static final List<Equivalent> EQUIVALENTS = List.of(
            new Equivalent(
                    "global",
                    "agent",
                    "poll-every, scrape-timeout and labels on each cluster (share them with an anchor under x-defaults)"),
            new Equivalent("alerting", "notify", "notify: {alertmanagers: [URL]}"),
            new Equivalent("rule_files", "profile-files", "thresholds on a cluster, or rules in profile-files"),
            new Equivalent("static_configs", "members", "members: [HOST:PORT]"),
            new Equivalent("static_configs|scheme|path_prefix", "url", "url: https://HOST:PORT/PATH"),
            new Equivalent(
                    "scheme",
                    "discover",
                    "http:// or https:// in each URL under members, or the file-sd label __scheme__"),
            new Equivalent(
                    "metrics_path",
                    "discover",
                    "the path in each URL under members, or the file-sd label __metrics_path__"),
            new Equivalent(
                    "params", "discover", "the query in each URL under members, or the file-sd labels __param_NAME"),
            new Equivalent("scheme|metrics_path|params", "metrics", "metrics: https://HOST:PORT/PATH?QUERY"),
            new Equivalent("file_sd_configs", "members", "discover: {file-sd: [FILE]}"),
            new Equivalent("dns_sd_configs", "members", "discover: {dns: {name: NAME}}"),
            new Equivalent(
                    ".+_sd_configs",
                    "members",
                    "discover with file-sd or dns (in Kubernetes, the name of a headless Service)"),
            new Equivalent(
                    "relabel_configs",
                    "discover",
                    "name and role on each member, or the file-sd labels member and role"),
            new Equivalent(
                    "metric_relabel_configs|honor_labels|honor_timestamps",
                    "discover",
                    "no such key, because scraped series are not stored"),
            new Equivalent(
                    "follow_redirects",
                    "discover",
                    "the final URL of each member, because redirects are not followed"));

    private PrometheusKeys() {}

    static @Nullable Equivalent find(String written, Set<String> allowedKeys) {
        String key = written.replace('-', '_');
        return EQUIVALENTS.stream()
                .filter(each -> allowedKeys.contains(each.key()) && key.matches(each.pattern()))
                .findFirst()
                .orElse(null);
    }
}
