package io.quorumwatch.profile.definition;

import io.quorumwatch.source.exposition.Labels;
import java.util.Set;

/**
 * Selects series by the value of one label.
 *
 * @param exclude whether series with one of the values are left out instead of selected
 */
public record LabelFilter(String label, Set<String> values, boolean exclude) {

    public LabelFilter {
        values = Set.copyOf(values);
    }

    /** Whether a series with these labels passes the filter. */
    public boolean accepts(Labels labels) {
        String value = labels.get(label);
        return exclude != (value != null && values.contains(value));
    }
}
