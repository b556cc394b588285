package io.quorumwatch.config;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AgentConfig.Webhook;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.config.template.BodyTemplate;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One notification receiver.
 *
 * @param url where to post; for Alertmanager, the base URL; for email, {@code smtp://HOST:PORT/RECIPIENT}
 * @param urlFile the file that the URL came from, which is read again for each delivery
 * @param access credentials, TLS, headers and proxy
 * @param secret a webhook's signing secret, PagerDuty's routing key or the SMTP password
 * @param minSeverity the lowest severity that it receives: info, warning, page or critical
 * @param match the alerts that it receives
 * @param allChanges whether a webhook gets every change of an incident at once, and not only news
 * @param absenceGrace how long a member may be absent from a serving cluster before that is news; zero for PagerDuty and plain webhooks
 * @param repeatEvery how often an open page is repeated; null for never
 * @param template the body of a webhook that people read
 * @param email present exactly for {@link Kind#EMAIL}
 * @hidden
 */
public record ReceiverConfig(
        Kind kind,
        String url,
        @Nullable Path urlFile,
        Access access,
        @Nullable Secret secret,
        String minSeverity,
        ReceiverMatch match,
        boolean allChanges,
        Duration absenceGrace,
        @Nullable Duration repeatEvery,
        @Nullable BodyTemplate template,
        @Nullable Email email) {

    /** The default on receivers that people read. It covers a restart or a reboot. */
    public static final Duration DEFAULT_ABSENCE_GRACE = Duration.ofMinutes(3);

    /** Creates a receiver with the default grace of its kind and no reminders. */
    public ReceiverConfig(
            Kind kind,
            String url,
            @Nullable Path urlFile,
            Access access,
            @Nullable Secret secret,
            String minSeverity,
            ReceiverMatch match,
            boolean allChanges) {
        this(
                kind,
                url,
                urlFile,
                access,
                secret,
                minSeverity,
                match,
                allChanges,
                kind == Kind.SLACK ? DEFAULT_ABSENCE_GRACE : Duration.ZERO,
                null,
                null,
                null);
    }

    /** Creates a receiver of all alerts. */
    public ReceiverConfig(
            Kind kind, String url, @Nullable Path urlFile, Access access, @Nullable Secret secret, String minSeverity) {
        this(kind, url, urlFile, access, secret, minSeverity, ReceiverMatch.ALL, false);
    }

    /** The protocol of a receiver. */
    public enum Kind {
        ALERTMANAGER,
        WEBHOOK,
        SLACK,
        PAGERDUTY,
        EMAIL;

        /** Returns the name used in output. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        String defaultSeverity() {
            return this == PAGERDUTY ? "page" : "info";
        }
    }

    /** How an SMTP connection is encrypted. STARTTLS never falls back to plain text. */
    public enum TlsMode {
        STARTTLS,
        IMPLICIT,
        NONE
    }

    /**
     * The mail settings for one recipient.
     *
     * @param hello the agent's name in {@code EHLO}
     * @param to all recipients of the same entry, for the header
     */
    public record Email(
            String host,
            int port,
            TlsMode tlsMode,
            @Nullable String username,
            String hello,
            String from,
            String recipient,
            List<String> to) {

        public Email {
            to = List.copyOf(to);
        }
    }

    /** Creates a receiver with default settings. */
    public static ReceiverConfig of(Kind kind, String url, @Nullable Secret secret) {
        return new ReceiverConfig(kind, url, null, Access.PLAIN, secret, kind.defaultSeverity());
    }

    /** Returns a copy with another grace and reminder interval. */
    public ReceiverConfig withTiming(Duration grace, @Nullable Duration repeat) {
        return new ReceiverConfig(
                kind, url, urlFile, access, secret, minSeverity, match, allChanges, grace, repeat, template, email);
    }

    ReceiverConfig withRouting(String severity, ReceiverMatch selected) {
        return new ReceiverConfig(
                kind,
                url,
                urlFile,
                access,
                secret,
                severity,
                selected,
                allChanges,
                absenceGrace,
                repeatEvery,
                template,
                email);
    }

    ReceiverConfig withTemplate(@Nullable BodyTemplate body) {
        return new ReceiverConfig(
                kind,
                url,
                urlFile,
                access,
                secret,
                minSeverity,
                match,
                allChanges,
                absenceGrace,
                repeatEvery,
                body,
                email);
    }

    ReceiverConfig withEmail(Email mail) {
        return new ReceiverConfig(
                kind,
                url,
                urlFile,
                access,
                secret,
                minSeverity,
                match,
                allChanges,
                absenceGrace,
                repeatEvery,
                template,
                mail);
    }

    /** Whether the content of a URL file is usable. */
    public static boolean isValidUrl(String text) {
        return HttpAddress.parseValid(text, "/") != null;
    }

    /** Returns the notification settings for these receivers. */
    public static NotifySettings settings(List<ReceiverConfig> receivers, @Nullable URI runbookUrl) {
        List<String> alertmanagers = receivers.stream()
                .filter(each -> each.kind == Kind.ALERTMANAGER)
                .map(ReceiverConfig::url)
                .toList();
        List<Webhook> webhooks = receivers.stream()
                .filter(each -> each.kind == Kind.WEBHOOK)
                .map(each -> new Webhook(each.url, SecretSetting.file(each.secret)))
                .toList();
        return new NotifySettings(alertmanagers, webhooks, receivers, runbookUrl, null, AlertLabels.NONE, Map.of());
    }

    static List<ReceiverConfig> listOf(List<String> alertmanagers, List<Webhook> webhooks) {
        return Stream.concat(
                        alertmanagers.stream().map(url -> of(Kind.ALERTMANAGER, url, null)),
                        webhooks.stream()
                                .map(hook -> of(
                                        Kind.WEBHOOK,
                                        hook.url(),
                                        hook.secretFile() == null ? null : new Secret.InFile(hook.secretFile()))))
                .toList();
    }

    /** Returns the kind, the redacted URL and what it matches. */
    @Override
    public String toString() {
        String target = email == null
                ? Urls.redact(url)
                : email.recipient() + " via " + new ListenAddress(email.host(), email.port());
        return kind.key() + " " + target + (template == null ? "" : " as " + template)
                + (match.equals(ReceiverMatch.ALL) ? "" : " (" + match + ")");
    }
}
