package io.quorumwatch.notify;

import io.quorumwatch.config.ReceiverConfig.Email;
import io.vertx.ext.mail.MailMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Renders mails with a text and an HTML part. No header contains text from a member. */
record EmailIntegration(Email email) implements Integration {

    private static final int MAX_PART = 16 * 1024;

    /** A line has at most 998 characters, and the client does not allow folding. */
    private static final int MAX_HEADER = 990;

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        MessageText text = MessageText.of(alert, occasion, context);
        Body body = new Body();
        body.add("", text.summary());
        body.add("", text.note());
        body.add("Next step", text.next());
        body.add("Symptoms", text.symptoms());
        body.add("Evidence", text.evidence());
        body.link("Open incident", text.incidentUrl());
        body.link("Runbook", text.runbookUrl());
        body.add("", text.footer());

        // Every mail replies to one that is never sent, so that no agent has to know which was the first.
        String thread = id(AlertText.installation(alert) + " " + alert.content().id());
        // Mailboxes drop a repeated id. That suits a retry or a second agent, but each reminder needs its own.
        Instant changed = occasion == Occasion.REMINDER && !alert.resolved() ? now : alert.firedAt();
        String to = String.join(", ", email.to());
        return new MailMessage()
                .setFrom(email.from())
                .setTo(email.recipient())
                // Some programs also group by the subject after its tag, so that part stays the same.
                .setSubject("[" + text.status() + "] Quorumwatch incident "
                        + alert.content().id())
                .setText(body.text.toString())
                .setHtml("<!DOCTYPE html>\n<html><body>\n" + body.html + "</body></html>\n")
                .addHeader("From", MailHeaders.address(email.from()))
                .addHeader("To", to.length() > MAX_HEADER ? email.recipient() : to)
                .addHeader(
                        "Message-ID",
                        id(thread + text.status() + changed + alert.content().at() + body.text))
                .addHeader("In-Reply-To", thread)
                .addHeader("References", thread)
                .addHeader("Auto-Submitted", "auto-generated")
                .toJson()
                .encode();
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

    /** Both parts of a mail. */
    private static final class Body {

        private final StringBuilder text = new StringBuilder();
        private final StringBuilder html = new StringBuilder();

        void add(String heading, String content) {
            if (content.isEmpty()) {
                return;
            }
            String visible = PlainText.fit(content, MAX_PART);
            text.append(heading.isEmpty() ? "" : heading + ":\n")
                    .append(visible)
                    .append("\n\n");
            html.append("<p>")
                    .append(heading.isEmpty() ? "" : "<b>" + heading + "</b><br>\n")
                    .append(Escaping.html(visible).replace("\n", "<br>\n"))
                    .append("</p>\n");
        }

        void link(String title, String url) {
            if (!url.isEmpty()) {
                text.append(title).append(": ").append(url).append("\n\n");
                html.append("<p><a href=\"" + Escaping.html(url) + "\">" + title + "</a></p>\n");
            }
        }
    }
}
