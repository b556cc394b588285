package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.ConditionLookup;
import io.quorumwatch.notify.DataRisks;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.News;
import io.quorumwatch.notify.PageReasons;
import io.quorumwatch.notify.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies a person's news to an Alertmanager alert. Alertmanager gets every change of the text, but notifies only when the labels change. So
 * an alert's {@link News} follows what people have read, and a further failed member or a risk to data gives it a new label. Pure.
 */
final class AlertNews {

    private AlertNews() {}

    /**
     * Returns the next state of a firing alert, with a new revision if Alertmanager should get it now.
     *
     * @param delivery null if the alert is new
     */
    static Alert refreshed(@Nullable Delivery delivery, Alert next, Duration absenceGrace) {
        Incident content = next.content();
        if (delivery == null || delivery.isUnannounced()) {
            // A member that is still absent after an outage is no routine work.
            return absenceGrace.isZero() || content.outage() != null ? next.revised(content.at()) : next;
        }
        Alert before = delivery.alert();
        if (!next.news().hasStatements() || !AlertText.labels(before).equals(AlertText.labels(next))) {
            return next.revised(content.at());
        }
        return before.content().in(content.state()).equals(content)
                ? next
                : next.revised(content.at()).withNews(next.news());
    }

    /** A page keeps each risk to data in its labels until it ends, because the end of one would otherwise notify like a new page. */
    static Alert withRisks(Alert alert, ConditionLookup lookup) {
        if (alert.outage()) {
            return alert;
        }
        return alert.withReasons(
                alert.pages()
                        ? alert.reasons().addingRisks(DataRisks.paging(alert.content(), lookup))
                        : PageReasons.NONE);
    }

    /**
     * For an alert whose news is due: returns it with the start of the faults that people have not read of, if there are any. That time comes
     * from the incident, so that the agents of a fleet agree on the label.
     */
    static Alert withFurtherFaults(Alert alert) {
        News news = alert.news();
        // During an outage, its own alert names the failed members. Another one would wake the person twice.
        Outage outage = alert.content().outage();
        boolean namesMembers = alert.channel().outage() || outage == null || !outage.open();
        List<String> further = news.differences().stream()
                .filter(news.current()::contains)
                .filter(key -> (namesMembers && Statement.kindOf(key) == Statement.MEMBER)
                        || Statement.kindOf(key) == Statement.DATA)
                .toList();
        if (further.isEmpty() || !news.hasStatements()) {
            return alert;
        }
        Instant earliest = Objects.requireNonNullElse(
                        alert.faultStart(), alert.content().openedAt())
                .plusSeconds(1);
        Instant start = alert.content().conditions().stream()
                .filter(each -> further.contains(Statement.DATA.key(each.condition()))
                        || (each.subject() != null && further.contains(Statement.MEMBER.key(each.subject()))))
                .map(IncidentCondition::since)
                .filter(earliest::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(earliest);
        return alert.withFaultStart(start.truncatedTo(ChronoUnit.SECONDS));
    }
}
