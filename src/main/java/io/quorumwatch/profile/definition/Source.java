package io.quorumwatch.profile.definition;

import io.quorumwatch.source.exposition.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One place where a signal may stand.
 *
 * @param families the metric families, as they stand on the line but without {@code _bucket}, {@code _sum} and {@code _count}
 * @param labels labels that a series must carry; a value that begins with {@code $} stands for what the cluster is called there:
 *     {@link #INSTANCE} or {@link #GROUP}
 * @param how how the series become one number
 * @param documented whether the name comes from the operators' documents rather than from the software itself
 * @param fallback whether it only counts as long as no better source of the signal was ever seen in the cluster: it means the same
 *     quantity but counts from another beginning, so that changing back and forth would look like a jump
 * @param zeroIsAbsent whether 0 stands for a number that the member does not have yet
 * @param onlyWhenLeading whether the number is believed of a leader only, because others never correct it
 * @param peer the label with the identity of a peer that a series is about; only those of peers that the page's {@link LinkRule} does
 *     not show to be lost are meant then. Null when series are not about peers
 * @param byOneMember whether only one member tells it at a time, so that a page without it lacks nothing
 * @param filters further restrictions on the labels of a series
 * @param maxAge how old the value may be; zero if it is current
 */
public record Source(
        List<String> families,
        Map<String, String> labels,
        How how,
        boolean documented,
        boolean fallback,
        boolean zeroIsAbsent,
        boolean onlyWhenLeading,
        @Nullable String peer,
        boolean byOneMember,
        List<LabelFilter> filters,
        Duration maxAge) {

    /** Stands for the name under which the cluster labels its own series. */
    public static final String INSTANCE = "$instance";

    /** Stands for the label of the cluster's committee group. */
    public static final String GROUP = "$group";

    public Source {
        families = List.copyOf(families);
        labels = Map.copyOf(labels);
        filters = List.copyOf(filters);
    }

    /** Whether a series passes all {@link #filters()}. */
    public boolean accepts(Labels series) {
        for (LabelFilter filter : filters) {
            if (!filter.accepts(series)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the series are told apart by group. */
    public boolean byGroup() {
        return labels.containsValue(GROUP);
    }
}
