package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.source.scrape.Look;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** What the peers tables of one scrape say, joined by id. The first table that has a value gives it. */
record PeerReport(List<Table> tables, @Nullable List<MemberStatus.Peer> members) {

    static final PeerReport NONE = new PeerReport(List.of(), null);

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
    static PeerReport of(List<PeerTable> definitions, Look scrape, PageIndex page, boolean leads, Instant tookOver) {
        List<Table> tables = new ArrayList<>();
        List<MemberStatus.Peer> members = null;
        for (PeerTable definition : definitions) {
            List<PeerTable.Row> rows = leads || !definition.onlyWhenLeading()
                    ? definition.rows().read(page::samples, scrape.responses())
                    : null;
            // A member list includes its author, so an empty one is not ready yet.
            if (rows == null || (rows.isEmpty() && definition.listsMembers())) {
                continue;
            }
            Map<String, PeerTable.Row> byId = new TreeMap<>();
            rows.forEach(row -> byId.putIfAbsent(Peers.canonical(row.id()), row));
            if (members == null && definition.listsMembers()) {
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
        return new PeerReport(tables, members);
    }

    @Nullable
    Cell healthy(String id) {
        return first(id, PeerTable.Row::healthy, Table::healthyIfAbsent);
    }

    @Nullable
    Cell index(String id) {
        return first(id, PeerTable.Row::index, table -> Double.NaN);
    }

    /** Where each member's peers connect to it, for those of which a row says so. */
    Map<String, String> addresses() {
        Map<String, String> addresses = new TreeMap<>();
        for (Table table : tables) {
            table.rows().forEach((id, row) -> {
                if (row.address() != null) {
                    addresses.putIfAbsent(id, row.address());
                }
            });
        }
        return addresses;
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
