package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.template.BodyTemplate;
import io.quorumwatch.config.template.Preset;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.PlainText;
import io.quorumwatch.notify.ReceiverRole;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Posts a webhook's own body template, usually to a chat service. */
public class TemplateIntegration implements MessageIntegration {

    // In bytes. Together they stay within the 4,096 of a Telegram or ntfy message, and of a Discord embed.
    private static final int MAX_HEADLINE = 200;
    private static final int MAX_SUMMARY = 700;
    private static final int MAX_NEXT = 2800;
    private static final int MAX_DETAIL = 500;
    private static final int MAX_FOOTER = 200;

    /** Matches only from the start of a run of white space, or else a long run would take quadratic time. */
    private static final Pattern LINE_BREAK = Pattern.compile("(?<!\\s)\\s*\n\\s*");

    private final BodyTemplate template;
    private final ReceiverRole role;

    public TemplateIntegration(BodyTemplate template) {
        this.template = template;
        role = Preset.named(template.name()).filter(Preset::isChat).isPresent()
                ? ReceiverRole.CHAT_PRESET
                : ReceiverRole.TEMPLATE;
    }

    /** A preset also follows the rules of its service. */
    public static TemplateIntegration of(BodyTemplate template) {
        return Preset.named(template.name())
                .map(preset -> switch (preset) {
                    case DISCORD -> new DiscordIntegration(template);
                    case TEAMS -> new TeamsIntegration(template);
                    case TELEGRAM -> new TelegramIntegration(template);
                    default -> new TemplateIntegration(template);
                })
                .orElseGet(() -> new TemplateIntegration(template));
    }

    /** The bytes that links take from the message's limit. */
    int visibleLinkBytes(MessageText text) {
        return 0;
    }

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        return render(alert, MessageText.of(alert, occasion, context), AlertText.annotations(alert, context));
    }

    /** The annotations have the long texts, which only a user's own template shows. */
    public String render(Alert alert, MessageText text, Map<String, String> annotations) {
        UnaryOperator<String> unchanged = UnaryOperator.identity();
        Map<String, Object> message = new HashMap<>(texts(alert, text, annotations, Escaping::inert, unchanged));
        message.put("plain", texts(alert, text, annotations, unchanged, unchanged));
        message.put("html", texts(alert, text, annotations, unchanged, Escaping::html));
        message.put("code", texts(alert, text, annotations, unchanged, Escaping::code));
        message.put(
                "markdown", texts(alert, text, annotations, unchanged, each -> Escaping.withCodeSpans(each, "`", "`")));
        message.put(
                "chat_html",
                texts(alert, text, annotations, unchanged, each -> Escaping.withCodeSpans(each, "<code>", "</code>")));
        message.put("resolved", alert.resolved());
        message.put("page", !alert.resolved() && alert.severity().compareTo(Severity.PAGE) >= 0);
        return template.render(message);
    }

    @Override
    public Request request(String message, String secret) {
        return new WebhookIntegration().request(message, secret);
    }

    @Override
    public ReceiverRole role() {
        return role;
    }

    /** Two chats of one Telegram bot, or two ntfy topics, have the same URL. */
    @Override
    public String address() {
        return template.variables().isEmpty() ? "" : template.variables().toString();
    }

    /** {@code substitute} applies to the texts that can quote a member, before they are cut; {@code escape} to all, afterwards. */
    private Map<String, Object> texts(
            Alert alert,
            MessageText text,
            Map<String, String> annotations,
            UnaryOperator<String> substitute,
            UnaryOperator<String> escape) {
        Map<String, String> texts = new HashMap<>();
        Map<String, String> firing = alert.resolved() ? Map.of() : annotations;
        int maxStep = Math.max(MAX_DETAIL, MAX_NEXT - visibleLinkBytes(text));
        texts.put("headline", fit(text.headline(), substitute, MAX_HEADLINE));
        texts.put("facts", fit(text.message().factText(), substitute, MAX_SUMMARY));
        texts.put("step", fit(text.message().step(), substitute, maxStep));
        texts.put("details", text.message().details());
        texts.put("title", text.status() + ": " + alert.cluster());
        texts.put("cluster", alert.cluster());
        texts.put("severity", alert.severity().word());
        texts.put("incident", alert.content().id());
        texts.put("note", annotations.getOrDefault("status", ""));
        texts.put("incident_url", text.incidentUrl());
        texts.put("runbook_url", text.runbookUrl());
        texts.put("summary", fit(annotations.getOrDefault("summary", alert.cluster()), substitute, MAX_SUMMARY));
        texts.put("next", fit(firing.getOrDefault("next", ""), substitute, maxStep));
        texts.put("symptoms", fit(firing.getOrDefault("symptoms", ""), substitute, MAX_DETAIL));
        texts.put("evidence", fit(firing.getOrDefault("evidence", ""), substitute, MAX_DETAIL));
        texts.put("footer", fit(text.footer(), substitute, MAX_FOOTER));
        texts.replaceAll((name, value) -> escape.apply(value));
        Map<String, Object> all = new HashMap<>(texts);
        all.put(BodyTemplate.NEXT_LINES, lines(texts.getOrDefault("next", "")));
        all.put(BodyTemplate.STEP_LINES, lines(texts.getOrDefault("step", "")));
        return all;
    }

    /** A line costs about 100 bytes in a card, so the last one takes the rest. */
    private static List<String> lines(String text) {
        return text.isBlank() ? List.of() : List.of(LINE_BREAK.split(text.strip(), BodyTemplate.MAX_LINES));
    }

    /** Control characters become spaces first, because that changes what is markup. Lookalikes can be longer, so it cuts again. */
    private static String fit(String text, UnaryOperator<String> substitute, int maxBytes) {
        return PlainText.fit(substitute.apply(PlainText.fit(text, maxBytes)), maxBytes);
    }
}
