package io.quorumwatch.notify.message;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.PlainText;
import io.quorumwatch.notify.ReceiverRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Posts Block Kit messages. Only the agent's own links and code spans are markup, so member text cannot mention users or add links. */
public final class SlackIntegration implements MessageIntegration {

    private static final int MAX_HEADER = 150;
    private static final int MAX_TEXT = 3000;

    /** Stays below Slack's recommended 4,000 characters even if every character is escaped. */
    private static final int MAX_PREVIEW = 500;

    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]+`");

    /** What Slack could turn into a style, a mention or a link outside a code span. */
    private static final Pattern MARKUP = Pattern.compile("[*~`@<]|://|\\b_|_\\b|:[a-z_]+:");

    /** Slack's error codes, such as {@code channel_is_archived}. */
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z]+(_[a-z]+)+");

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        MessageText text = MessageText.of(alert, occasion, context);
        Message message = text.message();
        List<Object> blocks = new ArrayList<>();
        blocks.add(Map.of("type", "header", "text", plain(text.headline(), MAX_HEADER)));
        addSection(blocks, "", message.factText());
        addSection(blocks, "Next: ", message.step());
        addSection(blocks, "", message.details());
        blocks.add(Map.of("type", "context", "elements", footer(text)));
        return PrivateJson.encode(Map.of(
                "text",
                escape(PlainText.fit(text.headline(), MAX_PREVIEW)),
                "mrkdwn",
                false,
                "unfurl_links",
                false,
                "unfurl_media",
                false,
                "blocks",
                blocks));
    }

    @Override
    public Scope scope(int status) {
        return Set.of(400, 403, 404, 410).contains(status) ? Scope.REJECTED : Scope.UNCERTAIN;
    }

    @Override
    public String explain(int status, String startOfBody) {
        return ERROR_CODE.matcher(startOfBody).matches()
                ? startOfBody
                : MessageIntegration.super.explain(status, startOfBody);
    }

    @Override
    public boolean explainsFromBody() {
        return true;
    }

    /** Slack rejects a message for reasons that a person must fix. */
    @Override
    public Duration rejectionDelay(int earlierRejections) {
        return Duration.ofMinutes(10);
    }

    private static List<Object> footer(MessageText text) {
        List<Object> elements = new ArrayList<>();
        addLink(elements, "Open incident", text.incidentUrl());
        addLink(elements, "Runbook", text.runbookUrl());
        elements.add(plain(text.footer(), MAX_TEXT));
        return elements;
    }

    private static void addSection(List<Object> blocks, String title, String text) {
        if (!text.isEmpty()) {
            blocks.add(Map.of("type", "section", "text", withCode(title + text)));
        }
    }

    /** Shows commands as code, unless the rest of the text would be formatted too. */
    private static Map<String, Object> withCode(String text) {
        String prose = CODE_SPAN.matcher(text).replaceAll(" ");
        String escaped = escape(text);
        boolean safe = !MARKUP.matcher(prose).find()
                && PlainText.fit(escaped, MAX_TEXT).equals(escaped);
        return safe && !prose.equals(text)
                ? Map.of("type", "mrkdwn", "verbatim", true, "text", escaped)
                : plain(text, MAX_TEXT);
    }

    private static void addLink(List<Object> elements, String title, String url) {
        if (!url.isEmpty()) {
            elements.add(Map.of("type", "mrkdwn", "verbatim", true, "text", "<" + escape(url) + "|" + title + ">"));
        }
    }

    private static Map<String, Object> plain(String text, int limit) {
        return Map.of("type", "plain_text", "emoji", false, "text", PlainText.fit(text, limit));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    @Override
    public ReceiverRole role() {
        return ReceiverRole.CHAT_OR_MAIL;
    }
}
