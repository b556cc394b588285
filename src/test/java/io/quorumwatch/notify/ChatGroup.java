package io.quorumwatch.notify;

import io.quorumwatch.notify.ModelReceiver.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Alertmanager's group for one cluster on the manual's chat route, which also sends resolutions. */
final class ChatGroup {

    /** One chat message. */
    record Post(Instant at, List<Message> firing, List<Message> resolved) {

        boolean reportsOutage() {
            return firing.stream().anyMatch(each -> each.key().contains("outage"));
        }

        boolean reportsDowntime() {
            return !reportsOutage()
                    && resolved.stream()
                            .map(each -> each.json().getJsonObject("annotations"))
                            .anyMatch(each ->
                                    each.getString("recovery", "").matches("kv returned to service .*\\d (s|min).*"));
        }

        /** Alertmanager holds a resolution until the group's next flush, and the agent cannot take it back. */
        boolean onlyEndsAlertsSentBefore(Instant time) {
            return firing.isEmpty()
                    && resolved.stream().allMatch(each -> each.at().isBefore(time));
        }

        @Override
        public String toString() {
            return "chat: firing " + firing + ", " + resolved.size() + " resolved"
                    + (reportsDowntime() ? ", with the downtime" : "");
        }
    }

    static final Duration GROUP_INTERVAL = Duration.ofSeconds(20);

    final List<Post> posts = new ArrayList<>();

    private final ModelReceiver alertmanager;
    private final Map<String, Message> alerts = new HashMap<>();
    private Post logged = new Post(Instant.MIN, List.of(), List.of());
    private Instant flushAt = Instant.MIN;
    private int received;

    ChatGroup(ModelReceiver alertmanager) {
        this.alertmanager = alertmanager;
    }

    /** A flush notifies of any alert that the latest notification lacked, and forgets the resolved ones. */
    void tick(Instant now) {
        alertmanager.messages.subList(received, alertmanager.messages.size()).stream()
                .filter(each -> each.cluster().equals("kv"))
                .forEach(each -> alerts.put(each.key(), each));
        received = alertmanager.messages.size();
        if (now.isBefore(flushAt) || alerts.isEmpty()) {
            return;
        }
        flushAt = now.plus(GROUP_INTERVAL);
        Map<Boolean, List<Message>> firing =
                alerts.values().stream().collect(Collectors.partitioningBy(each -> each.severity() != null));
        Post post = new Post(now, firing.get(true), firing.get(false));
        alerts.values().removeAll(post.resolved());
        boolean news = post.firing().isEmpty()
                ? !logged.firing().isEmpty()
                : !keys(logged.firing()).containsAll(keys(post.firing()))
                        || !keys(logged.resolved()).containsAll(keys(post.resolved()));
        if (news) {
            logged = post;
            posts.add(post);
        }
    }

    List<Post> since(Instant time) {
        return posts.stream().filter(each -> each.at().isAfter(time)).toList();
    }

    private static Set<String> keys(List<Message> alerts) {
        return alerts.stream().map(Message::key).collect(Collectors.toSet());
    }
}
