package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One family's series, kept between scrapes because validating and sorting their labels is most of a scrape's cost.
 *
 * <p>A cluster's series usually arrive in the same order each time, so each is compared only with the one that had its position. A map by
 * label values would nearly double the memory.
 */
final class SeriesCache {

    /** A label set and its latest sample. */
    static final class Series {
        final Labels labels;

        @Nullable
        DataPointSnapshot sample;

        double value;
        private int scrape;

        private Series(Labels labels) {
            this.labels = labels;
        }
    }

    /** The series that share their first label value, in the order of their arrival. */
    private static final class Group {
        final List<Series> series = new ArrayList<>(1);
        int position;
    }

    private final String[] names;

    /** Where each label is in a {@link Labels}, which sorts them by name. */
    private final int[] indexes;

    private final Map<String, Group> groups = new HashMap<>();
    private final List<Series> all = new ArrayList<>();

    /** Lets new series share their label values, many of which the caller builds for each sample. */
    private final Map<String, String> newValues = new HashMap<>();

    private boolean sorted;
    private int scrape;

    SeriesCache(List<String> labelNames) {
        names = labelNames.toArray(String[]::new);
        indexes = labelNames.stream()
                .mapToInt(labelNames.stream().sorted().toList()::indexOf)
                .toArray();
    }

    void begin() {
        scrape++;
        groups.values().forEach(group -> group.position = 0);
    }

    /** Returns the series with these label values. The caller must bring its sample up to date. */
    Series next(String... values) {
        Group group = groups.computeIfAbsent(values.length == 0 ? "" : values[0], first -> new Group());
        if (group.position == group.series.size()) {
            group.series.add(create(values));
        } else if (!matches(group.series.get(group.position).labels, values)) {
            group.series.set(group.position, create(values));
        }
        Series series = group.series.get(group.position++);
        series.scrape = scrape;
        return series;
    }

    /** Drops the series that this scrape did not have, and returns the samples of the others, sorted by their labels. */
    <T extends DataPointSnapshot> List<T> finish(Class<T> type) {
        groups.values().removeIf(group -> group.position == 0);
        groups.values()
                .forEach(group -> group.series
                        .subList(group.position, group.series.size())
                        .clear());
        all.removeIf(series -> series.scrape != scrape);
        newValues.clear();
        if (!sorted) {
            all.sort(Comparator.comparing(series -> series.labels));
            sorted = true;
        }
        return all.stream().map(series -> type.cast(series.sample)).toList();
    }

    private Series create(String[] values) {
        String[] shared = new String[values.length];
        Arrays.setAll(shared, i -> newValues.computeIfAbsent(values[i], value -> value));
        Series series = new Series(Labels.of(names, shared));
        all.add(series);
        sorted = false;
        return series;
    }

    private boolean matches(Labels labels, String[] values) {
        for (int i = 0; i < indexes.length; i++) {
            if (!labels.getValue(indexes[i]).equals(values[i])) {
                return false;
            }
        }
        return true;
    }
}
