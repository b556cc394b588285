package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.HealthChange;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends a recording's incidents through the notifier, and checks what the receivers get. */
public final class MessagePromises {

    /** Slack takes one message per second. */
    private static final Duration RATE_LIMIT = Duration.ofMillis(1100);

    /** An incident follows its cluster's health at its next evaluation. */
    private static final Duration EVALUATION = Duration.ofSeconds(2);

    private static final Pattern PARTITION_SYMPTOM =
            Pattern.compile("quorumwatch/[^/]+/(partition|bond-missing|member-lagging)\\b");

    private final Simulation world = new Simulation(1);
    private final List<HealthChange> health = new ArrayList<>();
    private final List<Incident> incidents = new ArrayList<>();
    private final Collection<WatchPlan> plans;
    private final Map<String, Instant> pagedAt = new HashMap<>();
    private @Nullable Instant start;

    public MessagePromises(Collection<WatchPlan> plans) {
        this.plans = plans;
        plans.forEach(world::watch);
    }

    public void add(HealthChange change) {
        advanceTo(change.at());
        health.add(change);
    }

    public void add(Incident incident) {
        advanceTo(incident.at());
        world.publish(incident);
        incidents.add(incident);
        if (incident.conditions().stream()
                .anyMatch(each -> each.firing()
                        && each.heldBackBy() == null
                        && each.severity().pages())) {
            pagedAt.putIfAbsent(incident.id(), incident.at());
        }
    }

    /** Checks the messages, and returns the incidents that a webhook got. */
    public List<Incident> verify() {
        world.advance((int) NewsRule.GATHERING.toSeconds() + 2);
        pagedAt.forEach((id, at) -> assertThat(world.receivers)
                .allSatisfy(receiver -> assertThat(receiver.messages)
                        .as("%s gets the page of %s at once", receiver.kind, id)
                        .anyMatch(message -> message.severity() != null
                                && message.severity().pages()
                                && !message.at().isAfter(at.plus(RATE_LIMIT))
                                && message.json().encode().contains(id))));
        world.webhook.messages.forEach(message -> check(message, message.json().getString("summary")));
        for (Message message : world.pagerDuty.messages) {
            if (message.severity() != null) {
                JsonObject details = message.json().getJsonObject("payload").getJsonObject("custom_details");
                check(message, details.getString("summary") + " " + details.getString("symptoms", ""));
            }
        }
        world.slack.messages.forEach(message -> check(message, statement(message)));
        assertThat(world.pagerDuty.messages)
                .extracting(Message::key)
                .filteredOn(key -> !hasStopped(key.substring(key.lastIndexOf('/') + 1)))
                .as("the symptoms of a partition share one alert")
                .noneMatch(key -> PARTITION_SYMPTOM.matcher(key).find());
        plans.forEach(this::checkChat);
        return world.webhook.messages.stream().map(MessagePromises::incident).toList();
    }

    /** A member that stops during a partition is a further failure, with a key of its own. */
    private boolean hasStopped(String member) {
        return world.webhook.messages.stream()
                .flatMap(message -> incident(message).causes().stream())
                .anyMatch(cause -> cause.cause().equals("member-stopped")
                        && cause.subjects().contains(member));
    }

    private void checkChat(WatchPlan plan) {
        String cluster = plan.watched();
        SettledNewsPromise promise = new SettledNewsPromise(
                plan,
                incidents.stream()
                        .filter(each -> each.watched().equals(cluster))
                        .toList());
        assertThat(promise.violations(world.slack.messages.stream()
                        .filter(message -> message.cluster().equals(cluster))
                        .toList()))
                .isEmpty();
    }

    /** The title and the facts of a Slack message. */
    private static String statement(Message slack) {
        JsonObject second =
                slack.json().getJsonArray("blocks").getJsonObject(1).getJsonObject("text", JsonObject.of("text", ""));
        String facts = second.getString("text");
        return slack.json().getString("text").split(": ", 2)[1] + (facts.startsWith("Next: ") ? "" : ". " + facts);
    }

    private void check(Message message, String text) {
        String cluster = message.cluster();
        assertThat(text).doesNotContain("{", "null", "..");
        if (text.startsWith(cluster + " is serving")) {
            assertThat(text).doesNotContain("no quorum", "has lost quorum", "no member serves", "has no leader");
        }
        if (text.startsWith(cluster + " is serving") || text.startsWith(cluster + " has recovered")) {
            assertThat(healthAt(message)).as(text).anyMatch(HealthStatus::healthy);
        } else if (text.startsWith(cluster + " is down")) {
            assertThat(text).doesNotContain("one more failure");
            assertThat(healthAt(message)).as(text).contains(HealthStatus.NOT_READY);
        }
    }

    private List<HealthStatus> healthAt(Message message) {
        List<HealthStatus> statuses = new ArrayList<>();
        for (HealthChange change : health) {
            if (change.watched().equals(message.cluster()) && !change.at().isAfter(message.at())) {
                if (change.at().isBefore(message.at().minus(EVALUATION))) {
                    statuses.clear();
                }
                // The service can be proven a moment before the last watcher's first report.
                boolean starting =
                        change.reasons().keySet().stream().noneMatch(component -> component.endsWith("service"))
                                && change.reasons().containsValue(UnknownReason.NOT_LOOKED_YET.word());
                statuses.add(change.status());
                if (starting) {
                    statuses.add(HealthStatus.AFFECTED);
                }
            }
        }
        return statuses;
    }

    private static Incident incident(Message message) {
        return JsonForm.read(Incident.class, message.json().getMap());
    }

    private void advanceTo(Instant time) {
        if (start == null) {
            start = time;
            world.time.moveWall(Duration.between(world.time.wall(), time));
        }
        world.time.advance(Duration.between(world.time.wall(), time));
    }
}
