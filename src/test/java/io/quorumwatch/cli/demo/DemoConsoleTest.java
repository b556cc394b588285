package io.quorumwatch.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What the console shows and which key means what; no terminal, no thread. */
class DemoConsoleTest {

    private static final Instant START = Instant.parse("2026-11-21T05:46:00Z");

    private final SimulatedCommittee committee =
            new SimulatedCommittee(CommitteeOptions.defaults(), START, event -> {});

    @Test
    void describesTheSimulatedFaultsAndTheirTargets() {
        committee.advanceTo(START.plusSeconds(30));
        committee.inject(Fault.KILL);

        assertThat(ConsoleView.faults(DemoState.of(committee)))
                .isEqualTo("\n05:46:30 UTC  Simulating\n  Kill a server; its port refuses connections (server-1)");
    }

    @Test
    void leavesStandardOutputOnlyToALogThatAProgramReads() {
        assertThat(DemoConsole.output(false, true)).isSameAs(System.err);
        assertThat(DemoConsole.output(false, false)).isSameAs(System.out);
        assertThat(DemoConsole.output(true, true)).isSameAs(System.out);
    }

    @Test
    void hasAKeyOfItsOwnForEachFaultAndSaysSo() {
        assertThat(ConsoleView.FAULT_KEYS.split(""))
                .hasSameSizeAs(Fault.values())
                .doesNotHaveDuplicates()
                .doesNotContain("h", "q", "?");
        assertThat(ConsoleView.help(committee.members()))
                .contains("  k  Kill a server", "  p  Freeze a server", "  m  Stop the aggregator", "  1-3  Select");
    }
}
