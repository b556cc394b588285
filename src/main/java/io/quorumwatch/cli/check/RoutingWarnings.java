package io.quorumwatch.cli.check;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.profile.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds pages that no receiver would get, and {@code match} settings that select no cluster. */
final class RoutingWarnings {

    private RoutingWarnings() {}

    /** Without any receiver there is nothing to warn of: such an agent serves probes or Prometheus. */
    static List<ConfigWarning> of(AgentConfig config) {
        List<ReceiverConfig> receivers = config.notification().receivers();
        AlertLabels labels = config.notification().labels();
        List<ConfigWarning> warnings = new ArrayList<>(hiddenPages(labels));
        for (ReceiverConfig receiver : receivers) {
            if (!receiver.match().equals(ReceiverMatch.ALL)
                    && config.clusters().stream()
                            .noneMatch(cluster -> Stream.of(Audience.values())
                                    .anyMatch(each -> matches(receiver, cluster, each, labels)))) {
                warnings.add(new ConfigWarning(
                        "notify." + receiver.kind().key(),
                        "matches_nothing",
                        "no cluster matches " + receiver.match()));
            }
        }
        warnOfUnfoldedPages(config, warnings);
        List<ReceiverConfig> paged =
                receivers.stream().filter(RoutingWarnings::takesPages).toList();
        if (!receivers.isEmpty()
                && paged.stream().noneMatch(each -> each.match().equals(ReceiverMatch.ALL))) {
            Profiles profiles = Profiles.load();
            config.clusters()
                    .forEach(cluster ->
                            warnOfLostPages(profiles.profile(cluster).plan(cluster), paged, labels, warnings));
        }
        return warnings;
    }

    /** Only a pager folds pages. Different labels are right for different teams, but also come about by accident. */
    private static void warnOfUnfoldedPages(AgentConfig config, List<ConfigWarning> warnings) {
        if (config.notification().receivers().stream()
                .noneMatch(each -> each.kind() == ReceiverConfig.Kind.PAGERDUTY
                        || each.kind() == ReceiverConfig.Kind.ALERTMANAGER)) {
            return;
        }
        Map<String, Map<String, String>> labels = config.clusters().stream()
                .collect(Collectors.toMap(
                        ClusterConfig::name, each -> each.options().labels()));
        if (labels.values().stream().distinct().count() < 2) {
            return;
        }
        Profiles profiles = Profiles.load();
        for (ClusterConfig cluster : config.clusters()) {
            String store = Stores.of(profiles.profile(cluster).plan(cluster));
            if (labels.containsKey(store) && !cluster.options().labels().equals(labels.get(store))) {
                warnings.add(new ConfigWarning(
                        cluster.name(),
                        "labels_prevent_fold",
                        "its labels differ from those of its store " + store + ", so an outage of " + store
                                + " pages for both"));
            }
        }
    }

    /** Alertmanager notifies of a new label set, and not of a new text. */
    private static List<ConfigWarning> hiddenPages(AlertLabels labels) {
        List<ConfigWarning> warnings = new ArrayList<>();
        for (Severity page : List.of(Severity.PAGE, Severity.CRITICAL)) {
            String value = labels.severity(page.word());
            Stream.of(Severity.WARNING, Severity.INFO)
                    .filter(lesser -> labels.severity(lesser.word()).equals(value))
                    .findFirst()
                    .ifPresent(lesser -> warnings.add(new ConfigWarning(
                            "notify.severity-labels",
                            "page_has_label_of_warning",
                            page.word() + " and " + lesser.word() + " both have the label " + value
                                    + ", so Alertmanager does not notify when an alert rises to " + page.word())));
        }
        return warnings;
    }

    private static void warnOfLostPages(
            WatchPlan plan, List<ReceiverConfig> receivers, AlertLabels labels, List<ConfigWarning> warnings) {
        String audiences = plan.enabled().stream()
                .filter(condition -> canPage(plan.timing(condition)))
                .map(ConditionSpec::audience)
                .distinct()
                .sorted()
                .filter(audience ->
                        receivers.stream().noneMatch(each -> matches(each, plan.cluster(), audience, labels)))
                .map(Audience::word)
                .collect(Collectors.joining(", "));
        if (!audiences.isEmpty()) {
            warnings.add(new ConfigWarning(
                    plan.watched(),
                    "pages_reach_no_receiver",
                    "no receiver gets its pages for " + audiences + "; check match and min-severity under notify"));
        }
    }

    private static boolean canPage(@Nullable Timing timing) {
        return timing != null && timing.pageAfter() != null;
    }

    static boolean takesPages(ReceiverConfig receiver) {
        return !receiver.minSeverity().equals(Severity.CRITICAL.word());
    }

    static boolean matches(ReceiverConfig receiver, ClusterConfig cluster, Audience audience, AlertLabels labels) {
        return receiver.match()
                .matches(cluster.name(), labels.with(cluster.options().labels()), audience.word());
    }
}
