package io.quorumwatch.cli.check;

import io.quorumwatch.cli.check.ConfigReport.TargetLook;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.cli.inspect.SignalText;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.WebConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code check} found, for people. */
final class ConfigText implements ConfigReport {

    /** The lines about what a member of a cluster does not export. */
    private record Missing(String cluster, List<String> lines) {}

    private final PrintWriter out;
    private final ConfigVocabulary vocabulary;

    /** Members usually share their settings, so each text is printed once, with the members that it applies to. */
    private final Map<Missing, List<String>> missing = new LinkedHashMap<>();

    ConfigText(PrintWriter out, ConfigVocabulary vocabulary) {
        this.out = out;
        this.vocabulary = vocabulary;
    }

    @Override
    public void understood(Path file, AgentConfig config, @Nullable WebConfig web, boolean discoveryValid) {
        int members = config.clusters().stream()
                .mapToInt(cluster -> cluster.members().size())
                .sum();
        out.printf(
                "%s %s: %s, %s%n",
                file,
                discoveryValid ? "is valid" : "names an invalid discovery file",
                Counted.of(config.clusters().size(), "cluster"),
                Counted.of(members, "member"));
        out.printf("%nagent %s%n", config.agent().id());
        Path journal = config.agent().journalDirectory();
        out.printf("  journal   %s%n", journal == null ? "none" : journal);
        out.printf("  listen    %s%n", listen(config.http(), web));
        if (config.http().healthListen() != null) {
            out.printf(
                    "  probes    %s, status only, no authentication%n",
                    config.http().healthListen());
        }
        List<ReceiverConfig> receivers = config.notification().receivers();
        if (receivers.isEmpty()) {
            out.println("  notify    none");
        }
        for (ReceiverConfig each : receivers) {
            boolean hasMinimum = each.kind() != ReceiverConfig.Kind.ALERTMANAGER;
            out.printf("  notify    %s%s%n", each, hasMinimum ? ", min-severity " + each.minSeverity() : "");
        }
        AlertLabels labels = config.notification().labels();
        labels.with(Map.of()).forEach((name, value) -> out.printf("  label     %s: %s%n", name, value));
        if (config.notification().hasAlertmanager() || !labels.severities().equals(AlertLabels.DEFAULT.severities())) {
            Map<String, String> severities = new TreeMap<>(labels.severities());
            severities.putIfAbsent("page", "page");
            severities.forEach((name, value) -> out.printf("  severity  %s has the label %s%n", name, value));
        }
        if (config.notification().heartbeat() != null) {
            out.printf("  heartbeat %s%n", config.notification().heartbeat());
        }
        if (config.http().externalUrl() != null) {
            out.printf("  links     %s%n", Urls.redact(config.http().externalUrl()));
        }
        if (config.http().writeTokenFile() != null) {
            out.println("  writes    maintenance windows, with the bearer token");
        }
        if (config.http().reserveTokenFile() != null) {
            out.println("  writes    restart reservations, with the reserve token");
        }
        if (!config.http().acknowledgeUsers().isEmpty()) {
            out.printf(
                    "  writes    acknowledgements, with the login of %s%n",
                    String.join(", ", config.http().acknowledgeUsers()));
        }
        ConfigWords.fleet(config.fleet()).forEach((key, value) -> out.printf("  fleet     %s: %s%n", key, value));
        config.maintenance().forEach(work -> out.printf("  maintenance %s%n", ConfigWords.work(work)));
        config.clusters().forEach(this::cluster);
    }

    @Override
    public boolean refused(InvalidConfigException invalid) {
        return false;
    }

    @Override
    public void warned(ConfigWarning warning) {
        out.printf(
                "%n%s: %s: %s%n",
                warning.reason().equals(MemberCoverage.NO_LEADER) ? "error" : "warning", warning.key(), warning.text());
    }

    @Override
    public void discovered(String watched, int members, List<String> problems) {
        out.printf("%n%s: %s discovered%n", watched, Counted.of(members, "member"));
        problems.forEach(problem -> out.println("  problem: " + problem));
        out.flush();
    }

