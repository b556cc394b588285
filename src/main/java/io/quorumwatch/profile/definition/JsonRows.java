package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.JsonResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a peers table in a JSON list or map. A null column is not in the table.
 *
 * @param id null for the key of a map
 * @param voter null if all members vote, or the table does not say
 */
public record JsonRows(
        String request,
        JsonPointer list,
        @Nullable JsonPointer id,
        @Nullable JsonField voter,
        @Nullable JsonField healthy,
        @Nullable JsonField index,
        @Nullable JsonPointer address)
        implements PeerTable.Rows {

    @Override
    public boolean hasIndex() {
        return index != null;
    }

    @Override
    public @Nullable List<PeerTable.Row> read(
            Function<String, List<Sample>> metrics, Map<String, JsonResponse> responses) {
        JsonResponse response = responses.get(request);
        if (response == null || response.json().isMissingNode()) {
            return null;
        }
        JsonNode table = response.json().at(list);
        Iterator<String> keys = table.fieldNames();
        List<PeerTable.Row> rows = new ArrayList<>();
        for (JsonNode row : table) {
            String key = keys.hasNext() ? keys.next() : null;
            String name = id == null ? JsonValues.text(key) : JsonValues.text(row.at(id));
            if (name != null && rows.size() < PeerTable.MAX_ROWS) {
                rows.add(new PeerTable.Row(
                        name,
                        voter == null ? 1 : voter.read(row),
                        healthy == null ? Double.NaN : healthy.read(row),
                        index == null ? Double.NaN : index.read(row),
                        address == null ? null : JsonValues.text(row.at(address))));
            }
        }
        return rows;
    }

    /** The nodes that {@link #read} reads. */
    List<JsonNode> cells(JsonNode document) {
        List<JsonPointer> columns = Stream.concat(
                        Stream.of(id, address).filter(Objects::nonNull),
                        Stream.of(voter, healthy, index)
                                .filter(Objects::nonNull)
                                .map(JsonField::pointer))
                .toList();
        return document.at(list)
                .valueStream()
                .flatMap(row -> columns.stream().map(row::at))
                .toList();
    }
}
