package io.quorumwatch.cli.inspect;

import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.inspect.ProfileExplainer.FoundSignal;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.source.exposition.LineFinding;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.JsonResponse;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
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
        Map<String, Object> line = line("page");
        line.put("place", place);
        line.put("samples", page.samples().size());
        line.put("lines", page.lines());
        line.put("bytes", page.bytes());
        line.put("malformed", malformed);
        lines.write(line);
    }

    @Override
    public void malformed(LineFinding finding) {
        Map<String, Object> line = line("malformed");
        line.put("line", finding.line());
        line.put("reason", finding.reason().word());
        line.put("excerpt", finding.excerpt());
        lines.write(line);
    }

    @Override
    public void responses(ResponseReport report) {
        for (ResponseReport.Request each : report.requests()) {
            JsonResponse response = each.response();
            Map<String, Object> line = line("request");
            line.put("request", each.request().name());
            line.put("method", each.method());
            line.put("path", each.path());
            line.put("status", response == null || response.status() == 0 ? null : response.status());
            line.put("problem", each.problem());
            lines.write(line);
        }
        if (report.id() != null) {
            Map<String, Object> line = line("identity");
            line.put("id", report.id());
            lines.write(line);
        }
        for (int table = 0; table < report.tables().size(); table++) {
            for (PeerTable.Row row : report.tables().get(table)) {
                Map<String, Object> line = line("peer");
                line.put("table", table);
                line.put("id", row.id());
                line.putAll(report.cells(table, row));
                lines.write(line);
            }
        }
    }

    @Override
    public void found(FoundSignal found) {
        Map<String, Object> line = line("found");
        line.put("signal", found.signal());
        line.put("value", found.value() == null ? null : DecimalText.of(found.value()));
        line.put("origin", found.origin());
        line.put("families", found.families());
        lines.write(line);
    }

    @Override
    public void missing(MissingSignal missing) {
        Map<String, Object> line = line("missing");
        line.put("signal", missing.signal());
        line.put("families", missing.families());
        line.put("blinds", missing.blinds());
        lines.write(line);
    }

    @Override
    public void complaint(String text) {
        Map<String, Object> line = line("complaint");
        line.put("text", text);
        lines.write(line);
    }

    private static Map<String, Object> line(String kind) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("kind", kind);
        return line;
    }
}
