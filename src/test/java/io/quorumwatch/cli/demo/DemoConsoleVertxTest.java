package io.quorumwatch.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The console on running members, without a terminal. */
class DemoConsoleVertxTest {

    private static final Instant START = Instant.parse("2026-11-21T05:46:00Z");

    private final Vertx vertx = Vertx.vertx();
    private final VirtualTime time = new VirtualTime();
    private final SimulatedMembers members =
            new SimulatedMembers(vertx, new SimulatedCommittee(CommitteeOptions.demo(), START, event -> {}), time);
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final AtomicInteger quits = new AtomicInteger();
    private final Queue<List<String>> answers = new ArrayDeque<>();
    private final Queue<List<String>> messages = new ArrayDeque<>();
    private final DemoConsole console = new DemoConsole(
            members,
            new DemoConsole.Watch(() -> next(answers), () -> next(messages)),
            List.of(),
            quits::incrementAndGet,
            InputStream.nullInputStream(),
            new PrintStream(printed, true, StandardCharsets.UTF_8),
            false);

    @BeforeEach
    void start() throws TimeoutException {
        members.start().await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() throws TimeoutException {
        console.stop();
        members.stop().await(Waiting.SECONDS, TimeUnit.SECONDS);
        vertx.close().await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    private void after(int seconds) throws TimeoutException {
        time.pass(Duration.ofSeconds(seconds));
        members.heal().await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    private List<String> lines() {
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static List<String> next(Queue<List<String>> queue) {
        return queue.isEmpty() ? List.of() : queue.remove();
    }

    @Test
    void printsAnswersFaultsAndMessagesOnceEach() throws TimeoutException {
        after(20);
        console.print();
        assertThat(lines()).isEmpty();

        answers.add(List.of("  Are rounds finalizing?  no"));
        messages.add(List.of("Firing (page): acme.mainnet is down\nNext: start server-1."));
        assertThat(members.inject(Fault.KILL, "server-1").await(Waiting.SECONDS, TimeUnit.SECONDS))
                .hasSize(1);
        console.print();
        console.print();
        after(5);
        console.print();

        assertThat(lines().stream().filter(line -> !line.isEmpty()).map(line -> line.replaceFirst(".* UTC  ", "")))
                .containsExactly(
                        "Simulating",
                        "  Kill a server; its port refuses connections (server-1)",
                        "acme.mainnet",
                        "  Are rounds finalizing?  no",
                        "Notification",
                        "  Firing (page): acme.mainnet is down",
                        "  Next: start server-1.",
                        "No fault is simulated any more.");
    }

    @Test
    void doesTheChosenFaultToTheChosenMemberAndHealsIt() throws TimeoutException {
        after(20);
        console.press('3');
        console.press('K');
        // What the loop does next comes after what the key has asked of it.
        assertThat(members.inject(Fault.SLOW, "server-1").await(Waiting.SECONDS, TimeUnit.SECONDS))
                .hasSize(1);
        assertThat(members.state().members().get(2).running()).isFalse();
        console.press('h');
        members.heal().await(Waiting.SECONDS, TimeUnit.SECONDS);
        assertThat(members.state().faults()).isEmpty();
        assertThat(members.state().members()).allMatch(truth -> truth.running());
    }

    @Test
    void quitsOnItsKeyAndIgnoresKeysThatMeanNothing() {
        console.press('x');
        console.press('9');
        console.press('\n');
        assertThat(quits).hasValue(0);
        console.press('q');
        assertThat(quits).hasValue(1);
        assertThat(members.state().faults()).isEmpty();
    }
}
