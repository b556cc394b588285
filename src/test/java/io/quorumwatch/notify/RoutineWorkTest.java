package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people hear of restarts and reboots, and of the faults that look like them at first. */
@Tag("simulation")
class RoutineWorkTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");

    private Simulation world = new Simulation(1, "kv");
    private List<IncidentFact> facts = List.of();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aRolloutIsSilentHoweverLongItTakesInAll(int seed) {
        Random random = new Random(seed);
        world = new Simulation(seed % 2 == 0 ? 1 : 3, "kv");
        for (String member : MEMBERS) {
            absent(member, "member-stopped", Service.UNKNOWN);
            world.advance(1 + random.nextInt(8));
            absent(member, "member-stopped", Service.SERVING);
            world.advance(3 + random.nextInt(165));
            if (random.nextBoolean() || member.equals("m2")) {
                world.recover("kv");
                world.advance(random.nextInt(30));
            }
        }
        world.advance(60);

        assertThat(world.slack.messages).isEmpty();
        assertThat(world.webhook.messages).isNotEmpty();
        assertThat(world.alertmanager.messages).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aMemberThatStaysDownIsReportedOnceAfterThreeMinutes(int agents) {
        world = new Simulation(agents, "kv");
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(179);
        assertThat(world.slack.news()).isEmpty();

        world.advance(600);
        world.recover("kv");
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
    }

    @Test
    void aMemberWithAFatalErrorIsReportedPromptly() {
        facts = List.of(
                new IncidentFact(IncidentFact.Kind.FATAL_ERROR, List.of("m0"), List.of(), null, "crc mismatch"));
        absent("m0", "member-stopped", Service.SERVING);

        world.advance(15);

        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    @Test
    void membersThatCrashInTurnAreReportedInTheirSecondRound() {
        for (String member : MEMBERS) {
            crash(member);
        }
        assertThat(world.slack.news()).isEmpty();

        crash("m0");
        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
        assertThat(world.slack.messages.get(0).json().encode()).contains("Down again within 10 minutes: m0.");
    }

    @Test
    void aPackageRestartAndARebootAreRoutineButAThirdAbsenceIsNot() {
        for (String member : MEMBERS) {
            crash(member);
            crash(member);
        }
        assertThat(world.slack.news()).isEmpty();

        crash("m2");
        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
    }

    @Test
    void aSymptomThatOutlastsTheAbsenceGetsTheSameGrace() {
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(100);
        Incident away = world.open.get("kv");
        List<IncidentCondition> back =
                List.of(away.conditions().get(0).calmed(), away.conditions().get(1));
        world.publish(new Incident(
                "kv",
                away.id(),
                IncidentState.CHANGED,
                world.time.wall(),
                away.openedAt(),
                null,
                Severity.WARNING,
                back,
                List.of(Trouble.cause("unknown", "Search the log.")),
                null,
                new Impact(Service.SERVING, Map.of()),
                null,
                List.of(IncidentFact.of(IncidentFact.Kind.NO_MARGIN, List.of())),
                null,
                null,
                List.of()));
        world.advance(175);
        assertThat(world.slack.news()).isEmpty();

        world.advance(10);
        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    @Test
    void aMemberThatCannotReturnByItselfIsNews() {
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(20);
        absent("m0", "pod-oom-killed", Service.SERVING);
        world.advance(12);

        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    @Test
    void anAbsenceThatLeavesTheServiceInDoubtIsNews() {
        absent("m0", "member-stopped", Service.UNKNOWN);
        world.advance(32);

        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    @Test
    void aBriefOutageIsReportedByItsResolution() {
        absent("m0", "member-stopped", Service.NOT_SERVING);
        world.advance(5);
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(30);
        world.recover("kv");
        world.advance(5);

        assertThat(world.slack.news()).containsExactly("kv resolved");
    }

    @Test
    void aRestartOfTheAgentSendsNoResolutionForWhatWasNeverAnnounced() {
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(30);
        world.restart(world.agent());
        world.advance(30);
        world.recover("kv");
        world.advance(60);

        assertThat(world.slack.news()).isEmpty();
    }

    @Test
    void aWarningThatSlackNeverGotIsNotResolved() {
        world.slack.mode = ModelReceiver.Mode.DOWN;
        absent("m0", "pod-oom-killed", Service.SERVING);
        world.advance(60);
        world.recover("kv");
        world.slack.mode = ModelReceiver.Mode.WORKS;
        world.advance(60);

        assertThat(world.slack.news()).isEmpty();
    }

    @Test
    void withoutAGraceAnAbsenceIsAWarningLikeAnyOther() {
        world.configure(world.slack.config().withTiming(Duration.ZERO, null));
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(12);

        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anOpenPageIsRepeatedOncePerPeriodAndAWarningIsNot(int agents) {
        world = new Simulation(agents, "kv");
        world.configure(world.slack.config().withTiming(Duration.ZERO, Duration.ofMinutes(5)));
        world.fire("kv", Trouble.OUTAGE);
        world.advance(16 * 60);
        assertThat(world.slack.messages)
                .extracting(each -> each.json().getString("text").replaceFirst(":.*", ""))
                .containsExactly("Firing (page)", "Reminder (page)", "Reminder (page)", "Reminder (page)");

        world.slack.skipNews();
        world.fire("kv", Trouble.WARNING);
        world.advance(16 * 60);
        world.recover("kv");
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAProvenCauseEndsTheGrace(boolean proven) {
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(30);
        Incident away = world.open.get("kv");
        Instant now = world.time.wall();
        List<String> none = List.of();
        RankedCause partition = new RankedCause(
                "network-partition",
                Likelihood.LIKELY,
                none,
                none,
                none,
                none,
                "Check the network.",
                List.of("partition"),
                false);

        world.publish(new Incident(
                "kv",
                away.id(),
                IncidentState.CHANGED,
                now,
                away.openedAt(),
                null,
                Severity.WARNING,
                List.of(
                        away.conditions().get(0).calmed(),
                        new IncidentCondition("partition", null, Severity.WARNING, now, true, null)),
                List.of(proven ? partition.asProven() : partition),
                null,
                new Impact(Service.SERVING, Map.of()),
                null,
                facts,
                null,
                null,
                List.of()));
        world.advance(60);

        assertThat(world.slack.news()).hasSize(proven ? 1 : 0);
    }

    /** Both routes get the same faults: reboots, a member that stays down, and then another one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void alertmanagerNotifiesWhenChatDoes(int agents) {
        world = new Simulation(agents, "kv");
        world.configure(world.slack.config(), world.alertmanager.config().withTiming(Duration.ofMinutes(3), null));
        ChatGroup chat = new ChatGroup(world.alertmanager);
        for (String member : MEMBERS) {
            absent(member, "member-stopped", Service.SERVING);
            advance(45, chat);
        }
        assertThat(world.alertmanager.messages).isEmpty();

        advance(200, chat);
        assertThat(chat.posts).hasSize(1).hasSameSizeAs(world.slack.messages);

        absent("m0", "member-stopped", Service.SERVING);
        advance(240, chat);
        assertThat(chat.posts).hasSize(2).hasSameSizeAs(world.slack.messages);
        assertThat(chat.posts.get(1).firing())
                .singleElement()
                .satisfies(alert -> assertThat(
                                alert.json().getJsonObject("annotations").getString("title"))
                        .contains("m0"));

        world.restart(world.agent());
        advance(120, chat);
        assertThat(world.alertmanager.open()).hasSize(1);
        assertThat(chat.posts).hasSize(2);
    }

    @Test
    void alertmanagersGraceHoldsNoPage() {
        world.configure(world.alertmanager.config().withTiming(Duration.ofMinutes(3), null));
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(20);

        world.fire("kv", Trouble.OUTAGE);
        world.advance(1);

        assertThat(world.alertmanager.news()).containsExactly("kv page");
    }

    @Test
    void aRestartedAlertmanagerGetsTheFiringAlertBeforeAnyThatHasEnded() {
        absent("m0", "member-stopped", Service.SERVING);
        world.advance(25);
        world.fire("kv", Trouble.OUTAGE);
        world.advance(17);
        world.fire("kv", Trouble.OUTAGE, Trouble.WARNING);
        for (int second = 0; second < 300; second++) {
            world.alertmanager.skipNews();
            world.advance(1);
            assertThat(world.alertmanager.news().stream().limit(1)).doesNotContain("kv resolved");
        }
    }

    private void advance(int seconds, ChatGroup chat) {
        for (int i = 0; i < seconds; i++) {
            world.advance(1);
            chat.tick(world.time.wall());
        }
    }

    private void crash(String member) {
        absent(member, "member-stopped", Service.SERVING);
        world.advance(6);
        world.recover("kv");
        world.advance(60);
    }

    private void absent(String member, String cause, Service service) {
        Instant now = world.time.wall();
        Incident before = world.open.get("kv");
        List<IncidentCondition> conditions = new ArrayList<>(List.of(
                new IncidentCondition("member-down", member, Severity.WARNING, now, true, null),
                Records.condition("quorum-margin", null, Severity.WARNING, now, true, null, before != null)));
        List<String> none = List.of();
        RankedCause proven = new RankedCause(
                        cause,
                        Likelihood.VERY_LIKELY,
                        List.of(member),
                        none,
                        none,
                        none,
                        "Start it.",
                        List.of("member-down", "quorum-margin"),
                        false)
                .asProven();
        world.publish(new Incident(
                "kv",
                before == null ? Incident.idOf("kv", now) : before.id(),
                before == null ? IncidentState.OPENED : IncidentState.CHANGED,
                now,
                before == null ? now : before.openedAt(),
                null,
                Severity.WARNING,
                conditions,
                List.of(proven),
                null,
                new Impact(service, Map.of(member, "down")),
                null,
                facts,
                null,
                null,
                List.of()));
    }
}
