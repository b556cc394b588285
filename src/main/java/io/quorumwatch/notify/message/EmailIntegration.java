package io.quorumwatch.notify.message;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.PlainText;
import io.quorumwatch.notify.ReceiverRole;
import io.vertx.ext.mail.MailMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Renders mails with a text and an HTML part. No header quotes a member's response. */
public record EmailIntegration(Email email) implements MessageIntegration {

    private static final int MAX_SUBJECT = 200;

    /** A line has at most 998 characters, and the client does not allow folding. */
    private static final int MAX_HEADER = 990;

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        MessageText text = MessageText.of(alert, occasion, context);
        MailBody body = new MailBody(text);

        // Every mail replies to one that is never sent, so that no agent has to know which was the first.
        String thread = id(AlertText.installation(alert) + " " + AlertText.thread(alert.content()));
        // Mailboxes drop a repeated id. That suits a retry or a second agent, but each reminder needs its own.
        Instant changed = occasion == Occasion.REMINDER && !alert.resolved() ? now : alert.firedAt();
        String to = String.join(", ", email.to());
        String subject = "[" + text.status() + "] "
                + PlainText.fit(text.message().title(), MAX_SUBJECT).replace('\n', ' ');
        MailMessage mail = new MailMessage()
                .setFrom(email.from())
                .setTo(email.recipient())
                .setSubject(subject)
                .setText(body.text())
                .setHtml(body.html())
                .addHeader("From", MailHeaders.address(email.from()))
                .addHeader("To", to.length() > MAX_HEADER ? email.recipient() : to)
                .addHeader(
                        "Message-ID",
                        id(thread + text.status() + changed + alert.content().at() + body.text()))
                .addHeader("In-Reply-To", thread)
                .addHeader("References", thread)
                .addHeader("Auto-Submitted", "auto-generated");
        if (!MailHeaders.isAscii(subject)) {
            // The client's own encoding turns each character outside the basic plane into "??".
            mail.addHeader("Subject", MailHeaders.encode(subject));
        }
        return PrivateJson.encode(mail.toJson());
    }

    @Override
    public Protocol protocol() {
        return Protocol.SMTP;
    }

    @Override
    public String displayName() {
        return email.recipient();
    }

    /** A server rejects a mail permanently for reasons that a person must fix. */
    @Override
    public Duration rejectionDelay(int earlierRejections) {
        return Duration.ofMinutes(10);
    }

    private static String id(String identity) {
        return "<" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + "@quorumwatch.invalid>";
    }

    @Override
    public ReceiverRole role() {
        return ReceiverRole.CHAT_OR_MAIL;
    }
}
