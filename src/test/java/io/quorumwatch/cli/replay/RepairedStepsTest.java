package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.cli.replay.MockInstance.Progress;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In zipnet, Netsy, zksync and interop, a step ends with its repair: the alert resolves, and restarts are approved as before the fault. */
@Tag("simulation")
class RepairedStepsTest {

    private static final String REFUSED = "attestation-refused";
    private static final int LONGEST_RECOVERY_SECONDS = 300;

    /** Injects a fault until it has alerted, repairs it, and gives the agent so many seconds. */
    private static void assertEnds(
            VirtualWatch watch, IntConsumer run, String peer, Runnable fault, Runnable repair, int seconds) {
        watch.enableNotifications();
        run.accept(70);
        RestartAdvice before = watch.advice(peer);
        fault.run();
        for (int second = 0; second < 600 && watch.messages().isEmpty(); second += 10) {
            run.accept(10);
        }
        assertThat(watch.messages()).isNotEmpty();

        repair.run();
        run.accept(seconds);
        assertThat(watch.latest().values())
                .flatMap(Incident::conditions)
                .as("only recovery periods remain")
                .noneMatch(condition -> condition.firing() && !condition.recovering());

        run.accept(watch.firing().isEmpty() ? 0 : LONGEST_RECOVERY_SECONDS);
        assertThat(watch.latest().values()).allMatch(Incident::resolved);
        assertThat(watch.advice(peer)).isEqualTo(before);
    }

