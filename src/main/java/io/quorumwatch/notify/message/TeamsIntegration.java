package io.quorumwatch.notify.message;

import io.quorumwatch.config.template.BodyTemplate;

/** The {@code teams} preset. */
final class TeamsIntegration extends TemplateIntegration {

    TeamsIntegration(BodyTemplate template) {
        super(template);
    }

    /** A workflow responds before it runs, and can fail afterwards. */
    @Override
    public boolean confirmsDelivery() {
        return false;
    }
}
