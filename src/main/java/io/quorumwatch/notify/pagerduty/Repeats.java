package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.DeliveryFailure;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Integration;
import io.quorumwatch.notify.LateAlerts.Hold;
import io.quorumwatch.notify.LateAlerts.HoldTimer;
import io.quorumwatch.notify.Outages;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the trigger of each open page, so that one that PagerDuty has dropped, or that a resolution has crossed, still wakes a person.
 * PagerDuty merges a repeat into an alert that is open.
 *
 * <p>The requests run beside those of the sender and have no part in its backoff, so one that fails delays no page.
 */
final class Repeats {

    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final Duration OUTAGE_INTERVAL = Duration.ofMinutes(5);
    private static final Duration OTHER_INTERVAL = Duration.ofHours(1);
    private static final Duration SPACING = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(15);

    /** A standby repeats a page that is this much overdue, because the first agent may be unable to reach PagerDuty. */
    private static final Duration OVERDUE = Duration.ofMinutes(5);

    private static final String REPEATED = "repeated";

    /** When one open page is repeated. */
    private static final class Schedule {
        final HoldTimer holdTimer = new HoldTimer();
        long dueNanos;

        /** Whether the next repeat is the first, which no acknowledgement pauses. */
        boolean first;

        /** The time of the trigger or repeat from which it counts. */
        Instant sentAt;

        Schedule(long dueNanos, boolean first, Instant sentAt) {
            this.dueNanos = dueNanos;
            this.first = first;
            this.sentAt = sentAt;
        }
    }

    /** Identifies a page among those of one receiver. */
    private record Key(
            String alias,
            Channel channel,
            @Nullable Instant start,
            @Nullable String reason) {

        static Key of(Alert alert) {
            return new Key(
                    alert.alias(),
                    alert.channel(),
                    alert.start(),
                    alert.reasons().key());
        }
    }

    private final Outbox outbox;
    private final DeliveryContext shared;
    private final Transport transport;
    private final CrossedRequests crossed;
    private final Map<Key, Schedule> schedules = new HashMap<>();

    /** The open incidents of this run by alias. An alert can outlast its conditions, so its own content does not show what fires now. */
    private final Map<String, Incident> incidents = new HashMap<>();

    private @Nullable Key inFlight;
    private long pausedUntilNanos;

    Repeats(Outbox outbox, Transport transport, CrossedRequests crossed) {
        this.outbox = outbox;
        this.transport = transport;
        this.crossed = crossed;
        shared = outbox.shared();
    }

    void update(String alias, Incident incident) {
        incidents.compute(alias, (same, before) -> incident.resolved() ? null : incident);
    }

    /** Starts or ends the repeats of an alert that PagerDuty has accepted from any agent. */
    void accepted(Alert sent) {
        if (sent.pages()) {
            schedules.computeIfAbsent(Key.of(sent), key -> schedule(sent, true));
        } else {
            schedules.remove(Key.of(sent));
        }
    }

    boolean isInFlight(Alert alert) {
        return Key.of(alert).equals(inFlight);
    }

    /** Sends the repeat that has been due for the longest time, if there is one. */
    void sendIfDue(Destination destination) {
        if (inFlight != null || shared.nanos() < pausedUntilNanos) {
            return;
        }
        List<Delivery> pages = outbox.table().all().stream()
                .filter(each ->
                        each.isOpened() && !each.isRetired() && each.alert().pages())
                .toList();
        schedules
                .keySet()
                .retainAll(pages.stream().map(each -> Key.of(each.alert())).collect(Collectors.toSet()));
        Alert next = null;
        long earliest = Long.MAX_VALUE;
        for (Delivery each : pages) {
            Alert alert = each.alert();
            // A page without a schedule was accepted before a restart.
            Schedule schedule = schedules.computeIfAbsent(Key.of(alert), key -> schedule(alert, false));
            followFleet(alert, schedule);
            if (!each.isPending() && isDue(alert, schedule)) {
                Hold hold = outbox.holds().advance(schedule.holdTimer, alert);
                if (hold == Hold.NONE && schedule.dueNanos < earliest) {
                    next = alert;
                    earliest = schedule.dueNanos;
                }
            }
        }
        if (next != null) {
            send(next, destination);
        }
    }

