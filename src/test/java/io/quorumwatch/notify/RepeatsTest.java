package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.ModelLink.Latency;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An open page is repeated to PagerDuty, which is a model. */
class RepeatsTest {

    private static final IncidentCondition DOWN = Trouble.firing(Outage.CONDITION, Severity.PAGE);

    private Simulation world;
    private OnCallPerson person;
    private Instant pagedAt;

    private void begin(int agents, String... clusters) {
        world = new Simulation(agents, clusters);
        world.configure(world.pagerDuty.config());
        person = new OnCallPerson(world);
        pagedAt = world.time.wall();
    }

    private void page(int agents, IncidentCondition condition) {
        begin(agents, "kv");
        world.fire("kv", condition);
        world.advance(5);
    }

    /** Lets the minutes pass, and returns the minute after the page of each repeat so far. */
    private List<Long> repeatsAfter(int minutes) {
        world.advance(minutes * 60);
        return world.pagerDuty.repeats.stream()
                .map(each -> Duration.between(pagedAt, each.at()).toMinutes())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anOutageIsRepeatedAfterOneMinuteAndThenEveryFive(int agents) {
        page(agents, DOWN);

        assertThat(repeatsAfter(17)).containsExactly(1L, 6L, 11L, 16L);
        assertThat(person.byPagerDuty).hasSize(1);
    }

    @Test
    void anotherPageIsRepeatedEveryHour() {
        page(1, Trouble.BREACH);

        assertThat(repeatsAfter(125)).containsExactly(1L, 61L, 121L);
    }

    @Test
    void aSuccessorContinuesTheSeries() {
        page(3, DOWN);
        world.advance(180);

        world.kill(world.agent());

        assertThat(repeatsAfter(9)).containsExactly(1L, 6L, 11L);
    }

    @Test
    void aStandbyRepeatsForAFirstAgentThatCannotReachPagerDuty() {
        page(3, DOWN);

        world.agent().link.cut = true;

        assertThat(repeatsAfter(7)).containsExactly(6L);
    }

    @Test
    void anAcknowledgementPausesAllRepeatsButTheFirst() {
        page(1, DOWN);
        world.agent().activity.acknowledge(world.open.get("kv"), "", "", world.time.wall());
        assertThat(repeatsAfter(10)).containsExactly(1L);

        world.restart(world.agent());
        assertThat(repeatsAfter(10)).containsExactly(1L);

        assertThat(world.agent().activity.unacknowledge(world.open.get("kv"), "", "", world.time.wall()))
                .isTrue();
        assertThat(repeatsAfter(1)).containsExactly(1L, 20L);
    }

    static Stream<IncidentCondition> conditionsThatDoNotPageNow() {
        return Stream.of(
                Trouble.planned(DOWN),
                new IncidentCondition(Outage.CONDITION, null, Severity.PAGE, Trouble.START, true, null, false, true));
    }

    @ParameterizedTest
    @MethodSource("conditionsThatDoNotPageNow")
    void aPageInAWindowOrInItsRecoveryPeriodIsNotRepeated(IncidentCondition condition) {
        page(1, DOWN);
        world.fire("kv", condition);
        world.advance(45);
        world.pagerDuty.closeByHand(world.pagerDuty.last());

        world.advance(600);

        assertThat(person.byPagerDuty).hasSize(1);
    }

    @Test
    void aStoredPageWithoutItsIncidentIsNotRepeated() {
        page(1, DOWN);
        world.open.clear();
        world.notReady.add("kv");

        world.restart(world.agent());

        assertThat(repeatsAfter(10)).isEmpty();
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void aDroppedTriggerAndAnAlertThatWasClosedByHandWakeThePerson() {
        begin(1, "kv");
        world.pagerDuty.mode = Mode.DROPS_TRIGGERS;
        world.fire("kv", DOWN);
        world.advance(30);
        world.pagerDuty.mode = Mode.WORKS;
        world.advance(35);
        assertThat(person.byPagerDuty).hasSize(1);

        world.pagerDuty.closeByHand(world.pagerDuty.last());
        world.advance(300);
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @Test
    void repeatsAreTwoSecondsApartAndLetAPagePass() {
        List<String> clusters = IntStream.range(0, 21).mapToObj(i -> "c" + i).toList();
        begin(1, clusters.toArray(String[]::new));
        clusters.subList(0, 20).forEach(cluster -> world.fire(cluster, DOWN));
        world.advance(75);
        world.pagerDuty.skipNews();

        world.fire("c20", DOWN);
        world.advance(1);
        assertThat(world.pagerDuty.news()).containsExactly("c20 page");

        world.advance(100);
        List<Message> repeats = world.pagerDuty.repeats;
        assertThat(repeats).hasSize(21);
        for (int i = 1; i < repeats.size(); i++) {
            assertThat(repeats.get(i).at())
                    .isAfterOrEqualTo(repeats.get(i - 1).at().plusSeconds(2));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 429, 503})
    void aFailedRepeatDelaysNothingAndIsNoFailureOfTheReceiver(int status) {
        begin(1, "kv", "lab");
        world.fire("kv", DOWN);
        world.settle();
        world.pagerDuty.refused.put("kv", status);
        world.advance(200);
        assertThat(world.pagerDuty.requests).isGreaterThan(1);
        assertThat(world.agent().failing).isEmpty();

        world.fire("lab", DOWN);
        world.advance(1);

        assertThat(world.pagerDuty.news()).containsExactly("lab page");
    }

    @Test
    void aResolutionDoesNotOvertakeASlowRepeat() {
        page(1, DOWN);
        world.agent().link.latency = () -> new Latency(8000, 9000);
        world.advance(59);
        world.agent().link.latency = () -> new Latency(0, ModelLink.USUAL_MILLIS);

        world.recover("kv");

        assertThat(repeatsAfter(1)).containsExactly(1L);
        assertThat(world.pagerDuty.open()).isEmpty();
        assertThat(person.byPagerDuty).hasSize(1);
    }
}
