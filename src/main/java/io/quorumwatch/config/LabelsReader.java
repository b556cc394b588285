package io.quorumwatch.config;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.alerting.AlertLabels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the labels that a cluster or the whole agent adds to notifications. */
final class LabelsReader {

    private static final int MAX_LABELS = 32;
    private static final int MAX_VALUE_LENGTH = 256;
    private static final Pattern NAME = Pattern.compile("(?!__)[A-Za-z_][A-Za-z0-9_]{0,127}");

    /** The agent's alerts and the generated inhibition rules depend on these. */
    private static final List<String> RESERVED =
            List.of("alertname", "audience", "condition", "scope", "severity", "watched");

    /** Clusters could use these before the agent did, and still can. */
    private static final List<String> RESERVED_IN_NOTIFY = Stream.concat(
                    RESERVED.stream(), Stream.of("agent", "outage", "outage_start"))
            .sorted()
            .toList();

    /** Needs no escaping in a Prometheus template or in Alertmanager's regular expressions. */
    private static final Pattern SEVERITY_VALUE = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private static final String SEVERITY_ALLOWED = "a label value of up to 64 letters, digits, _ and -";

    /** The Helm chart uses a variable instead of a key, because older agents reload the same file during an upgrade. */
    private static final String NAMESPACE_VARIABLE = "QUORUMWATCH_NAMESPACE";

    private LabelsReader() {}

    static Map<String, String> read(Section cluster) {
        return labels(cluster, RESERVED);
    }

    /** Adds the labels that all alerts share. */
    static NotifySettings readShared(Section notify, NotifySettings settings) {
        Map<String, String> installation = labels(notify, RESERVED_IN_NOTIFY);
        Map<String, String> configured = severities(notify);
        Map<String, String> effective = new TreeMap<>(AlertLabels.DEFAULT.severities());
        effective.putAll(configured);
        List.of(configured, effective)
                .forEach(values ->
                        values.entrySet().removeIf(each -> each.getKey().equals(each.getValue())));
        return settings.withLabels(
                new AlertLabels(installation, notify.environment().variable(NAMESPACE_VARIABLE), effective),
                configured);
    }

    private static Map<String, String> severities(Section notify) {
        Setting setting = notify.find("severity-labels");
        Map<String, String> values = new TreeMap<>();
        if (setting == null) {
            return values;
        }
        Section section = setting.section("{page: critical}");
        for (String severity : NotifyReader.SEVERITIES) {
            Setting label = section.find(severity);
            String value = label == null ? null : label.text(SEVERITY_ALLOWED);
            if (label == null || value == null) {
                continue;
            }
            if (SEVERITY_VALUE.matcher(value).matches()) {
                values.put(severity, value);
            } else {
                label.refuse(SEVERITY_ALLOWED);
            }
        }
        section.close();
        return values;
    }

    private static Map<String, String> labels(Section parent, List<String> reserved) {
        Setting setting = parent.find("labels");
        if (setting == null) {
            return Map.of();
        }
        Section section = setting.section("{team: storage}");
        if (section.keys().size() > MAX_LABELS) {
            setting.refuse(section.keys().size() + " labels", "at most " + MAX_LABELS, null);
            return Map.of();
        }
        Map<String, String> labels = new TreeMap<>();
        for (String name : section.keys()) {
            Setting label = Objects.requireNonNull(section.find(name));
            String value = label.textWithJoiners("a label value");
            if (!NAME.matcher(name).matches()) {
                String suggestion = name.replaceAll("\\W", "_");
                label.refuse(
                        "invalid label name",
                        "letters, digits and underscores, not starting with a digit or __",
                        NAME.matcher(suggestion).matches() ? suggestion : null);
            } else if (reserved.contains(name)) {
                label.refuse("reserved label", "a name other than " + String.join(", ", reserved), null);
            } else if (value != null && value.length() > MAX_VALUE_LENGTH) {
                label.refuse("a label value of at most " + MAX_VALUE_LENGTH + " characters");
            } else if (value != null) {
                labels.put(name, value);
            }
        }
        return labels;
    }
}
