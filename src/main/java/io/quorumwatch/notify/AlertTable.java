package io.quorumwatch.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The alerts that one receiver should have and what it has accepted of them. Every change goes to the store. */
public final class AlertTable {

    private static final int MAX_RESOLUTIONS = 4;
    private static final Logger logger = LoggerFactory.getLogger(AlertTable.class);

    private final Map<String, Map<String, Delivery>> byAlias = new LinkedHashMap<>();
    private final Receiver receiver;
    private final NewsRule newsRule;
    private final DeliveryStore store;
    private final LongSupplier nanos;
    private String destination = "";

    AlertTable(Receiver receiver, DeliveryStore store, LongSupplier nanos) {
        this.receiver = receiver;
        newsRule = receiver.newsRule();
        this.store = store;
        this.nanos = nanos;
    }

    public List<Delivery> all() {
        List<Delivery> all = new ArrayList<>();
        byAlias.values().forEach(channels -> all.addAll(channels.values()));
        return all;
    }

    public List<Delivery> of(String alias) {
        return List.copyOf(byAlias.getOrDefault(alias, Map.of()).values());
    }

    public @Nullable Delivery get(String alias, String channel) {
        return byAlias.getOrDefault(alias, Map.of()).get(channel);
    }

    public boolean contains(Delivery delivery) {
        return delivery.equals(get(delivery.alert.alias(), delivery.channel));
    }

    public void save(Delivery delivery) {
        delivery.trackNews(newsRule, nanos.getAsLong());
        byAlias.computeIfAbsent(delivery.alert.alias(), alias -> new LinkedHashMap<>())
                .put(delivery.channel, delivery);
        store.put(delivery.stored(receiver));
    }

    public void remove(Delivery delivery) {
        byAlias.computeIfPresent(delivery.alert.alias(), (alias, channels) -> {
            channels.remove(delivery.channel);
            return channels.isEmpty() ? null : channels;
        });
        store.remove(delivery.stored(receiver).key());
    }

    /** Gives up a resolution that the receiver has not accepted. */
    void drop(Delivery delivery, String reason) {
        logDropped(delivery.alert, receiver.server(), reason);
        remove(delivery);
    }

    static void logDropped(Alert alert, String server, String reason) {
        logger.atWarn()
                .addKeyValue("cluster_id", alert.cluster())
                .addKeyValue("incident", alert.content().id())
                .addKeyValue("receiver", server)
                .addKeyValue("error", reason)
                .log("resolution_dropped");
    }

    /** Returns the keys of the alert's differences from its latest message that have lasted long enough to be news. */
    public List<String> dueNews(Delivery delivery) {
        return delivery.newsTimer.due(nanos.getAsLong());
    }

    /** Gives the alert a new revision if it has news that is due. */
    public void reviseIfDue(Delivery delivery) {
        reviseIfDue(delivery, UnaryOperator.identity());
    }

    /** The same, with a change that the revision brings. */
    public void reviseIfDue(Delivery delivery, UnaryOperator<Alert> change) {
        List<String> due = dueNews(delivery);
        if (!due.isEmpty()) {
            NewsRule.Wait leading =
                    delivery.newsTimer.leading(nanos.getAsLong()).orElseThrow();
            // Every agent saw the alert open at the same time, so they agree on its first message.
            Instant changedAt = delivery.isUnannounced()
                    ? delivery.alert.firedAt()
                    : delivery.alert.content().at();
            Alert alert = change.apply(delivery.alert);
            replace(delivery, alert.withNews(alert.news().forgetting(due)).revised(changedAt));
            delivery.messages.setReason(leading.row(), leading.duration());
        }
    }

    /** Replaces the alert, and schedules it if it has reopened or resolved. */
    public void set(Delivery delivery, Alert next) {
        boolean reopened = delivery.alert.resolved() && !next.resolved();
        replace(delivery, reopened ? next.revised(next.content().at()) : next);
    }

    /** Replaces the alert, and schedules it if it has a new revision. */
    public void replace(Delivery delivery, Alert next) {
        Alert before = delivery.alert;
        boolean reopened = before.resolved() && !next.resolved();
        if (next.resolved() || AlertRules.hasNewSymptom(before.content(), next.content())) {
            delivery.holds.reevaluation.end();
        }
        if (next.resolved() && !before.resolved()) {
            // The first agent has not had its turn for the resolution, however long an update has waited here.
            delivery.holds.standby.restart();
        }
        delivery.reopened |= reopened;
        // The revisions of a new alert start again, and must not be mistaken for those of the resolution that it
        // replaces. The receiver may not have that resolution, so the alert keeps its deduplication key.
        delivery.alert = (reopened ? next.withRevision(before.revision() + 1) : next).withShared(before.shared());
        if (delivery.alert.revision() != before.revision()) {
            delivery.reminds = false;

            if (before.revision() == delivery.delivered) {
                delivery.revisedNanos = nanos.getAsLong();
            }
            if (before.severity() != next.severity() || before.resolved() != next.resolved()) {
                delivery.messages.forgetReason();
            }
            // A failing message must not regain the first place with every change of its text.
            if (delivery.isRejected() || before.severity() != next.severity() || before.resolved() != next.resolved()) {
                delivery.retries.reset();
            }
            delivery.sendAt(0);
        }
        save(delivery);
    }

    /** Replaces the alert, and leaves its schedule and its failures as they are. */
    public void amend(Delivery delivery, Alert next) {
        delivery.alert = next;
        save(delivery);
    }

    /** Schedules a reminder of the open alert. */
    public void remind(Delivery delivery, Instant at) {
        replace(delivery, delivery.alert.revised(at));
        delivery.reminds = true;
        delivery.sendFor(DeliveryReason.REMINDER);
    }

    /** Returns a delivery to the current destination, which is not in the table until it is saved. */
    Delivery create(String slot, Alert alert) {
        Delivery delivery = new Delivery(slot, alert);
        delivery.destination = destination;
        return delivery;
    }

    /** Adds an alert that the receiver has or may have, or its resolution. */
    public void addOpened(String slot, Alert alert) {
        Delivery delivery = create(slot, alert);
        delivery.opened = true;
        save(delivery);
    }

    /** Bounds a cluster's waiting resolutions of alerts that the receiver has never accepted. */
    public void limitResolutions(String alias) {
        List<Delivery> unseen = of(alias).stream()
                .filter(each -> each.alert.resolved() && !each.opened && !each.retired)
                .toList();
        unseen.subList(0, Math.max(0, unseen.size() - MAX_RESOLUTIONS))
                .forEach(each -> drop(each, "too many later incidents are waiting"));
    }

    /** Sets the current destination. Alerts that went elsewhere are sent again. */
    void useDestination(String fingerprint, Instant now) {
        destination = fingerprint;
        for (Delivery each : all()) {
            if (!each.retired && !each.destination.equals(fingerprint)) {
                move(each, now);
            }
        }
    }

    private void move(Delivery delivery, Instant now) {
        String previous = delivery.destination;
        delivery.destination = destination;
        if (previous.isEmpty() || delivery.isUnannounced()) {
            save(delivery);
            return;
        }
        delivery.opened = false;
        delivery.expiresAt = null;
        replace(delivery, delivery.alert.revised(now));
        delivery.sendFor(DeliveryReason.NEW_DESTINATION);
    }
}
