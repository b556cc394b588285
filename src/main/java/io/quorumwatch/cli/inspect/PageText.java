package io.quorumwatch.cli.inspect;

import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.cli.inspect.PageExplainer.FoundSignal;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.source.exposition.LineFinding;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code inspect} found, for people. */
record PageText(PrintWriter out) implements PageReport {

    @Override
    public void page(String place, Page page) {
        int malformed =
                page.malformed().values().stream().mapToInt(Integer::intValue).sum();
        out.printf(
                "%s: %s in %s and %s, %s%n",
                place,
                Counted.of(page.samples().size(), "sample"),
                Counted.of(page.lines(), "line"),
                Counted.of(page.bytes(), "byte"),
                Counted.of(malformed, "malformed line"));
    }

    @Override
    public void malformed(LineFinding finding) {
        out.printf(
                "malformed line %d (%s): %s%n", finding.line(), finding.reason().word(), finding.excerpt());
    }

    @Override
    public void responses(ResponseReport report) {
        for (ResponseReport.Request each : report.requests()) {
            JsonResponse response = each.response();
            String status = response == null || response.failure() != null ? null : "status " + response.status();
            out.printf(
                    "request %s: %s %s, %s%n",
                    each.request().name(),
                    each.method(),
                    each.path(),
                    Stream.of(status, each.problem()).filter(Objects::nonNull).collect(Collectors.joining(", ")));
        }
        if (report.id() != null) {
            out.println("identity: " + TerminalText.escape(report.id()));
        }
        for (int table = 0; table < report.tables().size(); table++) {
            List<PeerTable.Row> rows = report.tables().get(table);
            if (rows.isEmpty()) {
                out.printf("peers[%d]: no rows%n", table);
            }
            for (PeerTable.Row row : rows) {
                String cells = report.cells(table, row).entrySet().stream()
                        .map(cell -> ", " + cell.getKey() + " " + cell.getValue())
                        .collect(Collectors.joining());
                out.printf("peers[%d]: %s%n", table, TerminalText.escape(row.id() + cells));
            }
        }
    }

    @Override
    public void found(FoundSignal found) {
        String value = found.value() == null ? "needs several scrapes" : DecimalText.of(found.value());
        out.printf(
                "found %s: %s, %s, from %s%n",
                found.signal(), value, found.origin(), String.join(", ", found.families()));
    }

    @Override
    public void missing(MissingSignal missing) {
        out.println(SignalText.missing(missing));
    }

    @Override
    public void complaint(String text) {
        out.println("status message: " + text);
    }
}
