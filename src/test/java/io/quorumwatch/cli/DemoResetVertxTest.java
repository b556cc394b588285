package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.cli.agent.ListenOption;
import io.quorumwatch.cli.demo.DemoReset;
import io.quorumwatch.cli.demo.MemberLogFiles;
import io.quorumwatch.cli.demo.SimulatedMembers;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The demo's agent and committee, with their sockets and logs, in virtual time. */
@Tag("slow")
class DemoResetVertxTest {

    private static final Duration PROMISED = Duration.ofSeconds(15);
    private static final int SEEDS = Integer.getInteger("quorumwatch.seeds", 1);

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    @Test
    void isCalmInTimeAfterAnySequenceOfFaultsAndStaysSo() throws Exception {
        CommitteeOptions options = CommitteeOptions.demo();
        try (MemberLogFiles logs = MemberLogFiles.create(options)) {
            SimulatedMembers members =
                    new SimulatedMembers(time.vertx(), new SimulatedCommittee(options, time.wall(), logs), time);
            time.await(members.start());
            Profiles profiles = Profiles.load();
            ListenOption anyPort = CommandLine.populateCommand(new ListenOption(), "--listen", "127.0.0.1:0");
            AgentConfig config = anyPort.applyTo(DemoCommand.config(options, members.ports(), logs, profiles));
            AgentRuntime agent = new AgentRuntime(
                            config, VertxMetrics.newRegistry(), profiles, time, WebConfig.OPEN, List.of())
                    .interceptBus();
            time.await(time.vertx().deployVerticle(agent::start));
            DemoReset reset = new DemoReset(time.vertx(), members, options, logs, time);
            time.run(PROMISED);

            for (List<Fault> faults : sequences()) {
                Random random = new Random(faults.toString().hashCode());
                for (Fault fault : faults) {
                    // A server that is not running cannot be frozen.
                    time.await(members.inject(fault).otherwiseEmpty());
                    time.run(Duration.ofSeconds(random.nextInt(15)));
                    if (random.nextInt(3) == 0) {
                        time.await(members.heal());
                    }
                }
                time.await(members.inject(Fault.KILL_AGGREGATOR));
                time.eventually(
                        "an incident opens",
                        () -> assertThat(agent.openIncidents()).isNotEmpty());

                var done = reset.run(config, agent);
                time.run(PROMISED);
                assertThat(done.succeeded()).as("reset after %s", faults).isTrue();
                time.run(PROMISED, () -> {
                    assertThat(agent.openIncidents()).as("after %s", faults).isEmpty();
                    assertThat(agent.health().status().healthy())
                            .as("after %s", faults)
                            .isTrue();
                });
                assertThat(get(agent, "incidents").getJsonArray("incidents")).isEmpty();
                assertThat(get(agent, "clusters/acme.mainnet/outages").getJsonArray("outages"))
                        .isEmpty();
                assertThat(agent.health().components()).allSatisfy((name, component) -> {
                    if (name.startsWith(CommitteeOptions.INSTANCE)) {
                        assertThat(component.status())
                                .as("%s after %s", name, faults)
                                .isEqualTo(HealthStatus.READY);
                    }
                });
            }
            time.await(agent.stop());
        }
    }

    private JsonObject get(AgentRuntime agent, String path) {
        return new JsonObject(time.get(URI.create("http://" + agent.listen() + "/api/v1/" + path)));
    }

    /** For each seed, every fault once, in three sequences. */
    private static List<List<Fault>> sequences() {
        List<List<Fault>> sequences = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Fault> all = new ArrayList<>(List.of(Fault.values()));
            Collections.shuffle(all, new Random(seed));
            sequences.addAll(List.of(all.subList(0, 1), all.subList(1, 5), all.subList(5, all.size())));
        }
        return sequences;
    }
}
