package io.quorumwatch.config;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.config.template.BodyTemplate;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the {@code notify} section. */
final class NotifyReader {

    private static final String ALERTS_PATH = "/api/v2/alerts";
    private static final URI PAGERDUTY_URL = URI.create("https://events.pagerduty.com/v2/enqueue");
    static final List<String> SEVERITIES = List.of("info", "warning", "page", "critical");

    private final FilePaths files;
    private final List<ReceiverConfig> receivers = new ArrayList<>();

    private NotifyReader(FilePaths files) {
        this.files = files;
    }

    static NotifySettings read(Section section, FilePaths files) {
        NotifyReader reader = new NotifyReader(files);
        reader.addAll(Kind.ALERTMANAGER, section.find("alertmanagers"));
        reader.addAll(Kind.WEBHOOK, section.find("webhooks"));
        reader.addAll(Kind.SLACK, section.find("slack"));
        reader.addAll(Kind.PAGERDUTY, section.find("pagerduty"));
        reader.addEmail(section.find("email"));
        Setting runbook = section.find("runbook-url");
        HeartbeatConfig heartbeat = reader.heartbeat(section.find("heartbeat"));
        NotifySettings settings = LabelsReader.readShared(
                section,
                ReceiverConfig.settings(reader.receivers, runbook == null ? null : HttpAddress.read(runbook, "/")));
        section.close();
        return settings.withHeartbeat(heartbeat);
    }

    private @Nullable HeartbeatConfig heartbeat(@Nullable Setting setting) {
        if (setting == null) {
            return null;
        }
        if (setting.isNothing()) {
            setting.warn("empty value, so no heartbeat is sent", "a URL, or settings indented below the key");
            return null;
        }
        EndpointSetting endpoint;
        Duration interval = null;
        String method = null;
        if (setting.isMapping()) {
            Section keys = setting.section();
            endpoint = EndpointSetting.require(keys, files, "/", "the URL of a dead man's switch");
            interval = keys.duration("interval", Duration.ofSeconds(1));
            method = method(keys.find("method"));
            keys.close();
        } else {
            endpoint = EndpointSetting.ofUrl(setting, "/");
        }
        return endpoint == null
                ? null
                : new HeartbeatConfig(
                        endpoint.url().toString(),
                        endpoint.urlFile(),
                        endpoint.access(),
                        Objects.requireNonNullElse(interval, HeartbeatConfig.DEFAULT_INTERVAL),
                        Objects.requireNonNullElse(method, "POST"));
    }

    private static @Nullable String method(@Nullable Setting setting) {
        if (setting == null) {
            return null;
        }
        List<String> methods = List.of("GET", "POST");
        String method = setting.characters().toUpperCase(Locale.ROOT);
        return methods.contains(method) ? method : setting.oneOf(methods);
    }

    /** A single receiver needs no list. */
    private static List<Setting> entries(@Nullable Setting setting) {
        if (setting == null) {
            return List.of();
        }
        if (setting.isNothing()) {
            setting.warn(
                    "empty value, so this receiver gets nothing",
                    "its settings indented below the key, or [] for none");
            return List.of();
        }
        return setting.isList() ? setting.items() : List.of(setting);
    }

    private void addEmail(@Nullable Setting setting) {
        for (Setting item : entries(setting)) {
            Section keys = SecretSetting.mapping(item, "{smtp: HOST:PORT, from: ADDRESS, to: [ADDRESS]}");
            if (keys == null) {
                continue;
            }
            List<ReceiverConfig> recipients = EmailReader.read(keys, files);
            String severity = minSeverity(Kind.EMAIL, keys);
            ReceiverMatch match = MatchReader.read(keys.find("match"));
            UnaryOperator<ReceiverConfig> timing = timing(keys);
            keys.close();
            recipients.forEach(each -> receivers.add(timing.apply(each.withRouting(severity, match))));
        }
    }

    private void addAll(Kind kind, @Nullable Setting setting) {
        for (Setting item : entries(setting)) {
            ReceiverConfig receiver = item.isMapping() ? fromMapping(kind, item.section()) : fromString(kind, item);
            if (receiver == null) {
                continue;
            }
            if (kind == Kind.ALERTMANAGER
                    && URI.create(receiver.url()).getPath().endsWith(ALERTS_PATH)) {
                String url = Urls.redact(receiver.url());
                item.refuse(
                        OneLine.quoted(url),
                        "the base URL of Alertmanager (" + ALERTS_PATH + " is appended automatically)",
                        url.replace(ALERTS_PATH, ""));
            }
            receivers.add(receiver);
        }
    }

