package io.quorumwatch.cli.inspect;

import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.config.Urls;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.PeerRows;
import io.quorumwatch.profile.reading.Peers;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code inspect} shows of a profile's JSON requests.
 *
 * @param id the member's own id; null if the profile reads none or the responses lack it
 * @param tables the rows of each peers table
 */
record ResponseReport(
        List<Request> requests, @Nullable String id, List<PeerTable> definitions, List<List<PeerTable.Row>> tables) {

    /** @param response null if it was neither requested nor given as a file */
    record Request(JsonRequest request, @Nullable JsonResponse response) {

        String method() {
            return request.body() == null ? "GET" : "POST";
        }

        /** Without the query, which may hold a key. */
        String path() {
            return request.path().split("\\?", -1)[0];
        }

        /** Why the response has no fields; null if it has. */
        @Nullable
        String problem() {
            if (response == null) {
                return "not read; add --response " + request.name() + "=FILE";
            }
            return response.failure() != null
                    ? "failed: " + response.problem()
                    : response.json().isMissingNode()
                            ? response.whyUnparsed().replaceFirst("^is ", "") + ", so only the status can be read"
                            : null;
        }
    }

    /** The text of members is shown without the secrets of their URL. */
    static ResponseReport of(
            Profile profile, Page metrics, Map<String, JsonResponse> responses, UnaryOperator<String> scrub) {
        PageIndex samples = PageIndex.of(profile.json().addTo(metrics, responses), null);
        String id = Stream.ofNullable(profile.identity())
                .flatMap(rule -> rule.places().stream())
                .flatMap(place -> samples.samples(place.family()).stream()
                        .flatMap(sample -> Stream.ofNullable(sample.labels().get(place.label()))))
                .findFirst()
                .map(Peers::canonical)
                .map(scrub)
                .orElse(null);
        return new ResponseReport(
                profile.json().plan().requests().stream()
                        .map(request -> new Request(request, responses.get(request.name())))
                        .toList(),
                id,
                profile.json().peers(),
                PeerRows.tables(profile, metrics, responses).stream()
                        .map(table ->
                                table.stream().map(row -> scrubbed(row, scrub)).toList())
                        .toList());
    }

    /** The columns of a row that have a value. */
    Map<String, String> cells(int table, PeerTable.Row row) {
        Map<String, String> cells = new LinkedHashMap<>();
        put(cells, "voter", definitions.get(table).listsMembers() ? row.voter() : Double.NaN);
        put(cells, "healthy", row.healthy());
        put(cells, "index", row.index());
        if (row.address() != null) {
            cells.put("address", row.address());
        }
        return cells;
    }

    private static void put(Map<String, String> cells, String column, double value) {
        if (!Double.isNaN(value)) {
            cells.put(column, DecimalText.of(value));
        }
    }

    private static PeerTable.Row scrubbed(PeerTable.Row row, UnaryOperator<String> scrub) {
        String address = row.address() == null ? null : Urls.redactAll(scrub.apply(row.address()));
        return new PeerTable.Row(scrub.apply(row.id()), row.voter(), row.healthy(), row.index(), address);
    }
}
