package io.quorumwatch.notify.message;

import io.quorumwatch.config.template.BodyTemplate;
import java.util.List;
import java.util.Locale;

/** The {@code telegram} preset. */
final class TelegramIntegration extends TemplateIntegration {

    /** Our own advice for a phrase of Telegram's, because a response is never quoted. */
    private record Hint(String phrase, String advice) {}

    private static final List<Hint> HINTS = List.of(
            new Hint("chat not found", "chat not found; check chat_id, and add the bot to the chat"),
            new Hint("thread not found", "topic not found; check message_thread_id, and omit it for General"),
            new Hint("topic_closed", "the topic is closed; reopen it"),
            new Hint("upgraded to a supergroup", "the group has become a supergroup; set its new chat_id"),
            new Hint("bot was blocked", "the user has blocked the bot"),
            new Hint("initiate conversation", "the user must first send /start to the bot"),
            new Hint("bot was kicked", "add the bot to the chat again"),
            new Hint("not a member", "add the bot to the chat"),
            new Hint("rights", "allow the bot to post in the chat"));

    TelegramIntegration(BodyTemplate template) {
        super(template);
    }

    @Override
    int visibleLinkBytes(MessageText text) {
        return text.incidentUrl().length() + text.runbookUrl().length();
    }

    @Override
    public String explain(int status, String startOfBody) {
        String body = startOfBody.toLowerCase(Locale.ROOT);
        return HINTS.stream()
                .filter(hint -> body.startsWith("{") && body.contains(hint.phrase()))
                .map(Hint::advice)
                .findFirst()
                .orElseGet(() -> super.explain(status, startOfBody));
    }

    @Override
    public boolean explainsFromBody() {
        return true;
    }
}
