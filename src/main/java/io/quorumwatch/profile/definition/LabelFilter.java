package io.quorumwatch.profile.definition;

import io.quorumwatch.source.exposition.Labels;
import java.util.Objects;
import java.util.Set;

/**
 * Selects series by the value of one label. As in Prometheus, a missing label has the empty value.
 *
 * @param exclude whether series with one of the values are left out instead of selected
 */
public record LabelFilter(String label, Set<String> values, boolean exclude) {

    public LabelFilter {
        values = Set.copyOf(values);
    }

    /** Whether a series with these labels passes the filter. */
    public boolean accepts(Labels labels) {
        return exclude != values.contains(Objects.requireNonNullElse(labels.get(label), ""));
    }
}
