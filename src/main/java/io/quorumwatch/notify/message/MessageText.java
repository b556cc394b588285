package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.Integration.Occasion;
import java.util.Map;
import java.util.StringJoiner;

/**
 * A message with its status and links, before escaping. A part that does not apply is empty.
 *
 * @param status such as "Firing (page)"
 * @param footer the incident's id, audience, cause and labels
 */
public record MessageText(String status, Message message, String footer, String incidentUrl, String runbookUrl) {

    static MessageText of(Alert alert, Occasion occasion, ClusterContext context) {
        Map<String, String> links = context.links(alert.content(), AlertText.first(alert));
        return new MessageText(
                occasion.title(alert),
                AlertText.message(alert, context),
                footer(alert),
                links.getOrDefault(ClusterContext.INCIDENT_URL, ""),
                links.getOrDefault(ClusterContext.RUNBOOK_URL, ""));
    }

    /** The status and the title. */
    String headline() {
        return status + ": " + message.title();
    }

    private static String footer(Alert alert) {
        Incident incident = alert.content();
        StringJoiner footer = new StringJoiner(", ").add(incident.id());
        if (alert.audience() != null && alert.audience() != Audience.ON_CALL) {
            footer.add("audience=" + alert.audience().word());
        }
        RankedCause cause = incident.firstCause();
        footer.add("cause=" + (cause.guessed() ? RankedCause.UNKNOWN : cause.cause()));
        alert.allLabels().forEach((name, value) -> footer.add(name + "=" + value));
        return footer.toString();
    }
}
