package io.quorumwatch.notify.message;

import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.PlainText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text and the HTML part of a mail. Styles are inline, because mail programs drop style sheets. */
public record MailBody(MessageText content) {

    private static final int MAX_PART = 16 * 1024;

    /** A longer command gets a block of its own. */
    private static final int MAX_INLINE_CODE = 60;

    private static final Pattern CODE = Pattern.compile("`([^`]+)`([.,]?)");
    private static final String CODE_STYLE = "background:#f0f1f3;color:#1f2328;white-space:pre-wrap;padding:";

    String text() {
        Message message = content.message();
        return Stream.of(
                        message.title(),
                        message.factText(),
                        labelled("Next: ", message.step()),
                        message.details(),
                        labelled("Open incident: ", content.incidentUrl()),
                        labelled("Runbook: ", content.runbookUrl()),
                        content.footer())
                .filter(part -> !part.isEmpty())
                .map(part -> PlainText.fit(part, MAX_PART))
                .collect(Collectors.joining("\n\n", "", "\n"));
    }

    public String html() {
        Message message = content.message();
        return Stream.of(
                        escape(content.status()),
                        "<h2 style=\"margin:0\">" + escape(message.title()) + "</h2>",
                        escape(message.factText()),
                        labelled("<b>Next:</b> ", withCode(message.step())),
                        withCode(message.details()),
                        link("Open incident", content.incidentUrl()),
                        link("Runbook", content.runbookUrl()),
                        "<small>" + escape(content.footer()) + "</small>")
                .filter(part -> !part.isEmpty())
                .map(part -> "<div style=\"margin:12px 0\">" + part + "</div>\n")
                .collect(Collectors.joining(
                        "",
                        "<!DOCTYPE html>\n<html><body style=\"font-family:sans-serif;line-height:1.4\">\n",
                        "</body></html>\n"));
    }

    private static String withCode(String text) {
        return CODE.matcher(escape(text))
                .replaceAll(code -> Matcher.quoteReplacement(
                        code.group(1).length() > MAX_INLINE_CODE
                                ? "<pre style=\"" + CODE_STYLE + "8px\">" + code.group(1) + "</pre>"
                                : "<code style=\"" + CODE_STYLE + "2px\">" + code.group(1) + "</code>"
                                        + code.group(2)));
    }

    private static String link(String title, String url) {
        return url.isEmpty() ? "" : "<a href=\"" + Escaping.html(url) + "\">" + title + "</a>";
    }

    private static String labelled(String label, String text) {
        return text.isEmpty() ? "" : label + text;
    }

    private static String escape(String text) {
        return Escaping.html(PlainText.fit(text, MAX_PART)).replace("\n", "<br>\n");
    }
}
