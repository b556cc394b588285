package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.News;
import io.quorumwatch.notify.Statement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** People who read the alerts of several audiences in one place need each fact only once. Pure. */
final class SharedAudiences {

    private SharedAudiences() {}

    /** Whether another of the cluster's alerts, which is at least as severe, already brings the receiver all news of this one. */
    static boolean isRepeat(Delivery delivery, List<Delivery> ofCluster) {
        Alert alert = delivery.alert();
        // On-call's pages and updates never wait, so two alerts cannot wait for each other.
        boolean onCall = alert.audience() == Audience.ON_CALL;
        if (alert.resolved() || (onCall && (alert.severity().pages() || !delivery.isUnannounced()))) {
            return false;
        }
        return ofCluster.stream()
                .filter(other ->
                        !other.isUnannounced() && !other.isFolded() && !other.isRetired() && !other.isRejected())
                .map(Delivery::alert)
                .filter(other -> !other.resolved() && (other.audience() == Audience.ON_CALL) != onCall)
                .filter(other -> other.severity().compareTo(alert.severity()) >= 0)
                .filter(other -> alert.news().current().stream()
                        .filter(key -> Statement.kindOf(key) == Statement.DATA)
                        .allMatch(other.news().current()::contains))
                .anyMatch(other -> hasSituationsOf(alert, other)
                        || (delivery.isOpened() && hasNewsOf(alert.news(), other.news())));
    }

    private static boolean hasSituationsOf(Alert alert, Alert other) {
        Set<List<?>> own = situations(alert);
        return !own.isEmpty() && situations(other).containsAll(own);
    }

    private static Set<List<?>> situations(Alert alert) {
        return Situation.of(alert.content()).stream()
                .map(each -> List.of(each.cause(), each.subjects()))
                .collect(Collectors.toSet());
    }

    /** Such as an outage that begins during an escalation. A statement that has ended must be missing from both. */
    private static boolean hasNewsOf(News news, News other) {
        return news.differences().stream().anyMatch(news.current()::contains)
                && !news.withdrawsStep()
                && news.differences().stream()
                        .filter(key -> Statement.kindOf(key) != Statement.PAGE)
                        .allMatch(key ->
                                news.current().contains(key) == other.current().contains(key));
    }
}
