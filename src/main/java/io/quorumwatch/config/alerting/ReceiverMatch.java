package io.quorumwatch.config.alerting;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Selects the alerts that a receiver gets. An alert must match one value of every part that is not empty.
 *
 * @param clusters cluster names
 * @param labels the accepted values of the labels of the cluster or the agent, by label name
 * @param audiences {@code on-call}, {@code tee-operator} or {@code security}
 * @hidden
 */
public record ReceiverMatch(Set<String> clusters, Map<String, Set<String>> labels, Set<String> audiences) {

    /** Matches every alert. */
    public static final ReceiverMatch ALL = new ReceiverMatch(Set.of(), Map.of(), Set.of());

    public ReceiverMatch {
        clusters = sorted(clusters);
        audiences = sorted(audiences);
        Map<String, Set<String>> copy = new TreeMap<>();
        labels.forEach((name, values) -> copy.put(name, sorted(values)));
        labels = Collections.unmodifiableMap(copy);
    }

    private static Set<String> sorted(Set<String> values) {
        return Collections.unmodifiableSet(new TreeSet<>(values));
    }

    public boolean matches(String cluster, Map<String, String> clusterLabels, String audience) {
        return (clusters.isEmpty() || clusters.contains(cluster))
                && (audiences.isEmpty() || audiences.contains(audience))
                && labels.entrySet().stream()
                        .allMatch(each -> each.getValue().contains(clusterLabels.getOrDefault(each.getKey(), "")));
    }

    /** Returns the parts in a fixed order; empty for {@link #ALL}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(" ");
        if (!clusters.isEmpty()) {
            text.add("cluster=" + String.join("|", clusters));
        }
        labels.forEach((name, values) -> text.add(name + "=" + String.join("|", values)));
        if (!audiences.isEmpty()) {
            text.add("audience=" + String.join("|", audiences));
        }
        return text.toString();
    }
}
