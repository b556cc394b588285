package io.quorumwatch.cli.check;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds clusters whose outages reach no pager, although there is one. It gives no advice, because a test cluster may go only to chat. */
final class PagerWarnings {

    private final AgentConfig config;

    private PagerWarnings(AgentConfig config) {
        this.config = config;
    }

    /** Returns at most one warning for {@code match}, and one for {@code min-severity}. */
    static List<ConfigWarning> of(AgentConfig config) {
        return config.notification().receivers().stream().anyMatch(PagerWarnings::isPager)
                ? new PagerWarnings(config).find()
                : List.of();
    }

    private List<ConfigWarning> find() {
        List<ClusterConfig> unmatched = new ArrayList<>();
        List<ClusterConfig> belowMinimum = new ArrayList<>();
        for (ClusterConfig cluster : config.clusters()) {
            List<ReceiverConfig> pagers =
                    matching(cluster).stream().filter(PagerWarnings::isPager).toList();
            if (pagers.isEmpty()) {
                unmatched.add(cluster);
            } else if (pagers.stream().noneMatch(RoutingWarnings::takesPages)) {
                belowMinimum.add(cluster);
            }
        }

        List<ConfigWarning> warnings = new ArrayList<>();
        if (!unmatched.isEmpty()) {
            warnings.add(warning("match", "no_pager_matches", unmatched));
        }
        if (!belowMinimum.isEmpty()) {
            warnings.add(warning("min-severity", "no_pager_takes_pages", belowMinimum));
        }
        return warnings;
    }

    /** Alertmanager has neither setting, so the pager that lacks an outage is always PagerDuty. */
    private ConfigWarning warning(String setting, String reason, List<ClusterConfig> clusters) {
        Map<String, String> clustersByRecipients = clusters.stream()
                .collect(Collectors.groupingBy(
                        this::recipients,
                        LinkedHashMap::new,
                        Collectors.mapping(ClusterConfig::name, Collectors.joining(", "))));
        String routes = clustersByRecipients.entrySet().stream()
                .map(each -> "outages of " + each.getValue() + " reach " + each.getKey())
                .collect(Collectors.joining("; "));
        return new ConfigWarning("notify.pagerduty", reason, "because of " + setting + ", " + routes);
    }

    private String recipients(ClusterConfig cluster) {
        String receivers = matching(cluster).stream()
                .filter(RoutingWarnings::takesPages)
                .map(ReceiverConfig::toString)
                .distinct()
                .collect(Collectors.joining(", "));
        return receivers.isEmpty() ? "no receiver" : "no pager, only " + receivers;
    }

    private List<ReceiverConfig> matching(ClusterConfig cluster) {
        return config.notification().receivers().stream()
                .filter(each -> RoutingWarnings.matches(
                        each, cluster, Audience.ON_CALL, config.notification().labels()))
                .toList();
    }

    private static boolean isPager(ReceiverConfig receiver) {
        return receiver.kind() == Kind.PAGERDUTY || receiver.kind() == Kind.ALERTMANAGER;
    }
}
