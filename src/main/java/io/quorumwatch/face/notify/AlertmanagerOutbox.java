package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * For an Alertmanager: all alerts in one request, when one has changed, and every {@link #REPEAT} as long as any stands. One that is not
 * told of again ends by itself after {@link #LASTS}, so that an agent which is gone leaves none behind.
 */
final class AlertmanagerOutbox implements Outbox {

    /** As often as Prometheus tells of an alert again ({@code --rules.alert.resend-delay}) ... */
    static final Duration REPEAT = Duration.ofMinutes(1);

    /** ... and as long as it says that one lasts: four times that. */
    static final Duration LASTS = REPEAT.multipliedBy(4);

    /**
     * So much later than the incident its alert is told to be over: what Prometheus has of the same fault ends with its next scrape and evaluation
     * (every 5 s in the README, and every 10 s by {@code generate rules}), and must not be heard alone in between (inhibitions). It is not told
     * before: an Alertmanager takes no end that is yet to come, if it knows a later one.
     */
    static final Duration LINGERS = Duration.ofSeconds(15);

    private record Ended(Alert alert, Instant at) {

        String text() {
            return AlertmanagerOutbox.text(alert, at);
        }
    }

    private final Map<String, List<Alert>> standing = new LinkedHashMap<>();

    /** Those that are over, by their labels, until that has been told. */
    private final Map<SortedMap<String, String>, Ended> ended = new LinkedHashMap<>();

    private long edition;
    private long toldEdition;
    private Instant repeatAt = Instant.MIN;
    private final Function<String, ClusterContext> contexts;

    AlertmanagerOutbox(Function<String, ClusterContext> contexts) {
        this.contexts = contexts;
    }

    @Override
    public void hear(Incident incident) {
        List<Alert> now = incident.resolved() ? List.of() : Alert.of(incident, contexts.apply(incident.watched()));
        boolean calms = incident.conditions().stream().noneMatch(IncidentCondition::firing);
        if (calms && !incident.resolved()) {
            return; // It may not be over.
        }
        List<Alert> before = standing.getOrDefault(incident.watched(), List.of());
        if (now.equals(before)) {
            return;
        }
        standing.put(incident.watched(), now);
        standing.values().removeIf(List::isEmpty);
        // One that became louder or quieter speaks with its new voice at once.
        Instant end = now.isEmpty() ? incident.at().plus(LINGERS) : incident.at();
        edition += now.isEmpty() ? 0 : 1;
        before.forEach(alert -> ended.put(alert.labels(), new Ended(alert, end)));
        now.forEach(alert -> ended.remove(alert.labels()));
    }

    @Override
    public @Nullable Notification next(Instant now) {
        boolean repeats = !standing.isEmpty() && !now.isBefore(repeatAt);
        List<Ended> over =
                ended.values().stream().filter(each -> !each.at().isAfter(now)).toList();
        if (edition == toldEdition && !repeats && over.isEmpty()) {
            return null;
        }
        List<String> alerts = new ArrayList<>();
        standing.values().forEach(each -> each.forEach(alert -> alerts.add(text(alert, now.plus(LASTS)))));
        over.forEach(each -> alerts.add(each.text()));
        return alerts.isEmpty() ? null : new Notification("[" + String.join(",", alerts) + "]", edition);
    }

    private static String text(Alert alert, Instant endsAt) {
        return JsonText.of(alert.json(endsAt));
    }

    @Override
    public void delivered(Notification told, Instant now) {
        toldEdition = told.edition();
        repeatAt = now.plus(REPEAT);
        ended.values().removeIf(each -> told.body().contains(each.text()));
    }
}
