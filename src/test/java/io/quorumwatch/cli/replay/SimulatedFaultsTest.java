package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.cli.demo.simulation.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Each fault of the demonstration gives one incident, and its first cause is what was done. */
@Tag("simulation")
class SimulatedFaultsTest {

    private static final Duration UNTIL_RUNNING = Duration.ofSeconds(60);
    private static final Duration AT_WORK = Duration.ofSeconds(70);
    /** The web UI shows a change this much later. */
    private static final Duration REFRESH = Duration.ofSeconds(2);

    /** Starts and lost bonds are counted over ten minutes. */
    private static final Duration CALM = Duration.ofMinutes(12);

    @ParameterizedTest
    @CsvSource({
        "KILL, 3, member-stopped, member-down quorum-margin round-stall",
        "PAUSE, 5, member-frozen, member-down round-stall member-not-serving leader-multiple",
        "PARTITION, 5, network-partition, quorum-margin round-stall member-not-serving leader-multiple bond-missing partition history-diverging",
        "CUT, 3, link-cut, leader-multiple bond-missing partition",
        "HALF_BOND, 3, link-cut, bond-missing partition",
        "EXPIRE_TICKET, 5, attestation-expired, round-stall member-not-serving leader-multiple bond-missing partition history-diverging attestation-refused",
        "SLOW, 3, member-starved, member-down",
        "STALL_ROUNDS, 3, partial-missing, round-stall",
        "KILL_AGGREGATOR, 3, aggregator-stopped, member-down round-stall",
        "MUTE_AGGREGATOR, 3, aggregate-missing, round-stall",
        "NO_PARTICIPANTS, 3, clients-absent, participants-zero"
    })
    void isOneIncidentWithTheRightCauseFirst(Fault fault, int members, String cause, String mayFire) {
        SimulatedWatch watch = new SimulatedWatch(members, members, true);
        watch.watchFor(UNTIL_RUNNING);
        assertThat(watch.incidents()).as("before").isEmpty();
        watch.inject(fault);
        watch.watchFor(AT_WORK);
        assertThat(watch.latest()).hasSize(1);
        Incident incident = watch.latest().values().iterator().next();
        assertThat(incident.resolved()).as("%s", incident).isFalse();
        assertThat(incident.firstCause().cause()).as("%s", incident.causes()).isEqualTo(cause);
        assertThat(watch.fired()).isSubsetOf(mayFire.split(" "));
        watch.committee().heal();
        watch.watchFor(CALM);
        assertThat(watch.latest().values()).as("after").allMatch(Incident::resolved);
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "RESTART")
    void theAgentSoonReportsWhatTheDemoAnnounces(Fault fault) {
        Matcher promise = Pattern.compile("A (page|warning) \\D*").matcher(fault.expectation());
        assertThat(promise.matches()).as(fault.expectation()).isTrue();
        int seconds = switch (fault) {
            case EXPIRE_TICKET, SLOW, NO_PARTICIPANTS -> 15;
            case CUT, HALF_BOND -> 40;
            default -> 30;
        };
        SimulatedWatch watch = new SimulatedWatch(3, 1, true);
        watch.watchFor(UNTIL_RUNNING);
        watch.inject(fault);
        List<String> targets = watch.committee().activeFaults().get(0).members();
        watch.watchFor(Duration.ofSeconds(seconds).minus(REFRESH));

        Incident incident = watch.incidents().get(watch.incidents().size() - 1);
        assertThat(incident.severity().pages()).isEqualTo(promise.group(1).equals("page"));
        assertThat(incident.summary())
                .contains(
                        !targets.isEmpty()
                                ? targets
                                : List.of(fault == Fault.NO_PARTICIPANTS ? "too few clients" : "aggregator"));
    }

    /** From pages alone some faults look alike; then the cause is another one that fits, or an honest "unknown", never a quiet board. */
    @ParameterizedTest
    @CsvSource({"KILL, member-stopped", "PAUSE, member-frozen", "PARTITION, network-partition", "CUT, link-cut"})
    void isFoundFromPagesAlone(Fault fault, String cause) {
        SimulatedWatch watch = new SimulatedWatch(3, 1, false);
        watch.watchFor(UNTIL_RUNNING);
        watch.inject(fault);
        watch.watchFor(AT_WORK);
        assertThat(watch.latest()).hasSize(1);
        assertThat(watch.latest().values().iterator().next().firstCause().cause())
                .isEqualTo(cause);
    }

    @Test
    void aLostLinkIsNamedWhileItsOwnWarningIsPending() {
        SimulatedWatch watch = new SimulatedWatch(5, 1, true);
        watch.watchFor(UNTIL_RUNNING);
        watch.inject(Fault.HALF_BOND);
        watch.watchFor(Duration.ofSeconds(20));

        assertThat(watch.fired()).doesNotContain("partition", "bond-missing");
        assertThat(watch.latest().values()).singleElement().satisfies(incident -> {
            assertThat(incident.firstCause().cause()).isEqualTo("link-cut");
            assertThat(incident.situations().get(0).cause()).isEqualTo("link-cut");
        });
    }

    @Test
    void aWithheldShareNamesTheMemberThatIsLateAndWhereToLook() {
        SimulatedWatch watch = new SimulatedWatch(3, 1, true);
        watch.watchFor(UNTIL_RUNNING);
        String late = watch.committee().targets(Fault.STALL_ROUNDS, List.of()).get(0);
        watch.inject(Fault.STALL_ROUNDS);
        watch.watchFor(AT_WORK);
        RankedCause first = new ArrayList<>(watch.latest().values()).get(0).firstCause();
        assertThat(first.supporting()).anySatisfy(fact -> assertThat(fact).contains("partials", late));
        assertThat(first.next()).contains(late + ".log");
    }

    @Test
    void aRestartThatGoesWellIsNoIncidentOrOneThatNamesTheRestart() {
        for (long seed = 1; seed <= 3; seed++) {
            SimulatedWatch watch = new SimulatedWatch(3, seed, true);
            watch.watchFor(UNTIL_RUNNING);
            watch.inject(Fault.RESTART);
            watch.watchFor(Duration.ofSeconds(30));
            assertThat(watch.clusterState().service(watch.committee().time()).serves())
                    .isTrue();
            watch.watchFor(CALM);
            assertThat(watch.incidents())
                    .noneMatch(incident -> incident.severity().pages());
            for (Incident incident : watch.latest().values()) {
                assertThat(incident.firstCause().cause()).isIn("member-restarted", "member-stopped");
                assertThat(incident.resolved()).isTrue();
            }
        }
    }
}
