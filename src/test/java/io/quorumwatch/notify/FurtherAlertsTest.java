package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new reason for an open page wakes a person who has acknowledged that page in PagerDuty. */
class FurtherAlertsTest {

    private static final String FIRST = "a quorumwatch/kv/TIME";
    private static final String SECOND = FIRST + "/crash-loop/m1";

    private static final IncidentCondition M2_CRASHES = page("crash-loop", "m2");
    private static final IncidentCondition M1_CRASHES = page("crash-loop", "m1");

    private Simulation world;
    private OnCallPerson person;

    private void begin(int agents) {
        world = new Simulation(agents, "kv");
        person = new OnCallPerson(world);
    }

    private static IncidentCondition page(String condition, @Nullable String subject) {
        return new IncidentCondition(condition, subject, Severity.PAGE, Trouble.START, true, null);
    }

    private static RankedCause guess(String cause, List<String> subjects, String... explains) {
        List<String> none = List.of();
        return new RankedCause(
                cause, Likelihood.VERY_LIKELY, subjects, none, none, none, "Look.", List.of(explains), false);
    }

    /** The members of these conditions are proven to crash. */
    private void crash(IncidentCondition... conditions) {
        List<String> members =
                Stream.of(conditions).map(IncidentCondition::subject).sorted().toList();
        diagnose(guess("crash-loop", members, "crash-loop").asProven(), conditions);
    }

    private void diagnose(RankedCause cause, IncidentCondition... conditions) {
        world.diagnose("kv", cause, conditions);
        world.advance(45);
    }

    private List<String> openKeys() {
        return world.pagerDuty.open().stream().map(Message::keyForm).toList();
    }

    private void assertAllResolve() {
        world.recover("kv");
        world.advance(60);
        assertThat(openKeys()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "2, true"})
    void aFurtherMemberGetsOneMoreAlert(int agents, boolean independent) {
        begin(agents);
        if (independent) {
            for (SimulatedAgent agent : world.agents) {
                agent.gate = DeliveryGate.OPEN;
                world.restart(agent);
            }
        }
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);

