package io.quorumwatch.cli.inspect;

import static io.quorumwatch.cli.console.JsonLines.line;

import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.inspect.PageExplainer.FoundSignal;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.source.exposition.LineFinding;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;

/** What {@code inspect} found, for programs: lines of {@code kind} page, malformed, request, identity, peer, found, missing and complaint. */
final class PageJson implements PageReport {

    private final JsonLines lines;

    PageJson(PrintWriter out) {
        this.lines = new JsonLines(out);
    }

    @Override
    public void page(String place, Page page) {
        Map<String, Integer> malformed = new TreeMap<>();
        page.malformed().forEach((reason, count) -> malformed.put(reason.word(), count));
        lines.write(line("page")
                .put("place", place)
                .put("samples", page.samples().size())
                .put("lines", page.lines())
                .put("bytes", page.bytes())
                .put("malformed", malformed));
    }

    @Override
    public void malformed(LineFinding finding) {
        lines.write(line("malformed")
                .put("line", finding.line())
                .put("reason", finding.reason().word())
                .put("excerpt", finding.excerpt()));
    }

    @Override
    public void responses(ResponseReport report) {
        for (ResponseReport.Request each : report.requests()) {
            JsonResponse response = each.response();
            lines.write(line("request")
                    .put("request", each.request().name())
                    .put("method", each.method())
                    .put("path", each.path())
                    .put("status", response == null || response.status() == 0 ? null : response.status())
                    .put("problem", each.problem()));
        }
        if (report.id() != null) {
            lines.write(line("identity").put("id", report.id()));
        }
        for (int table = 0; table < report.tables().size(); table++) {
            for (PeerTable.Row row : report.tables().get(table)) {
                JsonObject line = line("peer");
                line.put("table", table);
                line.put("id", row.id());
                line.getMap().putAll(report.cells(table, row));
                lines.write(line);
            }
        }
    }

    @Override
    public void found(FoundSignal found) {
        lines.write(line("found")
                .put("signal", found.signal())
                .put("value", found.value() == null ? null : DecimalText.of(found.value()))
                .put("origin", found.origin())
                .put("families", found.families()));
    }

    @Override
    public void missing(MissingSignal missing) {
        lines.write(line("missing")
                .put("signal", missing.signal())
                .put("families", missing.families())
                .put("blinds", missing.blinds()));
    }

    @Override
    public void complaint(String text) {
        lines.write(line("complaint").put("text", text));
    }
}
