package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.core.JsonPointer;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a profile's {@code peers}. */
final class PeersParser {

    private PeersParser() {}

    static List<PeerTable> parse(ProfileNode section, RequestParser requests) {
        return section.items().stream()
                .map(table -> table.has("label") ? fromMetrics(table, requests) : fromJson(table, requests))
                .toList();
    }

    private static PeerTable fromMetrics(ProfileNode table, RequestParser requests) {
        table.allowOnly("label", "voter", "healthy", "index", "only-when-leading", "refreshed-every", "expires-after");
        MetricRows rows = new MetricRows(
                table.get("label").text(),
                allVote(table) ? null : metric(table.get("voter")),
                metric(table.get("healthy")),
                metric(table.get("index")));
        if (rows.families().isEmpty()) {
            throw table.invalid("no metric", "the name of a metric for voter, healthy or index");
        }
        return table(table, rows, Double.NaN, requests);
    }

    private static PeerTable fromJson(ProfileNode table, RequestParser requests) {
        table.allowOnly(
                "request",
                "list",
                "id",
                "voter",
                "healthy",
                "index",
                "address",
                "only-when-leading",
                "refreshed-every",
                "expires-after");
        JsonField healthy = column(table.get("healthy"));
        JsonRows rows = new JsonRows(
                requests.requestOf(table),
                table.has("list") ? RequestParser.pointer(table.get("list")) : JsonPointer.empty(),
                table.has("id") ? RequestParser.pointer(table.get("id")) : null,
                allVote(table) ? null : column(table.get("voter")),
                healthy,
                column(table.get("index")),
                table.has("address") ? RequestParser.pointer(table.get("address")) : null);
        return table(table, rows, healthy == null ? Double.NaN : healthy.missing(), requests);
    }

    private static PeerTable table(
            ProfileNode table, PeerTable.Rows rows, double healthyIfAbsent, RequestParser requests) {
        return new PeerTable(
                rows,
                table.has("voter"),
                healthyIfAbsent,
                table.get("only-when-leading").flag(),
                requests.maxAge(table));
    }

    private static boolean allVote(ProfileNode table) {
        return table.has("voter")
                && !table.get("voter").isMap()
                && table.get("voter").text().equalsIgnoreCase("true");
    }

    private static @Nullable String metric(ProfileNode column) {
        return column.isAbsent() ? null : Sources.metric(column);
    }

    private static @Nullable JsonField column(ProfileNode column) {
        if (column.isMap()) {
            column.allowOnly("field", "how", "equals", "not-equals", "above", "below", "missing");
        }
        return column.isAbsent() ? null : RequestParser.field(column);
    }
}
