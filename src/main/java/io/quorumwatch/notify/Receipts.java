package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the fleet has delivered to one receiver.
 *
 * <p>A receipt is a key and the time of an incident change. {@code RECEIVER/CHANNEL/STATE} says that the channel's alert was delivered
 * in that state; the latest one is the receiver's state. The plain {@code RECEIVER} says that the whole change was delivered. Webhooks need
 * no other. {@code RECEIVER/resolved} is a webhook's latest resolution.
 *
 * <p>{@code RECEIVER} is the {@link Receiver#id}.
 */
public record Receipts(Receiver receiver, DeliveryGate gate) {

    private static final String RESOLVED = "resolved";
    private static final String WHOLE_CHANGE = "";
    private static final List<String> STATES = Stream.concat(
                    Stream.of(Severity.values()).map(Severity::word), Stream.of(RESOLVED))
            .toList();

    /** The state of an alert at the receiver. */
    public record Receipt(String state, Instant at) {

        Severity severity() {
            return Severity.valueOf(state.toUpperCase(Locale.ROOT));
        }
    }

    /** Returns the receipt of an alert that is open at the receiver, or null. */
    public @Nullable Receipt open(Incident incident, Channel channel) {
        if (channel.equals(Channel.INCIDENT)) {
            Instant at = lastDelivery(incident.watched(), WHOLE_CHANGE);
            return incident.resolved() || at.isBefore(incident.openedAt())
                    ? null
                    : new Receipt(incident.severity().word(), at);
        }
        Receipt latest = latest(incident.watched(), channel);
        return latest.state().equals(RESOLVED) ? null : latest;
    }

    /** Whether the receiver has got something else since this agent's record, as when the agent was away for some changes. */
    boolean contradict(Alert recorded, Incident current) {
        Channel channel = recorded.channel();
        if (channel.equals(Channel.INCIDENT)) {
            Instant at = lastDelivery(current.watched(), WHOLE_CHANGE);
            return at.isAfter(recorded.content().at()) && at.isBefore(current.at());
        }
        Receipt latest = latest(current.watched(), channel);
        return !latest.state().equals(state(recorded)) && latest.at().isAfter(recorded.firedAt());
    }

    /** Whether some agent has delivered a later alert of this channel, which makes this resolution obsolete. */
    public boolean supersede(Alert alert) {
        return alert.resolved()
                && latest(alert.cluster(), alert.channel())
                        .at()
                        .isAfter(Instants.later(alert.content().at(), alert.firedAt()));
    }

    /** Whether some agent has delivered this revision. */
    public boolean cover(Alert alert) {
        if (alert.channel().equals(Channel.INCIDENT)) {
            return coverWholeChange(alert);
        }
        Receipt latest = latest(alert.cluster(), alert.channel());
        return latest.state().equals(state(alert)) && !latest.at().isBefore(alert.firedAt());
    }

    private boolean coverWholeChange(Alert alert) {
        return isDelivered(
                alert.cluster(),
                WHOLE_CHANGE,
                alert.resolved() ? alert.content().at() : alert.firedAt());
    }

    /** Whether some agent has delivered a page of the channel for a change at this time or later, whatever has followed it. */
    boolean hasPageSince(String cluster, Channel channel, Instant time) {
        return Stream.of(Severity.values())
                .filter(Severity::pages)
                .anyMatch(severity ->
                        !lastDelivery(cluster, key(channel, severity.word())).isBefore(time));
    }

    /** Shares a time that a protocol keeps for the alert's channel, under a name of its own. */
    public void mark(Alert alert, String name, Instant time) {
        gate.delivered(alert.cluster(), receiver.id() + key(alert.channel(), name), time);
    }

    /** Returns the latest time that was {@linkplain #mark marked}, or {@link Instant#MIN}. */
    public Instant lastMark(Alert alert, String name) {
        return gate.lastDelivery(alert.cluster(), receiver.id() + key(alert.channel(), name));
    }

    /** Returns the rest of each {@linkplain #mark marked} name that has this prefix. */
    public List<String> marksAfter(Alert alert, String prefix) {
        String start = receiver.id() + key(alert.channel(), prefix);
        return gate.receiptKeys(alert.cluster()).stream()
                .filter(each -> each.startsWith(start))
                .map(each -> each.substring(start.length()))
                .sorted()
                .toList();
    }

    public boolean hasMark(Alert alert, String name, Instant time) {
        return hasMark(alert.cluster(), alert.channel(), name, time);
    }

    public boolean hasMark(String cluster, Channel channel, String name, Instant time) {
        return gate.hasReceipt(cluster, receiver.id() + key(channel, name), time);
    }

    /** Whether a webhook has got a later incident, but no resolution since this one opened. */
    boolean skipped(Alert alert) {
        return alert.channel().equals(Channel.INCIDENT)
                && alert.resolved()
                && lastDelivery(alert.cluster(), WHOLE_CHANGE)
                        .isAfter(alert.content().at())
                && lastDelivery(alert.cluster(), "/" + RESOLVED)
                        .isBefore(alert.content().openedAt());
    }

    /** Whether some agent has delivered a part of the alert's incident. */
    public boolean announced(Alert alert) {
        return open(alert.content(), alert.channel()) != null
                || !lastDelivery(alert.cluster(), WHOLE_CHANGE)
                        .isBefore(alert.content().openedAt());
    }

    /** Records a delivery. One of this agent becomes the latest, even if the other side of a split has a later receipt. */
    public void add(Alert alert, boolean sentHere) {
        Channel channel = alert.channel();
        Instant at = alert.content().at();
        if (channel.equals(Channel.INCIDENT)) {
            share(alert.cluster(), WHOLE_CHANGE, at);
            if (alert.resolved()) {
                share(alert.cluster(), "/" + RESOLVED, at);
            }
            return;
        }
        Receipt latest = latest(alert.cluster(), channel);
        if (sentHere) {
            at = Instants.later(at, alert.firedAt());
            if (!latest.state().equals(state(alert))) {
                at = Instants.later(at, latest.at().plusMillis(1));
            }
        }
        share(alert.cluster(), key(channel, state(alert)), at);
    }

    /** Confirms the latest change once nothing of it remains to be sent, so that an agent that joins later does not send it. */
    public void confirm(List<Delivery> cluster) {
        List<Delivery> current = cluster.stream().filter(each -> !each.retired).toList();
        if (current.stream()
                .anyMatch(each ->
                        each.isPending() || each.hasWaitingNews() || each.isUnannounced() || !hasReceipt(each.alert))) {
            return;
        }
        for (Delivery each : current) {
            add(each.alert, false);
            share(each.alert.cluster(), WHOLE_CHANGE, each.alert.content().at());
        }
    }

    /** A record from before a restart may be outdated, so it must not vouch for a change on its own. */
    private boolean hasReceipt(Alert alert) {
        Channel channel = alert.channel();
        return channel.equals(Channel.INCIDENT)
                ? !lastDelivery(alert.cluster(), WHOLE_CHANGE)
                        .isBefore(alert.content().openedAt())
                : latest(alert.cluster(), channel).state().equals(state(alert));
    }

    private Receipt latest(String cluster, Channel channel) {
        Receipt latest = new Receipt(RESOLVED, Instant.MIN);
        for (String state : STATES) {
            Instant at = lastDelivery(cluster, key(channel, state));
            if (at.isAfter(latest.at())) {
                latest = new Receipt(state, at);
            }
        }
        return latest;
    }

    private boolean isDelivered(String cluster, String key, Instant change) {
        return !lastDelivery(cluster, key).isBefore(change) && gate.isDelivered(cluster, receiver.id() + key, change);
    }

    private Instant lastDelivery(String cluster, String key) {
        return gate.lastDelivery(cluster, receiver.id() + key);
    }

    private void share(String cluster, String key, Instant change) {
        gate.delivered(cluster, receiver.id() + key, change);
    }

    private static String key(Channel channel, String state) {
        return "/" + channel.key() + "/" + state;
    }

    private static String state(Alert alert) {
        return alert.resolved() ? RESOLVED : alert.severity().word();
    }
}