    private Schedule schedule(Alert page, boolean first) {
        return new Schedule(shared.nanos() + FIRST.toNanos(), first, page.firedAt());
    }

    /** Counts from another agent's repeat, so that a successor continues the series. */
    private void followFleet(Alert page, Schedule schedule) {
        Instant repeatedAt = outbox.receipts().lastMark(page, REPEATED);
        if (repeatedAt.isAfter(schedule.sentAt)) {
            countFrom(repeatedAt, page, schedule);
        }
    }

    private void countFrom(Instant repeatedAt, Alert page, Schedule schedule) {
        long ageNanos =
                Math.max(0, Duration.between(repeatedAt, shared.clock().wall()).toNanos());
        schedule.dueNanos = shared.nanos() - ageNanos + (page.outage() ? OUTAGE_INTERVAL : OTHER_INTERVAL).toNanos();
        schedule.first = false;
        schedule.sentAt = repeatedAt;
        schedule.holdTimer.reset();
    }

    private boolean isDue(Alert page, Schedule schedule) {
        return shared.nanos() - schedule.dueNanos >= standbyDelay(page).toNanos()
                && isFiring(page)
                && (schedule.first || !shared.mayBeAcknowledged(page));
    }

    private Duration standbyDelay(Alert page) {
        Duration delay = shared.gate().standbyDelay(page.cluster());
        return delay.isZero() ? delay : delay.plus(OVERDUE);
    }

    /** Whether a condition that the page stands for pages now, outside a window and its recovery period. */
    private boolean isFiring(Alert page) {
        Set<Topic> reported = page.content().conditions().stream()
                .filter(each -> !page.outage() || Outages.isOutage(each))
                .map(IncidentCondition::topic)
                .collect(Collectors.toSet());
        return Stream.ofNullable(incidents.get(page.alias()))
                .flatMap(incident -> incident.conditions().stream())
                .anyMatch(each -> reported.contains(each.topic())
                        && each.severity().pages()
                        && each.unplanned()
                        && !each.recovering());
    }

    private void send(Alert page, Destination destination) {
        Schedule schedule = Objects.requireNonNull(schedules.get(Key.of(page)));
        schedule.dueNanos =
                shared.nanos() + RETRY.toNanos() - standbyDelay(page).toNanos();
        ClusterContext context = shared.context(page);
        context.conditions().barrier().run("message formatting", () -> {
            String body = outbox.receiver()
                    .integration()
                    .render(
                            page,
                            Integration.Occasion.REMINDER,
                            context,
                            shared.clock().wall());
            inFlight = Key.of(page);
            var unused =
                    transport.post(destination, body).onComplete(posted -> completed(page, schedule, posted.cause()));
        });
    }

    private void completed(Alert page, Schedule schedule, @Nullable Throwable error) {
        inFlight = null;
        outbox.recorder().repeated(page, error);
        Duration retryAfter = error instanceof DeliveryFailure failure ? failure.retryAfter() : Duration.ZERO;
        pausedUntilNanos = shared.nanos() + Math.max(SPACING.toNanos(), retryAfter.toNanos());
        crossed.ended(page, shared.nanos());
        // PagerDuty would reject a retry too, so it waits for the next interval.
        if (error == null || (error instanceof DeliveryFailure failure && failure.scope() == Scope.REJECTED)) {
            countFrom(shared.clock().wall().truncatedTo(ChronoUnit.MILLIS), page, schedule);
        }
        if (error == null) {
            outbox.receipts().mark(page, REPEATED, schedule.sentAt);
        }
    }
}