        assertThat(openKeys()).containsExactly(FIRST, SECOND);
        assertThat(world.pagerDuty.last().json().getJsonObject("payload").getString("summary"))
                .startsWith("Further fault (crash-loop on m1): kv");
        assertAllResolve();
        assertThat(person.byPagerDuty).hasSize(2);
        assertThat(world.pagerDuty.messages).hasSize(independent ? 8 : 4);
    }

    @ParameterizedTest
    @CsvSource({
        "leader-flapping, true, 1",
        "leader-flapping, false, 1",
        "certificate-expiring, true, 2",
        "history-lost, true, 2"
    })
    void aCauseCoversItsSymptomsButNoRiskToData(String condition, boolean proven, int wakeUps) {
        begin(1);
        RankedCause cause = guess("crash-loop", List.of("m2"), "crash-loop", "history-lost", "leader-flapping");
        diagnose(proven ? cause.asProven() : cause, M2_CRASHES);
        diagnose(proven ? cause.asProven() : cause, M2_CRASHES, page(condition, null));

        assertThat(person.byPagerDuty).hasSize(wakeUps);
        assertThat(openKeys()).isEqualTo(List.of(FIRST, FIRST + "/" + condition).subList(0, wakeUps));
    }

    @Test
    void aConditionThatIsItsOwnCausePagesForEachMemberWithoutProof() {
        begin(1);
        diagnose(guess("crash-loop", List.of("m2"), "crash-loop"), M2_CRASHES);
        diagnose(guess("crash-loop", List.of("m1", "m2"), "crash-loop"), M2_CRASHES, M1_CRASHES);

        assertThat(openKeys()).containsExactly(FIRST, SECOND);
    }

    @Test
    void aFaultThatShowsOnOneMemberAfterTheOtherPagesOnce() {
        begin(1);
        world.fire("kv", page("certificate-expiring", "m0"));
        world.advance(2);
        world.fire("kv", page("certificate-expiring", "m0"), page("certificate-expiring", "m1"));
        world.advance(60);

        assertThat(openKeys()).containsExactly(FIRST);
    }

    @Test
    void theDiagnosisOfAPageIsNoFurtherMemberButTheNextOneIs() {
        begin(1);
        IncidentCondition flapping = page("leader-flapping", null);
        diagnose(guess(RankedCause.UNKNOWN, List.of()), flapping);
        diagnose(guess("slow-disk", List.of("m2"), "leader-flapping").asProven(), flapping);
        assertThat(openKeys()).containsExactly(FIRST);

        diagnose(guess("slow-disk", List.of("m1", "m2"), "leader-flapping").asProven(), flapping);
        assertThat(openKeys()).containsExactly(FIRST, FIRST + "/leader-flapping/m1");
    }

    @Test
    void aReasonThatWasSentAddsNoKeyAfterARelapseOrARestart() {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        crash(M1_CRASHES);
        world.restart(world.agent());
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);

        assertThat(person.byPagerDuty).hasSize(2);
        world.restart(world.agent());
        assertAllResolve();
    }

    @Test
    void aPageOfAnEarlierReleaseGetsAKeyOnlyForWhatItLacked() {
        begin(1);
        crash(M2_CRASHES, page("crash-loop", "m0"));
        crash(M2_CRASHES);
        world.kill(world.agent());
        for (StoredAlert each : world.agent().loseState()) {
            world.agent()
                    .store(new StoredAlert(
                            each.receiver(),
                            each.source(),
                            each.channel(),
                            each.alert().withReasons(PageReasons.NONE),
                            each.delivered(),
                            each.opened(),
                            each.destination(),
                            each.retired(),
                            each.expiresAt()));
        }
        world.start(world.agent());
        crash(M2_CRASHES, page("crash-loop", "m0"));
        assertThat(openKeys()).containsExactly(FIRST);

        crash(M2_CRASHES, M1_CRASHES);
        assertThat(openKeys()).containsExactly(FIRST, SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anAlertThatAPersonResolvesAfterItsRepairStaysResolved(int repaired) {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        crash(repaired == 0 ? M1_CRASHES : M2_CRASHES);
        world.pagerDuty.closeByHand(world.pagerDuty.open().get(repaired));
        world.advance(3700);

        assertThat(openKeys()).containsExactly(repaired == 0 ? SECOND : FIRST);
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @Test
    void aSuccessorWithoutStateResolvesTheKeyOfAReasonThatHasEnded() {
        begin(2);
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        crash(M2_CRASHES);
        SimulatedAgent successor = world.agents.get(1);
        world.kill(successor);
        successor.wipe();
        world.start(successor);
        world.kill(world.agent());
        world.advance(60);

        assertAllResolve();
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @Test
    void aStandbySendsTheReasonThatTheFirstAgentCannot() {
        begin(2);
        crash(M2_CRASHES);
        world.agent().link.cut = true;
        crash(M2_CRASHES, M1_CRASHES);

        assertThat(openKeys()).contains(FIRST, SECOND);
    }

    @Test
    void aPageThatBecomesAWarningResolvesEveryKeyAndTheNextBeginsAgain() {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        world.fire("kv", Trouble.WARNING);
        world.advance(45);
        assertThat(openKeys()).isEmpty();

        crash(M1_CRASHES);
        assertThat(openKeys()).containsExactly(FIRST);
    }

    @Test
    void anotherPageBeforeTheResolutionHasArrivedIsNotAbsorbed() {
        begin(1);
        crash(M2_CRASHES);
        world.pagerDuty.mode = Mode.DOWN;
        world.recover("kv");
        world.advance(45);
        crash(M1_CRASHES);
        world.pagerDuty.mode = Mode.WORKS;
        world.advance(60);

        assertThat(openKeys()).containsExactly(FIRST);
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 1", "TIMES_OUT, 2"})
    void reasonsShareTheFirstAlertOnlyIfItCannotHaveArrived(Mode mode, int wakeUps) {
        begin(1);
        world.pagerDuty.mode = mode;
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        world.pagerDuty.mode = Mode.WORKS;
        world.advance(60);

        assertThat(person.byPagerDuty).hasSize(wakeUps);
    }

    @Test
    void aReplacedRoutingKeyResolvesItsFurtherAlertsToo() {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES, M1_CRASHES);
        world.pagerDuty.routingKey = "b".repeat(32);
        world.configure(world.settings());
        world.advance(45);

        assertAllResolve();
    }

    @Test
    void anOpenOutageAddsNoKeyButAReasonThatOutlastsItDoes() {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES);
        world.fire("kv", M2_CRASHES, M1_CRASHES, page("cluster-not-ready", null));
        world.advance(120);
        assertThat(openKeys()).hasSize(2).allMatch(key -> key.equals(FIRST) || key.contains("/outage/"));

        crash(M2_CRASHES, M1_CRASHES);
        assertThat(openKeys()).containsExactly(FIRST, SECOND);
    }

    @Test
    void aLongNameStaysWithinPagerDutysLimit() {
        begin(1);
        crash(M2_CRASHES);
        crash(M2_CRASHES, page("crash-loop", "m".repeat(250)));

        assertThat(world.pagerDuty.open())
                .hasSize(2)
                .allMatch(each -> each.json().getString("dedup_key").length() <= 255);
    }

    @Test
    void theAgentsOwnPageGetsAKeyForEachFurtherFailure() {
        begin(1);
        world.configure(world.pagerDuty.config(), world.alertmanager.config());
        world.agent().staleClusters = 1;
        world.advance(45);
        world.alertmanager.mode = Mode.DOWN;
        crash(M2_CRASHES);
        world.advance(120);

        assertThat(world.pagerDuty.open())
                .filteredOn(each -> each.cluster().equals("agent"))
                .map(Message::keyForm)
                .containsExactly(
                        "a quorumwatch/agent/a0/TIME",
                        "a quorumwatch/agent/a0/TIME/notifier-failing/alertmanager.test");
        world.agent().staleClusters = 0;
        world.alertmanager.mode = Mode.WORKS;
        world.advance(120);
        assertAllResolve();
    }
}
