package io.quorumwatch.cli.check;

import static io.quorumwatch.cli.console.JsonLines.line;

import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.WebConfig;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What {@code check} found, for programs: lines of {@code kind} agent, cluster, warning, discovered, look and problem. */
final class ConfigJson implements ConfigReport {

    private final JsonLines lines;
    private final ConfigVocabulary vocabulary;

    ConfigJson(PrintWriter out, ConfigVocabulary vocabulary) {
        this.lines = new JsonLines(out);
        this.vocabulary = vocabulary;
    }

    @Override
    public void understood(Path file, AgentConfig config, @Nullable WebConfig web, boolean discoveryValid) {
        JsonObject agent = line("agent");
        agent.put("file", file.toString());
        agent.put("id", config.agent().id());
        Path journal = config.agent().journalDirectory();
        agent.put("journal_directory", journal == null ? null : journal.toString());
        agent.put(
                "listen",
                config.http().enabled()
                        ? new ListenAddress(config.http().host(), config.http().port()).toString()
                        : "none");
        agent.put("max_members", config.agent().maxMembers());
        agent.put("tls", web != null && web.tls() != null);
        agent.put(
                "users",
                web == null ? List.of() : web.users().keySet().stream().sorted().toList());
        agent.put(
                "alertmanagers",
                config.notification().alertmanagers().stream().map(Urls::redact).toList());
        agent.put(
                "webhooks",
                config.notification().webhooks().stream()
                        .map(AgentConfig.Webhook::url)
                        .map(Urls::redact)
                        .toList());
        agent.put(
                "receivers",
                config.notification().receivers().stream()
                        .map(each -> Map.of(
                                "kind",
                                each.kind().key(),
                                "url",
                                Urls.redact(each.url()),
                                "min_severity",
                                each.minSeverity()))
                        .toList());
        agent.put("labels", config.notification().labels().with(Map.of()));
        agent.put("severity_labels", config.notification().labels().severities());
        agent.put(
                "maintenance",
                config.maintenance().stream().map(ConfigWords::work).toList());
        agent.put("fleet", ConfigWords.fleet(config.fleet()));
        agent.put("writable", config.http().writeTokenFile() != null);
        agent.put("reserve_token", config.http().reserveTokenFile() != null);
        lines.write(agent);
        config.clusters().forEach(this::cluster);
    }

    @Override
    public boolean refused(InvalidConfigException invalid) {
        for (ConfigProblem problem : invalid.problems()) {
            lines.write(line("problem")
                    .put("file", problem.file())
                    .put("line", problem.line())
                    .put("key", problem.key())
                    .put("found", problem.found())
                    .put("allowed", problem.allowed())
                    .put("nearest", problem.nearest()));
        }
        return true;
    }

    @Override
    public void warned(ConfigWarning warning) {
        lines.write(line("warning")
                .put("key", warning.key())
                .put("reason", warning.reason())
                .put("text", warning.text()));
    }

    @Override
    public void discovered(String watched, int members, List<String> problems) {
        lines.write(line("discovered")
                .put("watched", watched)
                .put("members", members)
                .put("problems", problems));
    }

    @Override
    public void looked(TargetLook look) {
        lines.write(line("look")
                .put("watched", look.watched())
                .put("member", look.member())
                .put("took_ms", look.took().toMillis())
                .put("failure", look.failure())
                .put("error", look.error())
                .put("missing", look.missing())
                .put("hint", look.hint())
                .put("warning", look.warning()));
    }

    private void cluster(ClusterConfig cluster) {
        JsonObject line = line("cluster");
        line.put("watched", cluster.name());
        line.put("profile", cluster.profile());
        line.put("poll_every", DurationText.format(cluster.pollEvery()));
        line.put("scrape_timeout", DurationText.format(cluster.scrapeTimeout()));
        line.put("critical", cluster.critical());
        line.put("options", ConfigWords.options(cluster));
        Map<String, String> parameters = new TreeMap<>();
        cluster.parameters().ofSystem().forEach((name, value) -> parameters.put(name, ConfigWords.value(value)));
        line.put("parameters", parameters);
        line.put("defaults", ConfigWords.defaults(cluster, vocabulary));
        Map<String, String> thresholds = new TreeMap<>();
        cluster.thresholds().forEach((key, override) -> thresholds.put(key, ConfigWords.threshold(override)));
        line.put("thresholds", thresholds);
        line.put(
                "members",
                cluster.members().stream()
                        .map(member -> member(cluster, member))
                        .toList());
        line.put("discover", ConfigWords.discovery(cluster.discover()));
        lines.write(line);
    }

    private static Map<String, Object> member(ClusterConfig cluster, MemberConfig member) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("member", member.name());
        object.put("role", member.role());
        object.put("metrics", member.metrics() == null ? null : ConfigWords.url(cluster, member.metrics()));
        object.put("host", member.host());
        object.put("logs", member.logs() == null ? null : ConfigWords.logs(member.logs()));
        return object;
    }
}
