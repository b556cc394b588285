package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.profile.definition.JsonRows;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the peers tables of one scrape say, joined by id. The first table that has a value gives it.
 *
 * @param addresses where each member's peers connect to it, for those of which a row says so
 * @param listResponse the response that has the member list; null unless that is JSON
 */
record PeerReport(
        List<Table> tables,
        @Nullable List<MemberStatus.Peer> members,
        Map<String, String> addresses,
        @Nullable JsonResponse listResponse) {

    static final PeerReport NONE = new PeerReport(List.of(), null, Map.of(), null);

    /**
     * A value from a table.
     *
     * @param asOf the value was true at this time or later
     */
    record Cell(double value, Instant asOf) {}

    private record Table(Map<String, PeerTable.Row> rows, double healthyIfAbsent, Instant asOf) {}

    /**
     * Reads the tables that the member is trusted with.
     *
     * @param tookOver when the member became the leader. Values from before then describe its predecessor's followers
     */
    static PeerReport of(
            List<PeerTable> definitions,
            MemberListRows list,
            Look scrape,
            PageIndex page,
            boolean leads,
            Instant tookOver) {
        List<Table> tables = new ArrayList<>();
        List<MemberStatus.Peer> members = null;
        Map<String, String> addresses = new TreeMap<>();
        JsonResponse listResponse = null;
        for (PeerTable definition : definitions) {
            List<PeerTable.Row> rows = leads || !definition.onlyWhenLeading()
                    ? definition.rows().read(page::samples, scrape.responses())
                    : null;
            if (rows == null) {
                continue;
            }
            Map<String, PeerTable.Row> byId = definition.listsMembers() ? list.identify(rows) : byId(rows);
            // A member list includes its author, so an empty one is not ready yet.
            if (byId.isEmpty() && definition.listsMembers()) {
                continue;
            }
            byId.forEach((id, row) -> addresses.computeIfAbsent(id, absent -> row.address()));
            if (members == null && definition.listsMembers()) {
                listResponse = definition.rows() instanceof JsonRows json
                        ? scrape.responses().get(json.request())
                        : null;
                // A member whose vote is unknown counts as a voter, which can only make restart advice stricter.
                members = byId.entrySet().stream()
                        .map(row -> new MemberStatus.Peer(
                                row.getKey(), row.getKey(), row.getValue().voter() == 0))
                        .toList();
            }
            Instant asOf = scrape.askedAt().minus(definition.maxAge());
            if (!leads || !asOf.isBefore(tookOver)) {
                tables.add(new Table(byId, definition.healthyIfAbsent(), asOf));
            }
        }
        return new PeerReport(tables, members, addresses, listResponse);
    }

    private static Map<String, PeerTable.Row> byId(List<PeerTable.Row> rows) {
        Map<String, PeerTable.Row> byId = new TreeMap<>();
        rows.stream()
                .filter(row -> !row.id().isEmpty())
                .forEach(row -> byId.putIfAbsent(Peers.canonical(row.id()), row));
        return byId;
    }

    @Nullable
    Cell healthy(String id) {
        return first(id, PeerTable.Row::healthy, Table::healthyIfAbsent);
    }

    @Nullable
    Cell index(String id) {
        return first(id, PeerTable.Row::index, table -> Double.NaN);
    }

    /** Whether each peer is healthy, for those of which a row says so. */
    Map<String, Boolean> health() {
        Map<String, Boolean> health = new TreeMap<>();
        for (Table table : tables) {
            table.rows().forEach((id, row) -> {
                if (!Double.isNaN(row.healthy())) {
                    health.putIfAbsent(id, row.healthy() > 0);
                }
            });
        }
        return health;
    }

    private @Nullable Cell first(String id, ToDoubleFunction<PeerTable.Row> column, ToDoubleFunction<Table> absent) {
        for (Table table : tables) {
            PeerTable.Row row = table.rows().get(id);
            double value = row == null ? absent.applyAsDouble(table) : column.applyAsDouble(row);
            if (!Double.isNaN(value)) {
                return new Cell(value, table.asOf());
            }
        }
        return null;
    }
}
