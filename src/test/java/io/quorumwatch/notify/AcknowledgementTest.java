package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An acknowledgement stops reminders and nothing else. Each history also runs in a second world, in which nobody acknowledges. */
@Tag("simulation")
class AcknowledgementTest {

    private static final int PERIOD_SECONDS = 60;

    private enum Change {
        MEMBER_FAILS,
        OTHER_FAULT_PAGES,
        NEW_OUTAGE,
        RELAPSE,
        ESCALATION,
        NEW_INCIDENT,
        PAGE_RETURNS,
        MEMBER_RETURNS,
        RESTART,
        HANDOVER
    }

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void remindersStopUntilTheIncidentGetsWorse(long seed) {
        Random random = new Random(seed);
        int agents = seed % 2 == 0 ? 1 : 3;
        History acknowledged = new History(agents);
        History control = new History(agents);
        List<Change> changes = new ArrayList<>(List.of(Change.values()));
        Collections.shuffle(changes, random);
        for (Change change : changes) {
            Simulation world = acknowledged.world;
            world.agents
                    .get(random.nextInt(agents))
                    .activity
                    .acknowledge(world.open.get("kv"), "ann", "", world.time.wall());
            int pause = 2 + random.nextInt(PERIOD_SECONDS);
            boolean worse = !Set.of(Change.MEMBER_RETURNS, Change.RESTART, Change.HANDOVER)
                    .contains(change);

            assertThat(control.remindsAfter(pause, change)).isTrue();
            assertThat(acknowledged.remindsAfter(pause, change))
                    .as("%s of %s", change, changes)
                    .isEqualTo(worse);
            assertThat(world.pagerDuty.messages).isNotEmpty().isEqualTo(control.world.pagerDuty.messages);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void remindersResumeAfterAnExpiryOrAWithdrawal(boolean expires) {
        History history = new History(3);
        Simulation world = history.world;
        IncidentActivity activity = world.agents.get(2).activity;
        activity.acknowledge(
                world.open.get("kv"), "ann", "", world.time.wall(), Duration.ofSeconds(4 * PERIOD_SECONDS));
        assertThat(history.remindsAfter(5, Change.MEMBER_RETURNS)).isFalse();
        world.advance(PERIOD_SECONDS);

        if (expires) {
            activity.expire(world.time.wall());
        } else {
            assertThat(activity.unacknowledge(world.open.get("kv"), "bob", "", world.time.wall()))
                    .isTrue();
        }

        assertThat(history.remindsAfter(0, Change.MEMBER_RETURNS)).isTrue();
    }

    @Test
    void remindersWaitAtMostAMinuteForTheAcknowledgementsToLoad() {
        Simulation world = new History(1).world;
        world.advance(PERIOD_SECONDS - 10);
        world.restart(world.agent());
        world.agent().activity.setLoading(true);
        int before = world.slack.messages.size();

        world.advance(58);
        assertThat(world.slack.messages).hasSize(before);
        world.advance(5);
        assertThat(world.slack.last().json().getString("text")).startsWith("Reminder");
    }

    @Test
    void slackGetsANewOutageAtOnce() {
        History history = new History(1);
        Simulation world = history.world;
        world.agent().activity.acknowledge(world.open.get("kv"), "ann", "", world.time.wall());
        world.settle();

        history.apply(Change.ESCALATION);

        assertThat(world.slack.news()).containsExactly("kv page");
    }

    @Test
    void theTimelineNamesEachReceiverOnceForASteadyPage() {
        Simulation world = new Simulation(1, "kv");
        world.fire("kv", Trouble.OUTAGE);
        world.advance(200);

        assertThat(world.agent().activity.eventsOf(world.open.get("kv").id()))
                .allMatch(event -> event.detail().equals("Firing (page)"))
                .extracting(IncidentEvent::subject)
                .containsExactlyInAnyOrder(
                        "slack.test (slack)",
                        "pagerduty.test (pagerduty)",
                        "webhook.test (webhook)",
                        "alertmanager.test (alertmanager)");
    }

    /** A cluster that is down after each change. */
    private static final class History {

        final Simulation world;
        private final Set<IncidentCondition> faults = new LinkedHashSet<>(List.of(down("m0"), down("m1")));
        private IncidentDraft incident;
        private Outage outage;
        private int outages = 1;

        History(int agents) {
            world = new Simulation(agents, "kv");
            world.configure(
                    world.slack.config().withTiming(Duration.ZERO, Duration.ofSeconds(PERIOD_SECONDS)),
                    world.pagerDuty.config());
            incident = IncidentDraft.withOwnId(world);
            outage = Outage.starting(incident.openedAt, true);
            publish(Severity.PAGE);
        }

        boolean remindsAfter(int pause, Change change) {
            world.advance(pause);
            int before = world.slack.messages.size();
            apply(change);
            world.advance(3 * PERIOD_SECONDS);
            return world.slack.messages.stream()
                    .skip(before)
                    .anyMatch(message -> message.json().getString("text").startsWith("Reminder"));
        }

        void apply(Change change) {
            Instant now = world.time.wall();
            switch (change) {
                case MEMBER_FAILS -> {
                    faults.add(down("m2"));
                    publish(Severity.PAGE);
                    faults.remove(down("m2"));
                }
                case OTHER_FAULT_PAGES -> faults.add(Trouble.BREACH);
                case NEW_OUTAGE -> outage = Outage.starting(now, true);
                case RELAPSE -> outages++;
                case ESCALATION -> outage = outage.escalated(true, now);
                case NEW_INCIDENT -> {
                    world.recover("kv");
                    world.advance(5);
                    incident = IncidentDraft.withOwnId(world);
                }
                case PAGE_RETURNS -> publish(Severity.WARNING);
                case MEMBER_RETURNS -> faults.remove(down("m1"));
                case RESTART -> world.agents.forEach(world::restart);
                case HANDOVER -> {
                    world.kill(world.agent());
                    world.advance(PERIOD_SECONDS + 20);
                    world.start(world.agent());
                }
            }
            publish(Severity.PAGE);
        }

        private void publish(Severity severity) {
            List<IncidentCondition> conditions = severity.pages()
                    ? Stream.concat(Stream.of(Trouble.firing(Outage.CONDITION, severity)), faults.stream())
                            .toList()
                    : List.of(down("m0"));
            Impact.Service service = severity.pages() ? Impact.Service.NOT_SERVING : Impact.Service.SERVING;
            incident.durations = new Durations(9000, 9000, 0, outages);
            incident.outage = outage;
            incident.publish(
                    severity,
                    conditions,
                    List.of(Trouble.cause("member-stopped", "Start it.")),
                    new Impact(service, Map.of()));
            world.advance(2);
        }

        private static IncidentCondition down(String member) {
            return new IncidentCondition("member-down", member, Severity.WARNING, Trouble.START, true, null);
        }
    }
}
