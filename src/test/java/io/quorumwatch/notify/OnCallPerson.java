package io.quorumwatch.notify;

import io.quorumwatch.notify.ModelReceiver.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The person on call, who is woken by PagerDuty and by Alertmanager, and acknowledges every page at once. */
final class OnCallPerson {

    /** One notification that reached the person. */
    record Page(Instant at, String cluster, boolean outage) {}

    private static final Duration GROUP_INTERVAL = Duration.ofSeconds(20);
    private static final Duration GROUP_WAIT = Duration.ofSeconds(5);

    /** An aggregation group of Alertmanager. It holds an alert until the first flush after its end. */
    private static final class Group {
        final Map<String, Message> alerts = new HashMap<>();
        Instant flushAt;

        Group(Instant flushAt) {
            this.flushAt = flushAt;
        }
    }

    final List<Page> byPagerDuty = new ArrayList<>();
    final List<Page> byAlertmanager = new ArrayList<>();

    private final ModelReceiver alertmanager;
    private final Set<String> acknowledged = new HashSet<>();
    private final List<Set<Map.Entry<String, Object>>> silences = new ArrayList<>();
    private final Map<List<String>, Group> groups = new HashMap<>();

    /** The firing alerts of each group's latest notification. An entry outlives its group. */
    private final Map<List<String>, Set<String>> notificationLog = new HashMap<>();

    OnCallPerson(Simulation world) {
        alertmanager = world.alertmanager;
        alertmanager.silenced = this::isSilenced;
        world.pagerDuty.observer = this::pagerDutyEvent;
    }

    /** Silences each of Alertmanager's pages with its own labels, as its button does. */
    void silencePages() {
        alertmanager.open().stream()
                .filter(alert -> alert.severity().pages())
                .forEach(alert -> silences.add(labels(alert)));
    }

    /** Silences every alert of the cluster, as before planned work. */
    void silence(String cluster) {
        silences.add(Set.of(Map.entry("watched", cluster)));
    }

    void expireSilences() {
        silences.clear();
    }

    private boolean isSilenced(Message alert) {
        return silences.stream().anyMatch(labels(alert)::containsAll);
    }

    private static Set<Map.Entry<String, Object>> labels(Message alert) {
        return alert.json().getJsonObject("labels").getMap().entrySet();
    }

    /** A trigger notifies nobody while its key has an acknowledged incident. */
    private void pagerDutyEvent(Message event) {
        if (event.severity() == null) {
            acknowledged.remove(event.key());
        } else if (acknowledged.add(event.key())) {
            byPagerDuty.add(new Page(event.at(), event.cluster(), event.key().contains("/outage")));
        }
    }

    /** Flushes the groups of the manual's route that are due. */
    void tick(Instant now) {
        Set<String> firing = new HashSet<>();
        for (Message alert : alertmanager.open()) {
            if (alert.severity().pages()
                    && !alert.json().getJsonObject("labels").containsKey("caused_by")) {
                firing.add(alert.key());
                groups.computeIfAbsent(groupOf(alert), same -> new Group(now.plus(GROUP_WAIT)))
                        .alerts
                        .put(alert.key(), alert);
            }
        }
        groups.forEach((key, group) -> {
            if (!now.isBefore(group.flushAt)) {
                flush(key, group, firing, now);
            }
        });
        groups.values().removeIf(group -> group.alerts.isEmpty());
    }

    /** The pager behind Alertmanager has one incident for each group, until that is resolved. A silenced alert sends no resolution. */
    private void flush(List<String> key, Group group, Set<String> firing, Instant now) {
        List<Message> audible = group.alerts.values().stream()
                .filter(alert -> !isSilenced(alert))
                .toList();
        if (!audible.isEmpty()) {
            Set<String> alerts =
                    audible.stream().map(Message::key).filter(firing::contains).collect(Collectors.toSet());
            if (!alerts.isEmpty() && notificationLog.getOrDefault(key, Set.of()).isEmpty()) {
                byAlertmanager.add(new Page(now, key.get(0), !key.get(2).isEmpty()));
            }
            notificationLog.put(key, alerts);
        }
        group.alerts.keySet().retainAll(firing);
        group.flushAt = now.plus(GROUP_INTERVAL);
    }

    private static List<String> groupOf(Message alert) {
        JsonObject labels = alert.json().getJsonObject("labels");
        return List.of(
                alert.cluster(),
                labels.getString("audience"),
                labels.getString("outage", ""),
                labels.getString("outage_start", ""),
                labels.getString("data_risk", ""),
                labels.getString("page_id", ""));
    }
}
