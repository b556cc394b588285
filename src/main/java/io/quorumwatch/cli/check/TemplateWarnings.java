package io.quorumwatch.cli.check;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.template.BodyTemplate;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Finds the usual mistakes in the settings of a chat. URLs and the values of variables may be secret, so neither is quoted. */
final class TemplateWarnings {

    private static final String SUBJECT = "notify.webhooks";

    private TemplateWarnings() {}

    static List<ConfigWarning> of(AgentConfig config) {
        List<ConfigWarning> warnings = new ArrayList<>();
        for (ReceiverConfig receiver : config.notification().receivers()) {
            BodyTemplate template = receiver.template();
            if (template == null) {
                continue;
            }
            for (String variable : template.unusedVariables()) {
                warnings.add(new ConfigWarning(
                        SUBJECT,
                        "unused_variable",
                        "the template " + template.name() + " does not use the variable " + variable));
            }
            String path = URI.create(receiver.url()).getPath();
            if (template.name().equals("ntfy") && path.length() > 1) {
                warnings.add(new ConfigWarning(
                        SUBJECT,
                        "topic_in_url",
                        "the URL for ntfy has a path; if that is the topic, remove it, or ntfy shows raw JSON"));
            }
            if (template.name().equals("telegram") && !path.matches("(?i).*/bot[^/]+/sendMessage")) {
                warnings.add(new ConfigWarning(
                        SUBJECT, "unexpected_url", "the URL for Telegram should end in /botTOKEN/sendMessage"));
            }
        }
        return warnings;
    }
}
