package io.quorumwatch.notify;

import io.quorumwatch.client.Failure;
import io.quorumwatch.internal.BoundedMailClient.Stage;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.vertx.ext.mail.SMTPException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains why a mail was not sent. A server may echo credentials, so only the codes of its reply are quoted. */
final class SmtpFailures {

    /** Providers lock an account after repeated failed logins. */
    private static final Duration LOGIN_RETRY = Duration.ofMinutes(2);

    private static final Pattern ENHANCED_CODE = Pattern.compile("\\d{3}[ -]([45]\\.\\d{1,3}\\.\\d{1,3})\\b");

    private static final Pattern ABOUT_HELLO = Pattern.compile("(?i)\\b(helo|ehlo)\\b(?![@=])");
    private static final String SET_HELLO = "set hello to a fully qualified name that the server accepts";

    private SmtpFailures() {}

    /** The {@code timeout} is the one that applied at that stage. */
    static DeliveryFailure classify(Throwable failure, Stage stage, Duration timeout) {
        if (failure instanceof SMTPException reply) {
            return rejection(reply);
        }
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof SSLException || failure.getCause() instanceof SSLException) {
            return new DeliveryFailure("TLS: " + Failure.classify(failure).message(), Scope.RECEIVER, Duration.ZERO);
        }
        if (message.startsWith("STARTTLS required")) {
            return new DeliveryFailure(
                    "the server does not offer STARTTLS; check tls-mode", Scope.RECEIVER, Duration.ZERO);
        }
        if (message.startsWith("login is required")) {
            return new DeliveryFailure(
                    "the server offers no PLAIN, LOGIN or CRAM-MD5 login", Scope.RECEIVER, Duration.ZERO);
        }
        Scope scope = stage.compareTo(Stage.SENDING) >= 0 ? Scope.UNCERTAIN : Scope.RECEIVER;
        if (failure instanceof TimeoutException) {
            String within = " within " + timeout.toSeconds() + " s";
            return stage == Stage.SENT
                    ? DeliveryFailure.conclusive("the server did not confirm the mail" + within, scope, Duration.ZERO)
                    : new DeliveryFailure(
                            "no response" + within + (stage == Stage.CONNECTED ? "; check the port and tls-mode" : ""),
                            scope,
                            Duration.ZERO);
        }
        return new DeliveryFailure(
                stage == Stage.HELLO ? message + " (after EHLO; if this persists, " + SET_HELLO + ")" : message,
                scope,
                Duration.ZERO);
    }

    /** Only the reply to the content can be about this one message. Any earlier one would be the same for all. */
    private static DeliveryFailure rejection(SMTPException reply) {
        String stage = String.valueOf(reply.getMessage());
        Matcher enhanced = ENHANCED_CODE.matcher(reply.getReplyMessage());
        String code = "SMTP " + reply.getReplyCode() + (enhanced.lookingAt() ? " " + enhanced.group(1) : "");
        // Postfix objects to the name only when it gets the recipient.
        if (stage.startsWith("HELO")
                || ABOUT_HELLO.matcher(reply.getReplyMessage()).find()) {
            return new DeliveryFailure(code + " (" + SET_HELLO + ")", Scope.RECEIVER, Duration.ZERO);
        }
        if (reply.isTransient()) {
            Scope scope = stage.startsWith("sending data") ? Scope.UNCERTAIN : Scope.RECEIVER;
            return new DeliveryFailure(code + " (temporary rejection)", scope, Duration.ZERO);
        }
        if (stage.startsWith("AUTH")) {
            return DeliveryFailure.conclusive(code + " (" + loginHint(code) + ")", Scope.RECEIVER, LOGIN_RETRY);
        }
        if (stage.startsWith("got error response")) {
            return new DeliveryFailure(code + " (the server refuses the connection)", Scope.RECEIVER, Duration.ZERO);
        }
        String refused =
                stage.startsWith("sender") ? "sender" : stage.startsWith("recipient") ? "recipient" : "message";
        String hint = reply.getReplyCode() == 530
                ? "the server requires TLS or a login"
                : "the server refuses the " + refused;
        return new DeliveryFailure(code + " (" + hint + ")", Scope.REJECTED, Duration.ZERO);
    }

    private static String loginHint(String code) {
        return switch (code) {
            case "SMTP 535 5.7.139", "SMTP 550 5.7.30" ->
                "check the password, and that the Microsoft 365 tenant allows password logins for SMTP; otherwise use a relay";
            case "SMTP 534 5.7.9" -> "the server wants a stronger login, such as an app password";
            default -> "check username and password";
        };
    }
}
