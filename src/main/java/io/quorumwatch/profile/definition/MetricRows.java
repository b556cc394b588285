package io.quorumwatch.profile.definition;

import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a peers table in metrics that have one series per member. Each column is the name of a metric, or null.
 *
 * @param label the label that holds the member's id
 */
record MetricRows(
        String label,
        @Nullable String voter,
        @Nullable String healthy,
        @Nullable String index) implements PeerTable.Rows {

    @Override
    public boolean hasIndex() {
        return index != null;
    }

    @Override
    public @Nullable List<PeerTable.Row> read(
            Function<String, List<Sample>> metrics, Map<String, JsonResponse> responses) {
        List<PeerTable.Row> rows = families().stream()
                .flatMap(family -> metrics.apply(family).stream())
                .flatMap(sample ->
                        Stream.ofNullable(JsonValues.text(sample.labels().get(label))))
                .distinct()
                .limit(PeerTable.MAX_ROWS)
                .map(id -> new PeerTable.Row(
                        id,
                        voter == null ? 1 : value(metrics, voter, id),
                        value(metrics, healthy, id),
                        value(metrics, index, id),
                        null))
                .toList();
        return rows.isEmpty() ? null : rows;
    }

    /** Series that disagree give no value: one of them is left over from an earlier label set. */
    private double value(Function<String, List<Sample>> metrics, @Nullable String family, String id) {
        double[] values = Stream.ofNullable(family)
                .flatMap(name -> metrics.apply(name).stream())
                .filter(sample -> id.equals(sample.labels().get(label)))
                .mapToDouble(Sample::value)
                .distinct()
                .toArray();
        return values.length == 1 ? values[0] : Double.NaN;
    }

    @Override
    public List<String> families() {
        return Stream.of(voter, healthy, index).flatMap(Stream::ofNullable).toList();
    }
}