    private static void restart(MockInstance instance, String node) {
        instance.stopped.add(node);
        instance.run(3);
        instance.stopped.remove(node);
        instance.log(node, "INFO", "zipnet up: instance=acme");
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-1", "aggregator"})
    void aPublisherGetsANewQuote(String node) {
        MockInstance instance = new MockInstance();
        Instant[] repairedAt = {Instant.MIN};
        Runnable repair = () -> {
            repairedAt[0] = instance.time();
            instance.warnings.clear();
            restart(instance, node);
        };
        assertEnds(instance, instance::run, "server-2", () -> instance.warnings.put(node, "expired quote"), repair, 80);
        assertThat(instance.time()).as("no recovery period was awaited").isBefore(repairedAt[0].plusSeconds(90));
    }

    private static MockInstance withRefused(String node) {
        MockInstance instance = new MockInstance();
        instance.warnings.put(node, "remote peer rejected: unauthorized");
        instance.run(90);
        assertThat(instance.firing()).contains(REFUSED);
        return instance;
    }

    @Test
    void sealingWithoutARestartProvesNothing() {
        MockInstance instance = withRefused("client-1");
        instance.warnings.clear();
        instance.run(60);
        assertThat(instance.firing()).contains(REFUSED);
    }

    @Test
    void aRestartWithoutSealingProvesNothing() {
        MockInstance instance = withRefused("client-1");
        instance.warnings.clear();
        instance.progress = Progress.OPENED;
        restart(instance, "client-1");
        instance.run(60);
        assertThat(instance.firing()).contains(REFUSED);
    }

    @Test
    void aRestartThatDoesNotHelpKeepsTheAlert() {
        MockInstance instance = withRefused("client-1");
        restart(instance, "client-1");
        instance.run(60);
        assertThat(instance.firing()).contains(REFUSED);
        assertThat(instance.incidents()).noneMatch(Incident::resolved);
    }

    /** The new process can need 67.5 s to find the server that refuses it, and slow discovery can delay its first envelope. */
    @ParameterizedTest
    @ValueSource(ints = {0, 45})
    void aLateRefusalAfterARestartIsNoRecovery(int secondsUntilSealing) {
        MockInstance instance = withRefused("client-1");
        instance.warnings.clear();
        instance.progress = Progress.OPENED;
        restart(instance, "client-1");
        instance.run(secondsUntilSealing);
        instance.progress = Progress.FINALIZED;
        instance.run(65);
        assertThat(instance.firing()).contains(REFUSED);

        instance.log("client-1", "WARN", "remote peer rejected: unauthorized");
        instance.run(60);
        assertThat(instance.firing()).contains(REFUSED);
    }

    /** A line that is read late counts by the time at which it was written. */
    @ParameterizedTest
    @CsvSource({"-2, false", "2, true"})
    void aRefusalIsReadLate(int secondsAfterStart, boolean firing) {
        MockInstance instance = withRefused("client-1");
        instance.warnings.clear();
        restart(instance, "client-1");
        Instant written = instance.time().plusSeconds(secondsAfterStart);
        instance.run(6);
        instance.read(new RecordedLine(
                instance.time(),
                "client-1",
                written + "  WARN zipnet_node::roles: remote peer rejected: unauthorized"));
        instance.run(90);
        assertThat(instance.firing().contains(REFUSED)).isEqualTo(firing);
    }

    @Test
    void aServersRefusalEndsOnlyOnItsBonds() {
        MockInstance instance = new MockInstance();
        instance.isolated = "server-3";
        instance.warnings.put("server-3", "remote peer rejected: unauthorized");
        instance.run(90);
        instance.warnings.clear();
        restart(instance, "server-3");
        instance.run(1);
        instance.log("server-3", "INFO", "sealed envelope");
        instance.run(50);
        assertThat(instance.firing()).contains(REFUSED);

        instance.isolated = "";
        instance.run(30);
        assertThat(instance.firing()).doesNotContain(REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bundle", "clients", "aggregator", "server", "bond", "lag"})
    void zipnet(String fault) {
        MockInstance instance = new MockInstance();
        instance.exportsIndex = true;
        Consumer<Boolean> set = on -> {
            instance.progress =
                    on && !List.of("bond", "lag").contains(fault) ? Progress.NOT_OPENED : Progress.FINALIZED;
            instance.serverBundles = on && fault.equals("bundle") ? 2 : 3;
            instance.clientBundles = on && fault.equals("clients") ? 1 : 4;
            instance.followersApart = on && fault.equals("bond");
            instance.trail = on && fault.equals("lag") ? 12 : 0;
            instance.stopped.clear();
            if (on && List.of("aggregator", "server").contains(fault)) {
                instance.stopped.add(fault.equals("server") ? "server-3" : fault);
            }
        };
        assertEnds(instance, instance::run, "server-2", () -> set.accept(true), () -> set.accept(false), 75);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "degraded", "cut off", "storage"})
    void netsy(String fault) {
        NetsyWatch watch = new NetsyWatch(3, null, Duration.ofSeconds(2));
        FakeNetsy cluster = watch.cluster();
        Runnable restart = () -> cluster.start("node-3");
        List<Runnable> steps = switch (fault) {
            case "stopped" -> List.of(() -> cluster.kill("node-3"), restart);
            case "degraded" -> List.of(() -> cluster.degrade("node-3"), restart);
            case "cut off" -> List.of(() -> cluster.cutOff("node-3"), () -> cluster.heal("node-3"));
            default -> List.of(() -> cluster.storageIsAway(true), () -> cluster.storageIsAway(false));
        };
        assertEnds(
                watch,
                seconds -> watch.watchFor(Duration.ofSeconds(seconds)),
                "node-1",
                steps.get(0),
                steps.get(1),
                100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "panicked", "behind"})
    void zksync(String fault) {
        ZksyncWatch watch = new ZksyncWatch("main", "external");
        Runnable inject = switch (fault) {
            case "stopped" -> () -> watch.stopped.add("external");
            case "panicked" -> () -> watch.statuses.put("tree", fault);
            default -> () -> watch.trail = 200;
        };
        Runnable repair = () -> {
            watch.stopped.clear();
            watch.statuses.clear();
            watch.trail = 0;
        };
        assertEnds(watch, watch::run, "main", inject, repair, 100);
    }

    @Test
    void interop() {
        InteropWatch watch = InteropWatch.withSpare();
        assertEnds(
                watch.judge, watch::watchFor, "a", () -> watch.spare.down = true, () -> watch.spare.down = false, 100);
    }
}
