package io.quorumwatch.config.alerting;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels that all alerts of an agent share, and the values of their {@code severity} label.
 *
 * @param installation {@code notify.labels}, which tell this installation from others and are part of the deduplication key
 * @param namespace the default of the label {@code namespace}. The Helm chart sets it unasked, so it is not part of that key
 * @param severities the label value of each severity that does not use its own name
 * @hidden
 */
public record AlertLabels(
        Map<String, String> installation, @Nullable String namespace, Map<String, String> severities) {

    /** No labels, and each severity under its own name. */
    public static final AlertLabels NONE = new AlertLabels(Map.of(), null, Map.of());

    /** The usual routes of Alertmanager page on {@code critical}. */
    public static final AlertLabels DEFAULT = new AlertLabels(Map.of(), null, Map.of("page", "critical"));

    public AlertLabels {
        installation = Collections.unmodifiableMap(new TreeMap<>(installation));
        severities = Collections.unmodifiableMap(new TreeMap<>(severities));
    }

    /** Returns the shared labels together with a cluster's, which take precedence. */
    public SortedMap<String, String> with(Map<String, String> clusterLabels) {
        SortedMap<String, String> labels = new TreeMap<>();
        if (namespace != null) {
            labels.put("namespace", namespace);
        }
        labels.putAll(installation);
        labels.putAll(clusterLabels);
        return labels;
    }

    /** Returns the label value of {@code info}, {@code warning}, {@code page} or {@code critical}. */
    public String severity(String name) {
        return severities.getOrDefault(name, name);
    }
}
