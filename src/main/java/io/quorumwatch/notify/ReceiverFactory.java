package io.quorumwatch.notify;

import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.notify.alertmanager.AlertmanagerIntegration;
import io.quorumwatch.notify.message.EmailIntegration;
import io.quorumwatch.notify.message.SlackIntegration;
import io.quorumwatch.notify.message.TemplateIntegration;
import io.quorumwatch.notify.message.WebhookIntegration;
import io.quorumwatch.notify.pagerduty.PagerDutyIntegration;
import java.util.Objects;

/** Builds receivers. It is the only class of this package that names a protocol. */
final class ReceiverFactory {

    private ReceiverFactory() {}

    static Receiver create(String key, ReceiverConfig config) {
        return create(key, key, config);
    }

    static Receiver create(String id, String key, ReceiverConfig config) {
        Integration integration = integration(config);
        String source = Signature.fingerprint(Objects.toString(config.urlFile(), config.url()) + " "
                + Receiver.secret(config) + integration.address());
        return new Receiver(id, key, config.kind().key() + ":" + source, config, integration);
    }

    static Receiver heartbeat(HeartbeatConfig config) {
        return create(
                Heartbeat.NAME,
                new ReceiverConfig(
                        ReceiverConfig.Kind.WEBHOOK, config.url(), config.urlFile(), config.access(), null, "info"));
    }

    static Integration integration(ReceiverConfig config) {
        return switch (config.kind()) {
            case ALERTMANAGER -> new AlertmanagerIntegration();
            case WEBHOOK ->
                config.template() == null ? new WebhookIntegration() : TemplateIntegration.of(config.template());
            case SLACK -> new SlackIntegration();
            case PAGERDUTY -> new PagerDutyIntegration();
            case EMAIL -> new EmailIntegration(Objects.requireNonNull(config.email()));
        };
    }
}
