package io.quorumwatch.cli.check;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Warns about values that look like shell expansions, which the configuration takes literally. */
final class LiteralValues {

    private static final Pattern EXPANSION = Pattern.compile("\\$\\{?[A-Za-z_]|(^|/)~(/|$)");

    private final List<ConfigWarning> warnings = new ArrayList<>();

    private LiteralValues() {}

    static List<ConfigWarning> warnings(AgentConfig config) {
        LiteralValues values = new LiteralValues();
        values.check("agent.journal-directory", config.agent().journalDirectory());
        config.notification().alertmanagers().forEach(url -> values.check("notify.alertmanagers", url));
        config.notification().webhooks().forEach(webhook -> values.check("notify.webhooks", webhook.url()));
        config.notification().receivers().stream()
                .filter(each -> each.kind() == Kind.SLACK || each.kind() == Kind.PAGERDUTY)
                .forEach(each -> values.check("notify." + each.kind().key(), each.url()));
        config.clusters().forEach(values::checkCluster);
        return values.warnings;
    }

    private void checkCluster(ClusterConfig cluster) {
        if (cluster.discover() != null) {
            cluster.discover().fileSd().forEach(pattern -> check(cluster.name() + ".discover.file-sd", pattern));
        }
        for (MemberConfig member : cluster.members()) {
            String key = cluster.name() + "." + member.name();
            check(key + ".metrics", member.metrics());
            if (member.logs() != null) {
                member.logs().settings().values().forEach(value -> check(key + ".logs", value));
            }
        }
    }

    private void check(String key, @Nullable Object value) {
        if (value != null && EXPANSION.matcher(value.toString()).find()) {
            warnings.add(new ConfigWarning(
                    key, "not_expanded", "the value is used literally; only ${NAME} and a leading ~/ are expanded"));
        }
    }
}