    @Override
    public void looked(TargetLook look) {
        String failure = look.failure() == null
                ? "responded"
                : look.error() == null ? look.failure() : look.failure() + " (" + look.error() + ")";
        out.printf(
                "%n%s/%s: %s after %d ms%n",
                look.watched(), look.member(), failure, look.took().toMillis());
        if (look.warning() != null) {
            out.println("  warning: " + look.warning());
        }
        List<String> lines = Stream.concat(
                        look.missing().stream().map(SignalText::missing),
                        Stream.ofNullable(look.hint()).map(hint -> "hint: " + hint))
                .toList();
        if (look.failure() != null || look.missing().isEmpty()) {
            lines.forEach(line -> out.println("  " + line));
        } else {
            missing.computeIfAbsent(new Missing(look.watched(), lines), unused -> new ArrayList<>())
                    .add(look.member());
        }
        out.flush();
    }

    @Override
    public void finished(boolean passed) {
        missing.forEach((text, members) -> {
            out.printf("%n%s: note on %s%n", text.cluster(), String.join(", ", members));
            text.lines().forEach(line -> out.println("  " + line));
        });
        out.printf(
                "%n%s%n",
                passed
                        ? "The check passed: the agent can run with this file."
                        : "The check failed: fix the errors above, and run it again.");
    }

    private void cluster(ClusterConfig cluster) {
        out.printf(
                "%n%s, profile %s: scrape interval %s, timeout %s%s%n",
                cluster.name(),
                cluster.profile(),
                DurationText.format(cluster.pollEvery()),
                DurationText.format(cluster.scrapeTimeout()),
                cluster.critical() ? "" : ", not critical");
        ConfigWords.options(cluster).forEach((key, value) -> out.printf("  option    %s: %s%n", key, value));
        Set<String> defaults = ConfigWords.defaults(cluster, vocabulary);
        cluster.parameters()
                .ofSystem()
                .forEach((name, value) -> out.printf(
                        "  parameter %s: %s%s%n",
                        name, ConfigWords.value(value), defaults.contains(name) ? " (default)" : ""));
        cluster.thresholds().entrySet().stream()
                .sorted((one, other) -> one.getKey().compareTo(other.getKey()))
                .forEach(threshold -> out.printf(
                        "  threshold %s: %s%n",
                        threshold.getKey(), ConfigWords.threshold(cluster, threshold.getKey(), threshold.getValue())));
        cluster.members().forEach(member -> member(cluster, member));
        ConfigWords.discovery(cluster.discover()).forEach(source -> out.printf("  discovery %s%n", source));
    }

    private void member(ClusterConfig cluster, MemberConfig member) {
        String logs = member.logs() == null ? "" : ", logs: " + ConfigWords.logs(member.logs());
        Object metrics = member.metrics() == null ? "no metrics URL" : ConfigWords.url(cluster, member.metrics());
        String name = Urls.isUnreadHost(member.name()) ? "(named after its URL)" : member.name();
        String host = member.host() == null ? "" : ", host: " + member.host();
        out.printf("  member    %s, %s, %s%s%s%n", name, member.role(), metrics, host, logs);
    }

    private static String listen(AgentConfig.HttpSettings http, @Nullable WebConfig web) {
        if (!http.enabled()) {
            return "none (HTTP server disabled)";
        }
        boolean loopback = http.host().matches("127\\.[\\d.]+|::1|localhost");
        return new ListenAddress(http.host(), http.port())
                + (loopback ? " (local only), " : ", ")
                + (web == null && http.webConfigFile() != null ? "web configuration not read" : access(web));
    }

    private static String access(@Nullable WebConfig web) {
        if (web == null) {
            return "HTTP, no authentication";
        }
        String users = web.users().isEmpty()
                ? "no basic authentication"
                : Counted.of(web.users().size(), "user");
        return (web.tls() == null ? "HTTP, " : "HTTPS, ") + users;
    }
}
