package io.quorumwatch.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the labels that a cluster adds to its notifications. */
final class LabelsReader {

    private static final int MAX_LABELS = 32;
    private static final int MAX_VALUE_LENGTH = 256;
    private static final Pattern NAME = Pattern.compile("(?!__)[A-Za-z_][A-Za-z0-9_]{0,127}");

    /** The agent's alerts and the generated inhibition rules depend on these. */
    private static final List<String> RESERVED =
            List.of("alertname", "audience", "condition", "scope", "severity", "watched");

    private LabelsReader() {}

    static Map<String, String> read(Section cluster) {
        Setting setting = cluster.find("labels");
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
            String value = label.text("a label value");
            if (!NAME.matcher(name).matches()) {
                String suggestion = name.replaceAll("\\W", "_");
                label.refuse(
                        "invalid label name",
                        "letters, digits and underscores, not starting with a digit or __",
                        NAME.matcher(suggestion).matches() ? suggestion : null);
            } else if (RESERVED.contains(name)) {
                label.refuse("reserved label", "a name other than " + String.join(", ", RESERVED), null);
            } else if (value != null && value.length() > MAX_VALUE_LENGTH) {
                label.refuse("a label value of at most " + MAX_VALUE_LENGTH + " characters");
            } else if (value != null) {
                labels.put(name, value);
            }
        }
        return labels;
    }
}