    private static @Nullable ReceiverConfig fromString(Kind kind, Setting item) {
        if (kind != Kind.PAGERDUTY) {
            ReceiverConfig receiver = receiver(
                    kind, EndpointSetting.ofUrl(item, defaultPath(kind)), null, null, ReceiverMatch.ALL, false);
            return receiver != null && kind == Kind.ALERTMANAGER
                    ? receiver.withTiming(ReceiverConfig.DEFAULT_ABSENCE_GRACE, null)
                    : receiver;
        }
        String key = SecretSetting.text(item);
        if (key != null && !RoutingKey.isIntegrationKey(key)) {
            SecretSetting.refuse(item, "an integration key of 32 characters, or {routing-key-file: FILE}");
        }
        return key == null ? null : ReceiverConfig.of(kind, PAGERDUTY_URL.toString(), new Secret.Inline(key));
    }

    private @Nullable ReceiverConfig fromMapping(Kind kind, Section keys) {
        String path = defaultPath(kind);
        EndpointSetting endpoint = switch (kind) {
            case ALERTMANAGER -> EndpointSetting.require(keys, files, path, "the base URL of an Alertmanager");
            case WEBHOOK -> EndpointSetting.require(keys, files, path, "the URL of the receiver");
            case SLACK -> EndpointSetting.require(keys, files, path, "the URL of a Slack incoming webhook");
            case PAGERDUTY -> EndpointSetting.withDefault(keys, files, PAGERDUTY_URL);
            case EMAIL -> throw new IllegalArgumentException("email has no URL");
        };
        Secret secret = switch (kind) {
            case WEBHOOK -> SecretSetting.inFile(keys.find("secret-file"), files);
            case PAGERDUTY -> RoutingKey.require(keys, files);
            case ALERTMANAGER, SLACK, EMAIL -> null;
        };
        String severity = minSeverity(kind, keys);
        ReceiverMatch match = MatchReader.read(kind == Kind.ALERTMANAGER ? null : keys.find("match"));
        boolean allChanges = kind == Kind.WEBHOOK && keys.flag("all-changes", false);
        UnaryOperator<ReceiverConfig> options = switch (kind) {
            case WEBHOOK -> template(keys, allChanges);
            case SLACK -> timing(keys);
            case ALERTMANAGER -> absenceGrace(keys);
            case PAGERDUTY, EMAIL -> UnaryOperator.identity();
        };
        keys.close();
        ReceiverConfig receiver = receiver(kind, endpoint, secret, severity, match, allChanges);
        return receiver == null ? null : options.apply(receiver);
    }

    private static String minSeverity(Kind kind, Section keys) {
        Setting setting = kind == Kind.ALERTMANAGER ? null : keys.find("min-severity");
        return Objects.requireNonNullElse(setting == null ? null : setting.oneOf(SEVERITIES), kind.defaultSeverity());
    }

    /** A template makes a webhook a receiver that people read. */
    private UnaryOperator<ReceiverConfig> template(Section keys, boolean allChanges) {
        if (!TemplateReader.isPresent(keys)) {
            for (String key : List.of("variables", "absence-grace", "repeat-every")) {
                Setting setting = keys.find(key);
                if (setting != null) {
                    setting.refuseKey(
                            "applies only to a webhook with a template", "template or template-file beside it", null);
                }
            }
            return UnaryOperator.identity();
        }
        if (allChanges) {
            Objects.requireNonNull(keys.find("all-changes"))
                    .refuseKey("both all-changes and a template are set", "only one of them", null);
        }
        BodyTemplate template = TemplateReader.read(keys, files);
        UnaryOperator<ReceiverConfig> timing = timing(keys);
        return receiver -> timing.apply(receiver.withTemplate(template));
    }

    /** Alertmanager repeats its pages by itself. */
    private static UnaryOperator<ReceiverConfig> absenceGrace(Section keys) {
        Duration grace = keys.duration("absence-grace", Duration.ZERO);
        return receiver ->
                receiver.withTiming(Objects.requireNonNullElse(grace, ReceiverConfig.DEFAULT_ABSENCE_GRACE), null);
    }

    /** Reads the settings of a receiver that people read. */
    private static UnaryOperator<ReceiverConfig> timing(Section keys) {
        Duration grace = keys.duration("absence-grace", Duration.ZERO);
        Duration repeat = keys.duration("repeat-every", Duration.ofMinutes(1));
        return receiver ->
                receiver.withTiming(Objects.requireNonNullElse(grace, ReceiverConfig.DEFAULT_ABSENCE_GRACE), repeat);
    }

    private static @Nullable ReceiverConfig receiver(
            Kind kind,
            @Nullable EndpointSetting endpoint,
            @Nullable Secret secret,
            @Nullable String minSeverity,
            ReceiverMatch match,
            boolean allChanges) {
        return endpoint == null
                ? null
                : new ReceiverConfig(
                        kind,
                        endpoint.url().toString(),
                        endpoint.urlFile(),
                        endpoint.access(),
                        secret,
                        Objects.requireNonNullElse(minSeverity, kind.defaultSeverity()),
                        match,
                        allChanges);
    }

    private static String defaultPath(Kind kind) {
        return kind == Kind.ALERTMANAGER ? "" : "/";
    }
}
