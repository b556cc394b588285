package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.notify.ModelLink.Latency;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What one agent sends to Alertmanager again, although another agent may have changed it there. */
class ReturningAgentTest {

    private final Simulation world = new Simulation(1, "kv");
    private final ModelReceiver alertmanager = world.alertmanager;

    private void page() {
        world.fire("kv", Trouble.OUTAGE);
        world.advance(5);
        alertmanager.skipNews();
    }

    private void returnWithoutAScrapeAfter(int seconds) {
        world.kill(world.agent());
        world.advance(seconds);
        world.agent().confirms = (cluster, condition) -> false;
        world.start(world.agent());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 300})
    void anAcceptedAlertWaitsUntilAScrapeConfirmsIt(int awaySeconds) {
        page();
        returnWithoutAScrapeAfter(awaySeconds);
        world.advance(20);
        assertThat(alertmanager.news()).isEmpty();

        world.agent().confirms = (cluster, condition) -> true;
        world.advance(2);
        assertThat(alertmanager.news()).containsExactly("kv page");
    }

    @Test
    void itWaitsAtMost45Seconds() {
        page();
        returnWithoutAScrapeAfter(10);
        world.advance(44);
        assertThat(alertmanager.news()).isEmpty();

        world.advance(2);
        assertThat(alertmanager.news()).containsExactly("kv page");
    }

    @ParameterizedTest
    @CsvSource({"0, 195, false", "0, 230, false", "0, 215, true", "200, 10, false"})
    void itNeverExpiresInTheHold(int unavailableSeconds, int awaySeconds, boolean refusesGet) {
        page();
        alertmanager.mode = Mode.UNAVAILABLE;
        world.advance(unavailableSeconds);
        alertmanager.mode = Mode.WORKS;
        alertmanager.refusesGet = refusesGet;

        returnWithoutAScrapeAfter(awaySeconds);

        for (int second = 0; second < 60; second++) {
            world.advance(1);
            assertThat(alertmanager.open()).anyMatch(each -> each.cluster().equals("kv"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndeliveredPageDoesNotWait(boolean followsWarning) {
        if (followsWarning) {
            world.fire("kv", Trouble.WARNING);
            world.settle();
        }
        alertmanager.mode = Mode.DOWN;
        page();
        alertmanager.mode = Mode.WORKS;

        returnWithoutAScrapeAfter(10);
        world.advance(1);

        assertThat(alertmanager.news()).contains("kv page");
    }

    @Test
    void aPageThatReplacesAHeldWarningDoesNotWait() {
        world.fire("kv", Trouble.WARNING);
        world.settle();
        returnWithoutAScrapeAfter(10);
        world.advance(2);

        world.fire("kv", Trouble.OUTAGE);
        world.advance(1);

        assertThat(alertmanager.news()).contains("kv page");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEndIsRepeatedToAnAlertmanagerThatHasRestarted(boolean refusesGet) {
        page();
        world.recover("kv");
        world.advance(20);
        alertmanager.refusesGet = refusesGet;

        for (int minute = 0; minute < 4; minute++) {
            alertmanager.forget();
            alertmanager.skipNews();
            world.advance(61);
            assertThat(alertmanager.news()).containsExactly("kv resolved");
        }
    }

    @Test
    void anEndIsRepeatedIfTheAgentsOwnLateRequestHasReopenedTheAlert() {
        world.agent().link.latency = () -> new Latency(25_000, 25_000);
        world.fire("kv", Trouble.OUTAGE);
        world.advance(1);
        world.agent().link.latency = () -> new Latency(0, ModelLink.USUAL_MILLIS);
        world.recover("kv");
        world.advance(30);
        assertThat(alertmanager.news()).endsWith("kv resolved", "kv page");

        world.advance(60);

        assertThat(alertmanager.open()).isEmpty();
    }

    private void pauseFor(int seconds) {
        world.agent().paused = true;
        world.advance(seconds);
        world.agent().paused = false;
    }

    @ParameterizedTest
    @ValueSource(ints = {70, 300})
    void afterALongPauseOnlyANewScrapeConfirmsAnAcceptedAlert(int seconds) {
        page();
        world.agent().scrapedSince = (cluster, time) -> false;
        pauseFor(seconds);
        world.advance(20);
        assertThat(alertmanager.news()).isEmpty();

        world.agent().scrapedSince = (cluster, time) -> true;
        world.advance(2);
        assertThat(alertmanager.news()).containsExactly("kv page");
    }

    @Test
    void anOutageThatEndedInAPauseDoesNotPageAgain() {
        page();
        world.agent().confirms = (cluster, condition) -> false;
        pauseFor(300);
        world.advance(15);
        world.recover("kv");
        world.advance(120);

        assertThat(alertmanager.news()).containsOnly("kv resolved");
    }

    @Test
    void furtherPausesDoNotExtendTheHold() {
        page();
        world.agent().confirms = (cluster, condition) -> false;
        pauseFor(300);
        for (int pause = 0; pause < 3; pause++) {
            world.advance(1);
            pauseFor(16);
        }
        world.advance(1);

        assertThat(alertmanager.news()).containsExactly("kv page");
    }

    @Test
    void shortPausesHoldNothing() {
        page();
        world.agent().confirms = (cluster, condition) -> false;
        for (int pause = 0; pause < 5; pause++) {
            pauseFor(12);
            world.advance(1);
        }

        assertThat(alertmanager.news()).containsExactly("kv page");
    }

    @Test
    void aPauseHoldsNoUndeliveredPage() {
        alertmanager.mode = Mode.DOWN;
        page();
        world.agent().confirms = (cluster, condition) -> false;
        pauseFor(60);
        alertmanager.mode = Mode.WORKS;
        world.advance(2);

        assertThat(alertmanager.news()).contains("kv page");
    }

    @Test
    void anEndIsNotDatedInTheFutureAfterTheClockStepsBack() {
        page();
        world.recover("kv");
        world.advance(20);
        world.agent().clockOffset = Duration.ofMinutes(-10);
        int before = alertmanager.messages.size();

        world.fire("kv", Trouble.WARNING);
        world.advance(200);

        assertThat(alertmanager.messages.subList(before, alertmanager.messages.size()))
                .filteredOn(each -> !each.json().getJsonObject("annotations").containsKey("unresolved"))
                .isNotEmpty()
                .allSatisfy(end -> assertThat(end.json().getInstant("endsAt"))
                        .isBefore(end.at().minus(Duration.ofMinutes(10))));
    }

    @Test
    void aPageWaitsForALookupAtMostAsLongAsForAnyRequest() {
        page();
        world.recover("kv");
        world.advance(20);
        AtomicInteger lookups = new AtomicInteger();
        world.agent().link.latency =
                () -> new Latency(0, lookups.getAndIncrement() == 0 ? 60_000 : ModelLink.USUAL_MILLIS);
        while (lookups.get() == 0) {
            world.advance(1);
        }
        alertmanager.skipNews();

        world.fire("kv", Trouble.OUTAGE);
        world.advance(11);

        assertThat(alertmanager.news()).contains("kv page");
    }

    @Test
    void aSlowAlertmanagerGetsNoRepeatedEndOfAnotherAgentsPage() {
        page();
        JsonObject shared = alertmanager.last().json().copy();
        world.agent().link.latency = () -> new Latency(0, 3_000);
        world.recover("kv");
        world.advance(20);
        assertThat(alertmanager.open()).isEmpty();
        alertmanager.skipNews();

        for (int minute = 0; minute < 6; minute++) {
            world.advance(5);
            sendAsAnotherAgent(shared);
            world.advance(55);
        }

        assertThat(alertmanager.news()).containsOnly("kv page");
    }

    private void sendAsAnotherAgent(JsonObject alert) {
        Instant now = world.time.wall();
        Receiver receiver = ReceiverFactory.create("peer", alertmanager.config());
        String body = JsonArray.of(alert.copy().put("endsAt", now.plus(Duration.ofMinutes(4))))
                .encode();
        Destination destination =
                new Destination(receiver, URI.create(receiver.config().url()), "");
        assertThat(alertmanager.post(destination, body, now, false).succeeded()).isTrue();
    }

    @Test
    void aLookupDoesNotTakeEveryConnectionThatWorks() {
        world.fire("kv", Trouble.WARNING);
        world.settle();
        page();
        AtomicInteger connections = new AtomicInteger();
        world.agent().link.resetsConnection =
                receiver -> receiver.equals(alertmanager) && connections.incrementAndGet() % 2 == 0;

        world.advance(280);

        assertThat(alertmanager.open()).anyMatch(each -> each.cluster().equals("kv"));
    }
}
