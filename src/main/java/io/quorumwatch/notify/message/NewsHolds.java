package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.News;
import io.quorumwatch.notify.Reason;
import io.quorumwatch.notify.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps news from chat and mail while its message would say something that often changes back within seconds. The news stays due, so it is
 * sent as soon as the hold ends, if it still applies.
 *
 * <ul>
 *   <li>A first warning waits for as long as the cluster shows no fault.
 *   <li>During an open page, that a member has stopped and a change from "down" to "may not be serving" must last {@link #SETTLING}. The
 *       first is what a restart looks like, and the second what a failover does.
 * </ul>
 *
 * <p>Nothing holds a page, a higher severity, an outage, a new risk to data or a resolution.
 */
final class NewsHolds {

    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** Members that stop in turn must not keep other news back. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String DOWN = Statement.OUTAGE.key(Impact.Service.NOT_SERVING.word());

    private static final Set<Statement> URGENT =
            Set.of(Statement.SEVERITY, Statement.PAGE, Statement.OUTAGE, Statement.DATA, Statement.CHANGED);

    /**
     * The statements of one alert that have yet to last.
     *
     * @param beganNanos since when there has been any
     * @param sinceNanos since when each has been made
     */
    private record Unsettled(long beganNanos, Map<String, Long> sinceNanos) {

        boolean holdsAt(long nanos) {
            return nanos - beganNanos < LIMIT.toNanos()
                    && sinceNanos.values().stream().anyMatch(since -> nanos - since < SETTLING.toNanos());
        }
    }

    private final Map<Delivery, Unsettled> unsettled = new HashMap<>();

    /** The aliases of the clusters that serve in full while nothing fires. Their alerts keep the content that they had before. */
    private final Set<String> faultless = new HashSet<>();

    /** Records the cluster's latest incident. */
    void update(String alias, Incident incident) {
        Impact impact = incident.impact();
        if (!incident.resolved()
                && impact != null
                && impact.service() == Impact.Service.SERVING
                && impact.members().isEmpty()
                && incident.conditions().stream().noneMatch(IncidentCondition::firing)) {
            faultless.add(alias);
        } else {
            faultless.remove(alias);
        }
    }

    /** Returns why the delivery's news must wait, or null. Call it whenever the alert has changed, because it times the statements. */
    @Nullable
    Reason holdOf(Delivery delivery, long nanos) {
        Alert alert = delivery.alert();
        if (delivery.isUnannounced() || alert.resolved()) {
            unsettled.remove(delivery);
            boolean quiet = !alert.resolved()
                    && !alert.severity().pages()
                    && (alert.news().says(Statement.NO_FAULT) || faultless.contains(alert.alias()));
            return quiet ? DeliveryReason.NO_FAULT : null;
        }
        List<String> keys = alert.severity().pages() ? fleeting(alert.news()) : List.of();
        if (keys.isEmpty()) {
            unsettled.remove(delivery);
            return null;
        }
        Unsettled known = unsettled.computeIfAbsent(delivery, same -> new Unsettled(nanos, new HashMap<>()));
        known.sinceNanos().keySet().retainAll(keys);
        keys.forEach(key -> known.sinceNanos().putIfAbsent(key, nanos));
        return known.holdsAt(nanos) && !isUrgent(alert.news(), keys) ? DeliveryReason.SETTLING : null;
    }

    /** Forgets the other deliveries. */
    void retain(Predicate<Delivery> current) {
        unsettled.keySet().removeIf(current.negate());
    }

    private static List<String> fleeting(News news) {
        List<String> keys = new ArrayList<>(news.differences());
        keys.removeIf(key ->
                Statement.kindOf(key) != Statement.STOPPED || !news.current().contains(key));
        if (news.latest().contains(DOWN) && news.says(Statement.NOT_PROVEN) && !news.says(Statement.OUTAGE)) {
            keys.add(DOWN);
        }
        return keys;
    }

    /**
     * A further stop can make a disruptive step harmful, so its withdrawal does not wait. A mere doubt withdraws one because its reader is
     * carrying it out, as in a failover, so that waits unless data is at risk.
     */
    private static boolean isUrgent(News news, List<String> fleeting) {
        boolean onlyDoubt = fleeting.equals(List.of(DOWN)) && !news.says(Statement.DATA);
        return (news.withdrawsStep() && !onlyDoubt) || URGENT.stream().anyMatch(news::adds);
    }
}
