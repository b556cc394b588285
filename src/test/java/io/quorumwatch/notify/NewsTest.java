package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What people read in the course of a fault. */
@Tag("simulation")
class NewsTest {

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);
    private boolean certificateExpires;

    @Test
    void anOutageTakesFourMessages() {
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.advance(200);
        publish(Severity.WARNING, Service.UNKNOWN, "m1", "m2");
        world.advance(3);
        publish(Severity.PAGE, Service.NOT_SERVING, "m1", "m2");
        world.advance(180);
        incident.durations = new Durations(185_000, 300_000);
        publish(Severity.PAGE, Service.SERVING, "m2");
        world.advance(13);
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.advance(60);
        world.recover("kv");
        world.advance(5);

        assertThat(summaries())
                .containsExactly(
                        "kv is serving, but m2 stopped. 2 of 3 voters are up, so one more failure would lose quorum.",
                        "kv is down: m1 and m2 stopped. 1 of 3 voters is up, so there is no quorum.",
                        "kv is serving again after 3 min 5 s, but m2 stopped. 2 of 3 voters are up, so one more failure would lose quorum.",
                        "kv has recovered. It was down for 3 min 5 s, and degraded for 5 min.");
        assertThat(world.slack.news()).containsExactly("kv warning", "kv page", "kv warning", "kv resolved");
        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
        assertThat(world.webhook.last().json().getJsonObject("durations").getLong("down_ms"))
                .isEqualTo(185_000);
    }

    @Test
    void aDoubtThatBecomesAnOutageIsSentAtOnceWithOnlyWhatChanged() {
        publish(Severity.PAGE, Service.UNKNOWN, "m1", "m2");
        world.advance(5);
        publish(Severity.PAGE, Service.NOT_SERVING, "m1", "m2");
        world.advance(1);

        assertThat(world.slack.messages.get(0).json().encode()).contains("no quorum", "Start it.");
        assertThat(world.slack.last().json().encode())
                .contains("Updated (page): kv is down", "Start it.")
                .doesNotContain("no quorum");
    }

    @Test
    void aStarvedAgentSendsOneMessageForASteadyOutage() {
        for (int round = 0; round < 3; round++) {
            incident.facts = List.of();
            publish(Severity.PAGE, Service.NOT_SERVING, "m1", "m2");
            world.advance(40);
            incident.facts = List.of(IncidentFact.of(IncidentFact.Kind.AGENT_OVERLOADED, List.of()));
            publish(Severity.PAGE, Service.UNKNOWN, "m0", "m1", "m2");
            world.advance(200);
        }

        assertThat(world.slack.news()).containsExactly("kv page");
    }

    @Test
    void aFirstWarningGathersButAPageDoesNot() {
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.advance(5);
        assertThat(world.webhook.news()).isEmpty();

        publish(Severity.PAGE, Service.NOT_SERVING, "m1", "m2");
        world.advance(1);
        assertThat(world.webhook.news()).containsExactly("kv page");
    }

    @Test
    void aWarningThatEndsWhileItGathersIsOneMessageForAProgramAndNoneForAPerson() {
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.advance(5);
        world.recover("kv");
        world.advance(60);

        assertThat(world.slack.news()).isEmpty();
        assertThat(world.webhook.news()).containsExactly("kv resolved");
    }

    @Test
    void waitingNewsSurvivesARestartOfTheAgent() {
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.settle();
        publish(Severity.WARNING, Service.UNKNOWN, "m1", "m2");
        world.advance(2);
        world.restart(world.agent());
        world.advance(12);

        assertThat(world.webhook.news()).containsExactly("kv warning");
        assertThat(world.webhook.last().json().getString("summary")).contains("m1 and m2 stopped");
    }

    @Test
    void aChronicWarningHidesNoLaterFault() {
        certificateExpires = true;
        for (int fault = 0; fault < 3; fault++) {
            publish(Severity.WARNING, Service.SERVING);
            world.advance(3600);
            assertThat(world.webhook.last().json().getString("summary")).doesNotContain("m2");

            publish(Severity.WARNING, Service.SERVING, "m2");
            world.advance(12);
            assertThat(world.webhook.last().json().encode()).contains("m2 stopped", "Start it.");
            world.advance(170);
            assertThat(world.slack.last().json().encode()).contains("m2 stopped", "Start it.");
        }
    }

    @Test
    void aChronicWarningIsNotBlamedForAnOutage() {
        certificateExpires = true;
        publish(Severity.PAGE, Service.NOT_SERVING);
        world.advance(12);

        assertThat(summaries())
                .containsExactly("kv is down: the cluster has lost quorum. Also, a certificate expires.");
    }

    @Test
    void aWebhookCanAskForEveryChange() {
        ReceiverConfig plain = world.webhook.config();
        world.configure(
                new ReceiverConfig(Kind.WEBHOOK, plain.url(), null, plain.access(), null, "info", plain.match(), true));
        for (int change = 0; change < 20; change++) {
            publish(Severity.WARNING, change % 2 == 0 ? Service.SERVING : Service.UNKNOWN, "m2");
            world.advance(1);
        }

        assertThat(world.webhook.news()).hasSize(20);
    }

    @Test
    void theLastMessageIsTrueAndAQuietIncidentSendsNothing() {
        Random random = new Random(1);
        for (int round = 0; round < Seeds.count(30); round++) {
            for (int changes = 1 + random.nextInt(8); changes > 0; changes--) {
                Severity severity = random.nextBoolean() ? Severity.PAGE : Severity.WARNING;
                publish(severity, List.of(Service.values()).get(random.nextInt(4)), "m" + random.nextInt(3));
                world.advance(1);
                assertThat(!severity.pages() || world.webhook.last().severity().pages())
                        .isTrue();
                world.advance(random.nextInt(40));
            }
            world.advance((int) NewsRule.STABILITY.toSeconds());
            world.settle();
            Incident sent =
                    JsonForm.read(Incident.class, world.webhook.last().json().getMap());
            assertThat(sent.impact()).isEqualTo(world.open.get("kv").impact());
            assertThat(sent.severity()).isEqualTo(world.open.get("kv").severity());
            world.advance(300);
            assertThat(world.webhook.news()).isEmpty();
        }
    }

    @Test
    void aWarningThatBecomesAPageSaysSoAndKeepsItsStep() {
        publish(Severity.WARNING, Service.SERVING, "m2");
        world.advance(200);
        publish(Severity.PAGE, Service.SERVING, "m2");
        world.advance(2);

        assertThat(world.slack.last().json().encode()).contains("Updated (page)", "severity rose", "Next: Start it.");
    }

    @Test
    void slackShowsCommandsAsCodeAndFormatsNothingElse() {
        world.diagnose("kv", Trouble.cause("disk-slow", "Run `df <!here> && ls`."), Trouble.OUTAGE);
        world.advance(2);
        assertThat(slackStep())
                .isEqualTo(JsonObject.of(
                        "type", "mrkdwn", "verbatim", true, "text", "Next: Run `df &lt;!here&gt; &amp;&amp; ls`."));

        world.diagnose("kv", Trouble.cause("disk-full", "It says *urgent* @here. Run `df`."), Trouble.OUTAGE);
        world.advance(40);
        assertThat(slackStep().getString("type")).isEqualTo("plain_text");
    }

    private JsonObject slackStep() {
        return world.slack.last().json().getJsonArray("blocks").stream()
                .map(block -> ((JsonObject) block).getJsonObject("text"))
                .filter(text -> text != null && text.getString("text").startsWith("Next: "))
                .findFirst()
                .orElseThrow();
    }

    private List<String> summaries() {
        return world.webhook.messages.stream()
                .map(each -> each.json().getString("summary"))
                .toList();
    }

    private void publish(Severity severity, Service service, String... stopped) {
        List<IncidentCondition> conditions = new ArrayList<>();
        List<RankedCause> causes = new ArrayList<>();
        Map<String, String> members = new HashMap<>();
        if (severity.pages()) {
            conditions.add(Trouble.OUTAGE);
        }
        if (certificateExpires) {
            conditions.add(Trouble.firing("certificate-expiring", Severity.WARNING));
            causes.add(cause(
                    "certificate-expiring", List.of(), "a certificate expires", "Renew it.", "certificate-expiring"));
        }
        for (String member : stopped) {
            conditions.add(
                    new IncidentCondition("member-down", member, Severity.WARNING, incident.openedAt, true, null));
            members.put(member, "down");
        }
        if (stopped.length > 0) {
            causes.add(cause(
                    "member-stopped",
                    List.of(stopped),
                    String.join(" and ", stopped) + " stopped",
                    "Start it.",
                    "member-down",
                    "quorum-lost"));
        }
        Impact impact = new Impact(service, members, new Impact.Voters(3, 3 - stopped.length, 2));
        incident.publish(severity, conditions, causes, impact);
    }

    private static RankedCause cause(
            String key, List<String> subjects, String headline, String step, String... explains) {
        return Records.rankedCause(
                        key,
                        Likelihood.VERY_LIKELY,
                        subjects,
                        List.of(),
                        List.of(),
                        List.of(),
                        step,
                        List.of(explains),
                        false,
                        headline,
                        false,
                        false,
                        List.of())
                .asProven();
    }
}
