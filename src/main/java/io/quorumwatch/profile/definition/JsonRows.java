package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.smithy.jmespath.JmespathException;

/**
 * The rows of a peers table in a JSON list or map. A null column is not in the table.
 *
 * @param id null for the key of a map
 * @param voter null if all members vote, or the table does not say
 */
public record JsonRows(
        String request,
        JsonSelector list,
        @Nullable JsonSelector id,
        @Nullable JsonField voter,
        @Nullable JsonField healthy,
        @Nullable JsonField index,
        @Nullable JsonSelector address)
        implements PeerTable.Rows {

    @Override
    public boolean hasIndex() {
        return index != null;
    }

    @Override
    public @Nullable List<PeerTable.Row> read(
            Function<String, List<Sample>> metrics, Map<String, JsonResponse> responses) {
        return read(responses.get(request), new QueryRuntime(responses));
    }

    /** Null if the request or a query failed: part of a member list would give a wrong quorum. */
    @Nullable
    List<PeerTable.Row> read(@Nullable JsonResponse response, QueryRuntime runtime) {
        if (response == null || response.json().isMissingNode()) {
            return null;
        }
        try {
            return rows(list.select(response.json(), runtime), runtime);
        } catch (JmespathException unknown) {
            return null;
        }
    }

    private List<PeerTable.Row> rows(JsonNode table, QueryRuntime runtime) {
        Iterator<String> keys = table.fieldNames();
        List<PeerTable.Row> rows = new ArrayList<>();
        for (JsonNode row : table) {
            String key = keys.hasNext() ? keys.next() : null;
            String name = id == null ? JsonValues.text(key) : JsonValues.text(runtime.read(id, row));
            if (rows.size() < PeerTable.MAX_ROWS) {
                rows.add(new PeerTable.Row(
                        Objects.requireNonNullElse(name, ""),
                        voter == null ? 1 : voter.read(row, runtime),
                        healthy == null ? Double.NaN : healthy.read(row, runtime),
                        index == null ? Double.NaN : index.read(row, runtime),
                        address == null ? null : JsonValues.text(runtime.read(address, row))));
            }
        }
        return rows;
    }
}
