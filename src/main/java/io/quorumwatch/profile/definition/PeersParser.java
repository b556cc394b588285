package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a profile's {@code peers}. */
final class PeersParser {

    private PeersParser() {}

    static List<PeerTable> parse(Layers layers, RequestParser requests) {
        return layers.lastItems(
                "peers", table -> table.has("label") ? fromMetrics(table, requests) : fromJson(table, requests));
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
        JsonField healthy = column(table.get("healthy"), requests);
        JsonRows rows = new JsonRows(
                requests.requestOf(table),
                table.has("list") ? selector(table.get("list"), requests) : JsonSelector.WHOLE,
                table.has("id") ? selector(table.get("id"), requests) : null,
                allVote(table) ? null : column(table.get("voter"), requests),
                healthy,
                column(table.get("index"), requests),
                table.has("address") ? selector(table.get("address"), requests) : null);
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

    private static JsonSelector selector(ProfileNode node, RequestParser requests) {
        if (node.isMap()) {
            node.allowOnly("field", "query");
        }
        return requests.selector(node);
    }

    private static @Nullable JsonField column(ProfileNode column, RequestParser requests) {
        if (column.isMap()) {
            column.allowOnly("field", "query", "scale", "how", "equals", "not-equals", "above", "below", "missing");
        }
        return column.isAbsent() ? null : requests.field(column);
    }
}
