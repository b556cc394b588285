package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.BREACH;
import static io.quorumwatch.notify.Trouble.OUTAGE;
import static io.quorumwatch.notify.Trouble.WARNING;
import static io.quorumwatch.notify.Trouble.planned;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.alertmanager.AlertmanagerIntegration;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which changes of an incident or of the configuration reach which receiver. */
@Tag("simulation")
class AlertChangesTest {

    private final Simulation world = new Simulation(1, "kv", "lab");

    private void fire(IncidentCondition... conditions) {
        world.fire("kv", conditions);
        world.advance(35);
    }

    private void recover() {
        world.recover("kv");
        world.advance(30);
    }

    private void assertNothingIsOpen() {
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).isEmpty());
    }

    @Test
    void aSecondOutageWithinOneIncidentPagesAgain() {
        fire(WARNING);
        fire(OUTAGE, WARNING);
        fire(OUTAGE.calmed(), WARNING);
        assertThat(world.alertmanager.open()).extracting(Message::toString).containsExactly("kv warning");
        fire(OUTAGE, WARNING);
        assertThat(world.alertmanager.open()).extracting(Message::toString).containsExactly("kv page");
        recover();

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved", "kv page", "kv resolved");
        assertThat(world.slack.news()).containsExactly("kv warning", "kv page", "kv warning", "kv page", "kv resolved");
        assertThat(world.webhook.messages)
                .extracting(each -> each.json().getString("state"))
                .containsExactly("opened", "changed", "changed", "changed", "resolved");
        assertNothingIsOpen();
    }

    @Test
    void aSymptomThatComesOrGoesIsNoNews() {
        IncidentCondition lagging = Trouble.firing("member-lagging", Severity.WARNING);
        fire(WARNING, lagging);
        fire(WARNING);
        fire(WARNING, lagging);

        assertThat(world.slack.news()).containsExactly("kv warning");
        assertThat(world.webhook.news()).containsExactly("kv warning");
        assertThat(world.pagerDuty.news()).isEmpty();
    }

    @Test
    void alertsStayOpenWhileTheIncidentWaitsForEvidenceOfRecovery() {
        fire(OUTAGE);
        fire(OUTAGE.calmed());
        world.advance(600);

        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).hasSize(1));
    }

    @Test
    void aWindowKeepsAnOpenPageOpenAndItsEndNotifiesAgain() {
        fire(OUTAGE);
        world.settle();

        fire(planned(OUTAGE));
        fire(planned(Trouble.firing("leader-absent", Severity.CRITICAL)));
        world.advance(600);
        assertThat(world.alertmanager.news()).containsOnly("kv page");
        assertThat(world.pagerDuty.news()).isEmpty();
        assertThat(world.slack.news()).isEmpty();

        fire(planned(OUTAGE));
        fire(OUTAGE);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
        assertThat(world.slack.news()).containsExactly("kv page");
    }

    @Test
    void symptomsThatLeaveTheirWindowDuringAPagedOutageAreNoNews() {
        IncidentCondition notReady = Trouble.firing("cluster-not-ready", Severity.PAGE);
        fire(notReady, WARNING);
        fire(notReady, planned(WARNING));
        fire(notReady, WARNING);

        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.webhook.messages).hasSize(1);
    }

    @Test
    void aWindowDoesNotEscalateAnOpenWarning() {
        fire(WARNING);
        fire(planned(OUTAGE), planned(WARNING));
        recover();

        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
        assertThat(world.pagerDuty.news()).isEmpty();
        assertThat(world.alertmanager.news()).doesNotContain("kv page");
    }

    @Test
    void aFaultThatBeginsAndEndsInAWindowIsSilent() {
        fire(planned(OUTAGE));
        recover();

        assertThat(world.receivers).allSatisfy(each -> assertThat(each.messages).isEmpty());
    }

    @Test
    void onlyWhatAWindowDoesNotCoverOpensAnAlert() {
        fire(planned(OUTAGE));
        fire(planned(OUTAGE), WARNING);

        assertThat(world.webhook.last().json().getString("state")).isEqualTo("opened");
        assertThat(world.alertmanager.last().json().getJsonObject("annotations").getString("conditions"))
                .contains("member-down")
                .doesNotContain("quorum-lost");
        assertThat(world.pagerDuty.news()).isEmpty();
    }

    @Test
    void aPageThatTheUniversePagesForIsAWarning() {
        fire(Trouble.inhibited(OUTAGE, HeldBackBy.UNIVERSE_INCIDENT));
        world.fire("lab", Trouble.firing("universe-incident", Severity.PAGE));
        world.advance(5);

        assertThat(world.pagerDuty.news()).containsExactly("lab page");
        assertThat(world.alertmanager.open())
                .extracting(
                        each -> each + " " + each.json().getJsonObject("labels").getString("scope"))
                .containsExactlyInAnyOrder("kv warning null", "lab page universe");
    }

    @Test
    void pagerDutyGetsOneAlertPerAudience() {
        fire(OUTAGE, BREACH);
        assertThat(world.pagerDuty.open())
                .extracting(Message::keyForm)
                .containsExactly("a quorumwatch/kv/TIME", "a quorumwatch/kv/security/TIME");

        fire(BREACH);
        assertThat(world.pagerDuty.open())
                .extracting(Message::keyForm)
                .containsExactly("a quorumwatch/kv/security/TIME");
        assertThat(world.slack.last().json().encode()).contains("Resolved: kv", "still open");
    }

    @Test
    void anAlternatingDiagnosisIsSentOnceAndAgainWhenItHasSettled() {
        for (int i = 0; i < 35; i++) {
            String step = i % 2 == 0 ? "Check the certificate, " + i + " s old." : "Search the log.";
            world.diagnose("kv", Trouble.cause(i % 2 == 0 ? "unknown" : "network-slow", step), OUTAGE);
            world.advance(5);
        }
        assertThat(List.of(world.webhook, world.slack, world.pagerDuty))
                .allSatisfy(each -> assertThat(each.news()).hasSize(2));

        world.advance(3600);
        assertThat(world.webhook.news()).hasSize(1);
        assertThat(world.webhook.last().json().encode()).contains("Check the certificate");
    }

    @Test
    void aWebhookGetsNoMinorChangesButEachAudiencesPageAtOnce() {
        for (int i = 0; i < 45; i++) {
            world.fire("kv", OUTAGE, Trouble.firing(i % 2 == 0 ? "member-lagging" : "member-down", Severity.WARNING));
            world.advance(1);
        }
        assertThat(world.webhook.news()).hasSize(1);

        world.fire("kv", OUTAGE, BREACH);
        world.advance(1);
        assertThat(world.webhook.last().json().encode()).contains("escalation");

        world.fire("kv", OUTAGE, BREACH);
        world.recover("kv");
        world.advance(1);
        assertThat(world.webhook.open()).isEmpty();
    }

    @Test
    void aDestructiveStepIsWithdrawnAtOnce() {
        RankedCause harmless = Trouble.cause("data-corrupted", "Wait.");
        List<String> none = List.of();
        RankedCause destructive = new RankedCause(
                harmless.cause(),
                harmless.likelihood(),
                harmless.subjects(),
                harmless.supporting(),
                none,
                none,
                "Delete the data of m2.",
                none,
                false,
                null,
                true,
                false,
                none,
                true,
                null);
        for (RankedCause cause : List.of(destructive, harmless, destructive, harmless)) {
            world.diagnose("kv", cause, OUTAGE);
            world.advance(5);
        }

        assertThat(List.of(world.webhook, world.slack, world.pagerDuty)).allSatisfy(each -> {
            assertThat(each.news()).hasSize(2);
            assertThat(each.last().json().encode()).contains("Wait.");
        });
    }

    @Test
    void aFlappingFaultIsAnnouncedOnce() {
        IncidentCondition flapping =
                Records.condition("quorum-lost", null, Severity.PAGE, Trouble.START, true, null, true);
        fire(flapping);
        fire(flapping);

        assertThat(world.slack.news()).hasSize(1);
        assertThat(world.slack.last().json().encode()).contains("has occurred more than once");
    }

    @Test
    void aFlappingSymptomOfALastingFaultIsNotCalledItsReturn() {
        fire(
                new IncidentCondition("partition", null, Severity.PAGE, Trouble.START.minusSeconds(60), true, null),
                Records.condition("member-lagging", "m2", Severity.WARNING, Trouble.START, true, null, true));

        assertThat(world.slack.last().json().encode()).doesNotContain("has occurred more than once");
    }

    @Test
    void aFaultThatFollowsAFlappingOneIsNotCalledItsReturn() {
        world.diagnose(
                "kv",
                Trouble.cause("apply-stalled", "Check the disk."),
                Records.condition(
                        "member-down", "m2", Severity.WARNING, Trouble.START.minusSeconds(60), true, null, true),
                new IncidentCondition("apply-stalled", "m2", Severity.PAGE, Trouble.START, true, null));
        world.advance(5);

        assertThat(world.slack.last().json().encode()).doesNotContain("has occurred more than once");
    }

    @Test
    void aRenamedClusterKeepsItsAlertsAcrossARestart() {
        fire(OUTAGE);
        world.settle();
        Incident before = world.open.get("kv");

        world.unwatch("kv");
        world.watch(Simulation.plan("store", Map.of()));
        world.open.put("store", before);
        world.fire("store", OUTAGE);
        world.advance(30);
        world.restart(world.agent());
        world.advance(300);
        assertThat(world.pagerDuty.news()).isEmpty();
        assertThat(world.slack.news()).isEmpty();
        assertThat(world.alertmanager.news()).containsOnly("kv page");
        assertThat(world.webhook.last().json().getString("watched")).isEqualTo("store");

        world.recover("store");
        world.advance(30);
        assertThat(world.pagerDuty.news()).containsExactly("kv resolved");
        assertThat(world.alertmanager.open()).isEmpty();
    }

    @Test
    void aNewClusterWithARenamedOnesNameGetsItsOwnAlert() {
        fire(OUTAGE);
        world.open.put("lab", world.open.remove("kv"));
        world.fire("lab", OUTAGE);
        world.advance(5);
        fire(OUTAGE);
        assertThat(world.pagerDuty.open()).hasSize(2);

        recover();
        assertThat(world.pagerDuty.open()).extracting(Message::keyForm).containsExactly("a quorumwatch/kv/TIME");
    }

    @Test
    void aRemovedClustersResolutionSaysSoAndKeepsItsLabels() {
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        fire(OUTAGE);
        Incident incident = world.open.get("kv");

        world.unwatch("kv");
        world.publish(incident.closed(world.time.wall()));
        world.advance(30);

        assertNothingIsOpen();
        assertThat(world.slack.last().json().encode()).contains("was removed", "team=storage");
        assertThat(world.webhook.last().json().getString("resolution")).isEqualTo("removed");
    }

    @Test
    void aChangedRoutingKeyIsTriggeredAndBothAlertsResolveWithTheFault() {
        fire(OUTAGE);
        world.pagerDuty.routingKey = "b".repeat(32);
        world.advance(120);
        assertThat(world.pagerDuty.open())
                .extracting(Message::keyForm)
                .containsExactly("a quorumwatch/kv/TIME", "b quorumwatch/kv/TIME");

        recover();
        assertNothingIsOpen();
    }

    @Test
    void aNewReceiverGetsWhatIsOpenAndTheOthersGetNothing() {
        world.configure(world.slack.config());
        fire(OUTAGE);
        world.settle();

        world.configure(world.webhook.config(), world.slack.config());
        world.advance(5);

        assertThat(world.webhook.last().json().getString("state")).isEqualTo("opened");
        assertThat(world.slack.news()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBHOOK", "SLACK", "PAGERDUTY"})
    void aMatchSelectsAlertsAndAnOpenOneIsFollowedToItsEnd(Kind kind) {
        ModelReceiver receiver = world.receiver(kind);
        ReceiverConfig all = receiver.config();
        ReceiverMatch match = new ReceiverMatch(Set.of(), Map.of("team", Set.of("storage")), Set.of("security"));
        world.configure(Records.receiverConfig(kind, all.url(), null, all.access(), null, all.minSeverity(), match));
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        world.fire("lab", BREACH);
        fire(OUTAGE);
        assertThat(receiver.news()).isEmpty();

        fire(OUTAGE, BREACH);
        world.watch(Simulation.plan("kv", Map.of("team", "network")));
        world.advance(30);
        assertThat(receiver.news()).containsExactly("kv page");

        recover();
        assertThat(receiver.news()).containsExactly("kv resolved");
    }

    @Test
    void everyMessageLinksToTheIncidentAndTheRunbook() {
        fire(OUTAGE);

        assertThat(world.receivers)
                .allSatisfy(each -> assertThat(each.last().json().encode())
                        .contains(
                                "https://watch.test/#/incidents/kv-",
                                "https://watch.test/runbook/kv#cause-member-stopped"));
    }

    @Test
    void anAlertmanagerAlertIsRefreshedEveryMinuteAndFollowsItsLabels() {
        fire(WARNING);
        Message first = world.alertmanager.last();
        assertThat(first.json().getJsonObject("labels").getMap())
                .containsOnlyKeys("alertname", "watched", "severity", "audience", "alert_episode");
        assertThat(first.json().getJsonObject("annotations").getMap())
                .containsEntry("cause", "member-stopped on m2 (proven)")
                .containsEntry("next", "start m2");
        assertThat(first.json().getInstant("endsAt")).isEqualTo(first.at().plus(AlertmanagerIntegration.EXPIRY));
        world.advance(100);
        assertThat(world.alertmanager.news()).hasSize(3);

        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        world.advance(1);
        assertThat(world.alertmanager.news()).containsExactly("kv warning", "kv resolved");
        assertThat(world.alertmanager.open())
                .singleElement()
                .extracting(Message::key)
                .asString()
                .contains("storage");
    }

    @Test
    void anAlertmanagerResolutionLingersAndIsRepeatedForFiveMinutes() {
        fire(OUTAGE);
        world.settle();

        world.recover("kv");
        world.advance(14);
        assertThat(world.alertmanager.open()).hasSize(1);
        world.advance(3600);
        assertThat(world.alertmanager.news()).hasSize(6).containsOnly("kv resolved");
    }
}
