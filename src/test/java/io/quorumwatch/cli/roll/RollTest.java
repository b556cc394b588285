package io.quorumwatch.cli.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.roll.ModelStack.Behaviour;
import io.quorumwatch.cli.roll.Roll.Stopped;
import io.quorumwatch.cli.roll.RollAgent.Advice;
import io.quorumwatch.cli.roll.RollAgent.Member;
import io.quorumwatch.cli.roll.RollAgent.Refusal;
import io.quorumwatch.cli.roll.RollPlan.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RollTest {

    private final ModelStack stack = new ModelStack();
    private final List<String> output = new ArrayList<>();
    private final Map<String, CommandTemplate> handovers = new HashMap<>();
    private List<String> targets = ModelStack.HOSTS;
    private boolean hosts;
    private @Nullable Claim resumed;

    private RollPlan plan() {
        return new RollPlan(
                hosts,
                targets,
                CommandTemplate.parse("", "restart {host}"),
                handovers,
                hosts ? CommandTemplate.parse("", "boot-id {host}") : null,
                Duration.ofMinutes(30),
                resumed);
    }

    private Optional<Stopped> roll() {
        return new Roll(plan(), stack, stack, output::add).run();
    }

    private void handOver(String cluster) {
        handovers.put(cluster, CommandTemplate.parse("", "move " + cluster + " {member}"));
    }

    private void rebootsHostsWithPatroni() {
        hosts = true;
        stack.patchesAndReboots(0);
        stack.stopped = List.of("kv", "orders");
        stack.leaders.put("orders", "a");
        stack.needHandover.add("orders");
        handOver("orders");
    }

    private void refuse(String target, String reason, int voters, int majority, String blocking) {
        Refusal refusal = new Refusal(new Member("kv", target), reason, voters, majority, List.of(blocking));
        stack.refusals.put(target, new Advice(false, "refused: " + reason, false, List.of(refusal)));
    }

    private void assertRefusedAtTheStart(String reason) {
        assertThatThrownBy(this::roll)
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(2));
        assertThat(stack.log).isEmpty();
    }

    @Test
    void eachMemberIsReservedRestartedAndReleasedAndTheLeaderIsLast() {
        assertThat(roll()).isEmpty();

        assertThat(String.join(", ", stack.log))
                .isEqualTo(
                        "reserve b, restart b, release b, reserve c, restart c, release c, reserve a, restart a, release a");
        assertThat(stack.down).isEmpty();
        assertThat(output).contains("[1/3] b: waiting for its return: b of kv does not serve (down)", "[3/3] a: done");
    }

    @Test
    void theLeadersAreReadAgainBeforeEachStep() {
        stack.after(5, () -> stack.leaders.put("kv", "c"));

        assertThat(roll()).isEmpty();
        assertThat(stack.commands()).containsExactly("restart b", "restart a", "restart c");
    }

    @Test
    void aMemberThatIsDownGoesFirstBecauseItBlocksTheOthers() {
        stack.down.add("c");

        assertThat(roll()).isEmpty();
        assertThat(stack.commands()).containsExactly("restart c", "restart b", "restart a");
    }

    @Test
    void aCommandWithNothingToDoNeedsNoProofOfARestart() {
        stack.programs.put("restart", host -> new Behaviour(0, 0, ""));

        assertThat(roll()).isEmpty();
        assertThat(stack.commands()).hasSize(3);
    }

    @Test
    void aScrapeFromBeforeTheCommandIsNoReturn() {
        stack.scrapeSeconds = 60;
        targets = List.of("b");

        assertThat(roll()).isEmpty();
        assertThat(stack.down).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 255})
    void restartedMembersAreNoReboot(int exitCode) {
        hosts = true;
        stack.patchesAndReboots(exitCode);

        assertThat(roll()).isEmpty();
        assertThat(stack.commands()).containsExactly("restart b", "restart c", "restart a");
        assertThat(stack.boots).isEqualTo(Map.of("a", 1, "b", 1, "c", 1));
    }

    @Test
    void aHostThatDoesNotRebootStopsTheRoll() {
        hosts = true;

        Stopped stopped = roll().orElseThrow();

        assertThat(stopped.reason()).isEqualTo("timed out waiting for the reboot: the boot id is unchanged");
        assertThat(stopped.unknown()).isEqualTo("b");
    }

    @Test
    void aBootIdThatAlwaysChangesOrIsEmptyRunsNoCommand() {
        hosts = true;
        stack.programs.put("boot-id", host -> new Behaviour(1, 0, "up " + stack.elapsed()));
        assertThat(roll().orElseThrow().reason()).contains("changes without a reboot");

        stack.programs.put("boot-id", host -> new Behaviour(1, 0, "\n"));
        assertThat(roll().orElseThrow().reason()).contains("prints nothing");
        assertThat(stack.log).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 255})
    void aFailedCommandStopsTheRollAndKeepsItsReservation(int exitCode) {
        stack.programs.put("restart", host -> new Behaviour(1, host.equals("c") ? exitCode : 0, ""));

        Stopped stopped = roll().orElseThrow();

        assertThat(stopped.reason()).isEqualTo("the command exited with " + exitCode);
        assertThat(stopped.unknown()).isEqualTo("c");
        assertThat(stopped.remaining()).containsExactly("a", "c");
        assertThat(stack.isReserved("c")).isTrue();
    }

    @Test
    void aCommandThatCannotStartLeavesNothingReservedOrUnknown() {
        stack.programs.remove("restart");

        assertThat(roll()).contains(new Stopped("no such program", null, targets, null));
        assertThat(stack.log).containsExactly("reserve b", "release b");
    }

    @Test
    void aCommandThatHangsIsReservedUntilItIsTerminated() {
        stack.programs.put("restart", host -> new Behaviour(100_000, 0, ""));

        assertThat(roll().orElseThrow().reason()).isEqualTo("the command timed out");
        assertThat(stack.log).containsExactly("reserve b", "restart b", "terminate restart");
        assertThat(stack.isReserved("b")).isTrue();
    }

    @Test
    void theAgentMayRunOnTheHostThatReboots() {
        hosts = true;
        stack.programs.put("restart", host -> {
            stack.outage(host, 200, 700);
            stack.after(200, () -> stack.agentUp = false);
            stack.after(690, () -> stack.boots.merge(host, 1, Integer::sum));
            stack.after(750, () -> stack.agentUp = true);
            stack.outage(host, 740, 1000);
            stack.outage(host, 990, 1000);
            return new Behaviour(1, 0, "");
        });

        assertThat(roll()).isEmpty();
        assertThat(stack.commands()).containsExactly("restart b", "restart c", "restart a");
        assertThat(output).filteredOn(line -> line.contains("cannot renew")).hasSize(3);
    }

    @Test
    void theHandoverIsFinishedBeforeTheReservation() {
        stack.needHandover.add("kv");
        handOver("kv");
        List<String> leaders = new ArrayList<>();
        stack.onReserve = () -> leaders.add(stack.leaders.get("kv"));

        assertThat(roll()).isEmpty();
        assertThat(stack.log).endsWith("move kv a", "reserve a", "restart a", "release a");
        assertThat(leaders).containsExactly("a", "a", "b");
    }

    @Test
    void aHandoverThatExitsWithZeroAndMovesNothingStopsTheRoll() {
        handOver("kv");
        stack.programs.put("move", cluster -> new Behaviour(1, 0, ""));

        assertThat(roll())
                .contains(new Stopped(
                        "timed out waiting for another leader of kv: a still leads", null, List.of("a"), null));
    }

    @Test
    void aMemberThatBecomesTheLeaderWhileItIsReservedHandsOverFirst() {
        handOver("kv");
        targets = List.of("b");
        stack.onReserve = () -> {
            stack.leaders.put("kv", "b");
            stack.onReserve = () -> {};
        };

        assertThat(roll()).isEmpty();
        assertThat(stack.log)
                .containsExactly("reserve b", "release b", "move kv b", "reserve b", "restart b", "release b");
    }

    @Test
    void theLeaderOfADependentThatKeepsItsDataInTheMemberIsMoved() {
        stack.dependents = List.of("secrets");
        stack.leaders.put("secrets", "b");
        assertRefusedAtTheStart("--handover 'secrets=COMMAND'");

        handOver("secrets");
        assertThat(roll()).isEmpty();
        assertThat(stack.commands())
                .containsExactly("restart c", "move secrets b", "restart b", "move secrets a", "restart a");
    }

    @Test
    void aDependentWithADcsNeedsNoHandover() {
        stack.dependents = List.of("orders");
        stack.needHandover.add("orders");

        assertThat(roll()).isEmpty();
    }

    @Test
    void patroniNeedsAHandoverOnlyForItsPrimary() {
        stack.needHandover.add("kv");
        assertRefusedAtTheStart("a leads kv, and stopping it causes a failover");

        targets = List.of("b", "c");
        stack.after(5, () -> stack.leaders.put("kv", "c"));
        assertThat(roll().orElseThrow().reason()).startsWith("c leads kv");
        assertThat(stack.commands()).containsExactly("restart b");
    }

    @Test
    void aSingleVoterIsRefused() {
        stack.members = List.of("a");
        targets = stack.members;
        refuse("a", "last-serving", 0, 0, "a");

        assertRefusedAtTheStart("could not finish");
    }

    @ParameterizedTest
    @CsvSource({"majority-at-risk, 2, 2, b", "profile-constraint, 3, 2, a"})
    void twoVotersAndNetsysElectorAreRefused(String reason, int voters, int majority, String blocking) {
        refuse("a", reason, voters, majority, blocking);

        assertRefusedAtTheStart("refused: " + reason);
    }

    /** The second row is Patroni's primary while its replicas wait for a raised limit. */
    @ParameterizedTest
    @CsvSource({"majority-at-risk, b", "profile-constraint, b"})
    void aRefusalThatCanEndIsWaitedFor(String reason, String blocking) {
        refuse("a", reason, 3, 2, blocking);
        stack.after(600, stack.refusals::clear);

        assertThat(roll()).isEmpty();
        assertThat(output).containsOnlyOnce("[3/3] a: waiting for the approval: refused: " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.2", "localhost", "::1", "-oProxyCommand", "a;b"})
    void aHostThatACommandWouldMisreadIsRefused(String host) {
        stack.addresses.put("a", host);

        assertRefusedAtTheStart(host);
    }

    @Test
    void membersWithTheSameCommandAreRefused() {
        stack.addresses.put("a", "b");

        assertRefusedAtTheStart("a and b share a host");
    }

    @Test
    void theRollsOwnHostIsRefused() {
        hosts = true;
        targets = List.of("b", "self");

        assertRefusedAtTheStart("self is this machine");
    }

    @Test
    void aHandoverThatCouldNeverRunIsRefused() {
        handOver("typo");

        assertRefusedAtTheStart("no member of typo");
    }

    @Test
    void aWrongTokenIsFoundBeforeAHandover() {
        handOver("kv");
        targets = List.of("a");
        stack.tokenValid = false;

        assertRefusedAtTheStart("wrong token");
    }

    @Test
    void aDryRunPrintsTheOrderAndChangesNothing() {
        rebootsHostsWithPatroni();

        assertThat(String.join("\n", new Preflight(plan(), stack, stack).describe()))
                .isEqualTo("""
                        1. b
                           command: restart b
                        2. c
                           command: restart c
                        3. a
                           leads kv
                           leads orders, handover: move orders a
                           command: restart a""");
        assertThat(stack.log).isEmpty();
    }

    @Test
    void aLaterRollSkipsNothingAndHasAnotherHolder() {
        assertThat(roll()).isEmpty();
        assertThat(roll()).isEmpty();

        assertThat(stack.commands()).hasSize(6);
        assertThat(stack.holders).hasSize(2);
    }

    @Test
    void aResumedRollBeginsWithItsTargetUnderANewHolderAndWaitsForTheAgent() {
        assertThat(stack.reserve("a", "earlier", Duration.ofHours(1)).safe()).isTrue();
        resumed = new Claim("a", "earlier");
        stack.agentUp = false;
        stack.after(60, () -> stack.agentUp = true);

        assertThat(roll()).isEmpty();
        assertThat(stack.log).startsWith("reserve a", "release a", "reserve a", "restart a");
    }

    @Test
    void aTargetThatTheUserHasTakenOffTheListIsReleased() {
        assertThat(stack.reserve("a", "earlier", Duration.ofHours(1)).safe()).isTrue();
        resumed = new Claim("a", "earlier");
        targets = List.of("b");

        assertThat(roll()).isEmpty();
        assertThat(stack.log).containsExactly("reserve a", "release a", "reserve b", "restart b", "release b");
    }

    @Test
    void anInterruptionAtAnySecondIsResumedWithoutABreach() {
        for (int second = 0; ; second++) {
            RollTest run = new RollTest();
            run.rebootsHostsWithPatroni();
            run.stack.after(second, () -> run.stack.interrupted = true);
            Optional<Stopped> stopped = run.roll();
            if (stopped.isEmpty()) {
                assertThat(second).isGreaterThan(180);
                return;
            }
            // The user checks the host first, so its pending reboot is over.
            assertThat(run.stack.isStoppedWithin(Duration.ZERO)).isTrue();
            for (int wait = 0; wait < 60; wait++) {
                assertThat(run.stack.isStoppedWithin(Duration.ofSeconds(1))).isTrue();
            }
            run.stack.interrupted = false;
            run.targets = stopped.get().remaining();
            run.resumed = stopped.get().claim();

            assertThat(run.targets.isEmpty() ? Optional.empty() : run.roll()).isEmpty();
            assertThat(run.stack.log).as("at second %d", second).noneMatch(line -> line.startsWith("BREACH"));
            assertThat(run.stack.boots).containsOnlyKeys(ModelStack.HOSTS);
        }
    }
}
