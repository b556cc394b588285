package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.Statement;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides when an alert's news gets a trigger. A person may resolve a page once its fault is repaired, and any trigger would then wake them.
 * So a page that is recovering gets one only for a further fault, or for the withdrawal of a destructive step.
 */
final class Updates {

    private static final Set<Statement> OF_FURTHER_FAULTS =
            EnumSet.of(Statement.SEVERITY, Statement.PAGE, Statement.MEMBER, Statement.DATA);

    private final AlertTable table;

    /** The pages whose recovery was not sent. Their relapse states what the latest trigger did, so it would be no news. */
    private final Set<Delivery> withheld = new HashSet<>();

    Updates(AlertTable table) {
        this.table = table;
    }

    void reviseAll() {
        withheld.removeIf(each -> !table.contains(each));
        table.all().forEach(this::reviseIfDue);
    }

    void reviseIfDue(Delivery delivery) {
        Alert alert = delivery.alert();
        if (isRecoveringPage(alert) && delivery.isOpened() && !delivery.isPending()) {
            List<String> due = table.dueNews(delivery);
            if (!due.isEmpty() && due.stream().noneMatch(key -> needsAction(key, alert))) {
                withheld.add(delivery);
                delivery.holds.news.set(DeliveryReason.RECOVERING);
                return;
            }
        }
        delivery.holds.news.set(null);
        table.reviseIfDue(delivery);
        if (!isRecoveringPage(alert) && withheld.remove(delivery) && !delivery.isPending() && !alert.resolved()) {
            table.replace(delivery, alert.revised(alert.content().at()));
            delivery.sendFor(DeliveryReason.RELAPSE);
        }
    }

    private static boolean isRecoveringPage(Alert alert) {
        return !alert.resolved()
                && alert.severity().pages()
                && alert.content().conditions().stream()
                        .filter(each -> each.firing() && each.severity().pages())
                        .allMatch(IncidentCondition::recovering);
    }

    private static boolean needsAction(String key, Alert alert) {
        Statement kind = Statement.kindOf(key);
        return alert.news().current().contains(key)
                ? OF_FURTHER_FAULTS.contains(kind)
                : kind == Statement.DISRUPTIVE_STEP;
    }
}
