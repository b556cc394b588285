package io.quorumwatch.face.notify;

import static io.quorumwatch.face.notify.Trouble.START;
import static io.quorumwatch.face.notify.Trouble.firing;
import static io.quorumwatch.face.notify.Trouble.planned;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class AlertmanagerOutboxTest {

    private final AlertmanagerOutbox outbox =
            new AlertmanagerOutbox(cluster -> ClusterContext.withoutLinks(cluster, Map.of()));

    private static Instant after(int seconds) {
        return START.plusSeconds(seconds);
    }

    /** What is told at this time, and that it has arrived. */
    private List<JsonObject> told(int second) {
        Notification next = Objects.requireNonNull(outbox.next(after(second)), "nothing is told");
        outbox.delivered(next, after(second));
        return new JsonArray(next.body()).stream().map(JsonObject.class::cast).toList();
    }

    private static String label(JsonObject alert, String name) {
        return alert.getJsonObject("labels").getString(name);
    }

    @Test
    void anIncidentIsOneAlertWithWhatAPersonHasToKnow() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).singleElement().satisfies(alert -> {
            assertThat(alert.getJsonObject("labels").getMap())
                    .containsOnlyKeys("alertname", "watched", "severity", "audience")
                    .containsEntry("watched", "kv")
                    .containsEntry("severity", "warning")
                    .containsEntry("audience", "on-call");
            assertThat(alert.getJsonObject("annotations").getMap())
                    .containsEntry("summary", "kv: quorum-margin")
                    .containsEntry("cause", "member-stopped on m2 (very likely)")
                    .containsEntry("next", "start m2")
                    .containsEntry("incident", "kv-1");
            assertThat(alert.getInstant("startsAt")).isEqualTo(START);
            assertThat(alert.getInstant("endsAt")).isEqualTo(START.plus(AlertmanagerOutbox.LASTS));
        });
    }

    @Test
    void itIsToldAgainEveryMinuteAndNotSooner() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        assertThat(outbox.next(after(59))).isNull();
        assertThat(told(60))
                .singleElement()
                .satisfies(alert -> assertThat(alert.getInstant("endsAt"))
                        .isEqualTo(after(60).plus(AlertmanagerOutbox.LASTS)));
    }

    @Test
    void whatHasNotArrivedIsToldAsItIsThen() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(outbox.next(after(0))).isNotNull();
        outbox.hear(Trouble.opened("lab"));
        assertThat(told(30)).extracting(alert -> label(alert, "watched")).containsExactly("kv", "lab");
    }

    @Test
    void aLouderIncidentIsAnotherAlertAndTheQuieterOneEnds() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        outbox.hear(Trouble.in("kv", 15, IncidentState.CHANGED, firing("quorum-lost", Severity.PAGE)));
        List<JsonObject> alerts = told(15);
        assertThat(alerts).extracting(alert -> label(alert, "severity")).containsExactly("page", "warning");
        assertThat(alerts.get(1).getInstant("endsAt")).isEqualTo(after(15));
        assertThat(told(75)).extracting(alert -> label(alert, "severity")).containsExactly("page");
    }

    @Test
    void itsEndIsToldOnceItHasArrived() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        outbox.hear(Trouble.opened("kv").closed(after(40)));
        assertThat(outbox.next(after(54)))
                .as("what Prometheus has of it is still to end")
                .isNull();
        assertThat(outbox.next(after(55))).isNotNull();
        assertThat(told(58))
                .singleElement()
                .satisfies(alert -> assertThat(alert.getInstant("endsAt"))
                        .isEqualTo(after(40).plus(AlertmanagerOutbox.LINGERS)));
        assertThat(outbox.next(after(500))).isNull();
    }

    @Test
    void anEndThatComesWhileItIsToldIsToldNext() {
        outbox.hear(Trouble.opened("kv"));
        Notification first = Objects.requireNonNull(outbox.next(after(0)));
        outbox.hear(Trouble.opened("kv").closed(after(40)));
        outbox.delivered(first, after(41));
        assertThat(told(55))
                .singleElement()
                .satisfies(alert -> assertThat(alert.getInstant("endsAt"))
                        .isEqualTo(after(40).plus(AlertmanagerOutbox.LINGERS)));
    }

    @Test
    void anAlertThatStandsAgainHasNotEnded() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        outbox.hear(Trouble.in("kv", 15, IncidentState.CHANGED, firing("quorum-lost", Severity.PAGE)));
        outbox.hear(Trouble.in("kv", 20, IncidentState.CHANGED, firing("quorum-margin", Severity.WARNING)));
        assertThat(told(20)).extracting(alert -> label(alert, "severity")).containsExactly("warning", "page");
    }

    @Test
    void whileNothingFiresAnyMoreAndItMayNotBeOverTheAlertStands() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        IncidentCondition calmed = firing("quorum-margin", Severity.WARNING).calmed();
        outbox.hear(Trouble.in("kv", 10, IncidentState.CHANGED, calmed));
        assertThat(outbox.next(after(10))).isNull();
        assertThat(told(60)).hasSize(1);
    }

    @Test
    void eachAudienceHasAnAlertOfItsOwn() {
        outbox.hear(Trouble.in(
                "kv",
                0,
                IncidentState.OPENED,
                firing("round-stall", Severity.PAGE),
                firing("attestation-expiring", Severity.WARNING),
                firing("escalation", Severity.PAGE)));
        assertThat(told(0))
                .extracting(alert -> label(alert, "audience") + " " + label(alert, "severity"))
                .containsExactlyInAnyOrder("on-call page", "tee-operator warning", "security page");
    }

    @Test
    void onlyAlertsAboutAUniverseShareTheScopeLabel() {
        outbox.hear(Trouble.in("a", 0, IncidentState.OPENED, firing("universe-incident", Severity.PAGE)));
        outbox.hear(Trouble.in("b", 0, IncidentState.OPENED, firing("universe-incident", Severity.PAGE)));
        outbox.hear(Trouble.in("c", 0, IncidentState.OPENED, firing("quorum-lost", Severity.PAGE)));
        assertThat(told(0))
                .filteredOn(alert -> "universe".equals(label(alert, "scope")))
                .extracting(alert -> label(alert, "watched"))
                .containsExactly("a", "b");
    }

    @Test
    void aPageThatTheUniverseSpeaksForIsAWarning() {
        IncidentCondition held =
                new IncidentCondition("round-stall", null, Severity.PAGE, START, true, HeldBackBy.UNIVERSE_INCIDENT);
        outbox.hear(Trouble.in("kv", 0, IncidentState.OPENED, held));
        assertThat(told(0)).extracting(alert -> label(alert, "severity")).containsExactly("warning");
    }

    @Test
    void whatIsPartOfDeclaredWorkIsNoAlertUntilTheWorkIsToBeOver() {
        outbox.hear(Trouble.in("kv", 0, IncidentState.OPENED, planned("member-down", Severity.WARNING)));
        assertThat(outbox.next(after(0))).isNull();
        outbox.hear(Trouble.in("kv", 60, IncidentState.CHANGED, firing("member-down", Severity.WARNING)));
        assertThat(told(60)).hasSize(1);
    }

    @Test
    void besideDeclaredWorkOnlyTheRestIsTold() {
        outbox.hear(Trouble.in(
                "kv",
                0,
                IncidentState.OPENED,
                planned("quorum-lost", Severity.PAGE),
                firing("member-down", Severity.WARNING)));
        assertThat(told(0)).singleElement().satisfies(alert -> {
            assertThat(label(alert, "severity")).isEqualTo("warning");
            assertThat(alert.getJsonObject("annotations").getString("summary")).isEqualTo("kv: member-down");
        });
    }

    @Test
    void anAlertEndsWhenWhatItIsAboutIsDeclaredToBeWork() {
        outbox.hear(Trouble.opened("kv"));
        assertThat(told(0)).hasSize(1);
        outbox.hear(Trouble.in("kv", 30, IncidentState.CHANGED, planned("quorum-margin", Severity.WARNING)));
        assertThat(told(45))
                .singleElement()
                .satisfies(alert -> assertThat(alert.getInstant("endsAt"))
                        .isEqualTo(after(30).plus(AlertmanagerOutbox.LINGERS)));
    }
}
