package io.quorumwatch.generate;

import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.config.AgentConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;

/** Renders one cluster's runbook as a self-contained HTML page, with the anchors of the Markdown version. */
public final class RunbookHtml {

    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Quorumwatch runbook</title>
            <link rel="icon" href="data:,">
            <style>
            :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
            body { max-width: 52rem; margin: auto; padding: 1rem; overflow-wrap: anywhere; }
            code { background: #8882; white-space: pre-wrap; }
            :target { border-left: 4px solid #d97706; padding-left: 0.5rem; scroll-margin-top: 1rem; }
            nav ul { columns: 15rem; font-size: 0.9rem; }
            .to-contents { position: fixed; right: 1rem; bottom: 1rem; padding: 0.3rem 0.8rem; border: 1px solid #888; border-radius: 6px; background: Canvas; }
            </style>
            """;

    private static final String BACK_TO_CONTENTS = "<a class=\"to-contents\" href=\"#contents\">Contents</a>\n";

    private RunbookHtml() {}

    /** Returns the page. It always includes the agent's own conditions. */
    public static String render(AgentConfig config, String cluster, List<CatalogueEntry> registered) {
        Scope scope = Scope.of(
                config.withClusters(config.clusters().stream()
                        .filter(each -> each.name().equals(cluster))
                        .toList()),
                each -> registered);
        Node document = Parser.builder().build().parse(RunbookPage.markdown(scope));
        HtmlRenderer renderer = HtmlRenderer.builder()
                .escapeHtml(true)
                .sanitizeUrls(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> addAnchor(node, attributes))
                .build();
        String page = renderer.render(document);
        int sections = page.indexOf("<h2");
        return HEAD + page.substring(0, sections) + contents(document) + page.substring(sections) + BACK_TO_CONTENTS;
    }

    /** Links to each section and its entries. Within a section they are sorted, because a reader comes with a name. */
    private static String contents(Node document) {
        Map<String, Set<String>> sections = new LinkedHashMap<>();
        Set<String> entries = new TreeSet<>();
        for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading && node.getFirstChild() instanceof Text title) {
                if (heading.getLevel() == 2) {
                    entries = sections.computeIfAbsent(title.getLiteral(), section -> new TreeSet<>());
                } else if (heading.getLevel() == 3) {
                    entries.add(title.getLiteral());
                }
            }
        }
        StringBuilder html = new StringBuilder("<nav id=\"contents\" aria-label=\"Contents\">\n<h2>Contents</h2>\n");
        sections.forEach((section, titles) -> {
            html.append("<details><summary>").append(link(section)).append("</summary><ul>\n");
            titles.forEach(title -> html.append("<li>").append(link(title)).append("</li>\n"));
            html.append("</ul></details>\n");
        });
        return html.append("</nav>\n").toString();
    }

    private static String link(String title) {
        StringBuilder html = new StringBuilder();
        HtmlWriter writer = new HtmlWriter(html);
        writer.tag("a", Map.of("href", "#" + anchor(title)));
        writer.text(title);
        writer.tag("/a");
        return html.toString();
    }

    private static String anchor(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll(":? ", "-");
    }

    private static void addAnchor(Node node, Map<String, String> attributes) {
        if (node instanceof Heading && node.getFirstChild() instanceof Text title) {
            attributes.put("id", anchor(title.getLiteral()));
        }
    }
}
