package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.Secret;
import io.quorumwatch.config.template.BodyTemplate;
import io.quorumwatch.notify.alertmanager.AlertmanagerIntegration;
import io.quorumwatch.notify.message.EmailIntegration;
import io.quorumwatch.notify.message.SlackIntegration;
import io.quorumwatch.notify.message.TemplateIntegration;
import io.quorumwatch.notify.message.WebhookIntegration;
import io.quorumwatch.notify.pagerduty.PagerDutyIntegration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configured receiver.
 *
 * @param id identifies it across a fleet and across reloads, whatever its position; contains no secret
 * @param key its name in the receipts and journals of earlier releases
 * @param sharesUrl whether another receiver has the same URL, in which case the key depends on their order
 * @param source a fingerprint of its URL and secret settings, which identifies it when its routing changes
 */
public record Receiver(String id, String key, boolean sharesUrl, String source, ReceiverConfig config) {

    /** The preset of ntfy is not among them, because its priority can wake people. */
    private static final Set<String> CHAT_PRESETS = Set.of("discord", "google-chat", "mattermost", "teams", "telegram");

    static Receiver of(String key, ReceiverConfig config) {
        return of(key, key, false, config);
    }

    static Receiver of(String id, String key, boolean sharesUrl, ReceiverConfig config) {
        String source = Signature.fingerprint(Objects.toString(config.urlFile(), config.url()) + " " + secret(config)
                + integration(config).address());
        return new Receiver(id, key, sharesUrl, config.kind().key() + ":" + source, config);
    }

    /** Returns the secret itself or the name of its file, for fingerprints only. */
    static String secret(ReceiverConfig config) {
        return config.secret() instanceof Secret.Inline inline ? inline.value() : String.valueOf(config.secret());
    }

    Kind kind() {
        return config.kind();
    }

    public String server() {
        return ReceiverNames.server(config.url());
    }

    Severity minSeverity() {
        return Severity.valueOf(config.minSeverity().toUpperCase(Locale.ROOT));
    }

    /** The agent's own alerts concern every cluster, so {@code match} does not apply to them. */
    boolean routes(String cluster, Map<String, String> labels, Audience audience) {
        return cluster.equals(ClusterConfig.AGENT) || config.match().matches(cluster, labels, audience.word());
    }

    /** Whether its settings select an alert that was opened for other settings. */
    boolean selects(Alert alert) {
        return alert.severity().compareTo(minSeverity()) >= 0
                && (alert.audience() == null ? Stream.of(Audience.values()) : Stream.of(alert.audience()))
                        .anyMatch(each -> routes(alert.cluster(), alert.allLabels(), each));
    }

    /** Whether both are recipients in one list, and so get the same mails. */
    boolean sharesMailsWith(Receiver other) {
        Email own = config.email();
        Email theirs = other.config.email();
        return own != null
                && theirs != null
                && !own.recipient().equals(theirs.recipient())
                && own.to().equals(theirs.to())
                && config.match().equals(other.config.match())
                && minSeverity() == other.minSeverity();
    }

    /** Whether both are Alertmanagers, and the other gets the same pages. */
    boolean isReplicatedBy(Receiver other) {
        return kind() == Kind.ALERTMANAGER
                && other.kind() == Kind.ALERTMANAGER
                && config.match().equals(other.config.match())
                && other.getsPageSeveritiesOf(this);
    }

    /** Whether its {@code min-severity} admits every page that the other's does. */
    boolean getsPageSeveritiesOf(Receiver other) {
        return minSeverity().compareTo(Severity.PAGE) <= 0 || minSeverity() == other.minSeverity();
    }

    boolean takesWarnings() {
        return !minSeverity().pages();
    }

    boolean isPager() {
        return kind() == Kind.PAGERDUTY || kind() == Kind.ALERTMANAGER;
    }

    boolean isChatOrMail() {
        BodyTemplate template = config.template();
        return kind() == Kind.SLACK
                || kind() == Kind.EMAIL
                || (template != null && CHAT_PRESETS.contains(template.name()));
    }

    public Integration integration() {
        return integration(config);
    }

    /** The only place that knows the kinds of receiver. */
    public static Integration integration(ReceiverConfig config) {
        return switch (config.kind()) {
            case ALERTMANAGER -> new AlertmanagerIntegration();
            case WEBHOOK ->
                config.template() == null ? new WebhookIntegration() : TemplateIntegration.of(config.template());
            case SLACK -> new SlackIntegration();
            case PAGERDUTY -> new PagerDutyIntegration();
            case EMAIL -> new EmailIntegration(Objects.requireNonNull(config.email()));
        };
    }

    /** People read what Alertmanager passes on, so it has their rule. {@code AlertNews} sends it the other changes too. */
    NewsRule newsRule() {
        return new NewsRule(
                config.allChanges(),
                integration().isReadByPeople() || kind() == Kind.ALERTMANAGER,
                config.absenceGrace(),
                quietUpTo());
    }

    /** A template can give every message of a page the priority that wakes people, as that of ntfy does. */
    private @Nullable Severity quietUpTo() {
        return switch (config.kind()) {
            case SLACK, EMAIL -> Severity.CRITICAL;
            case WEBHOOK -> Severity.WARNING;
            case ALERTMANAGER, PAGERDUTY -> null;
        };
    }
}
