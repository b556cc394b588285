package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Nomad servers, without clients. */
public final class Nomad implements SystemUnderTest {

    private static final int HTTP_PORT = 4646;
    private static final int RPC_PORT = 4647;

    private final Path program;

    public Nomad(Path program) {
        this.program = program;
    }

    @Override
    public String name() {
        return "nomad";
    }

    @Override
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(Scenarios.standard(CommonFaults.each(Nomad::transferLeadership)));
        faults.add(CommonFaults.named("isolate-all"));
        return faults;
    }

    private static Undo transferLeadership(Cluster cluster, Host leader) {
        String request = "PUT /v1/operator/raft/transfer-leadership?address=%s:%d"
                .formatted(cluster.testbed().others(List.of(leader)).get(0).address(), RPC_PORT);
        Time.require(
                "leadership has moved",
                Duration.ofSeconds(30),
                () -> Http.send(leader, HTTP_PORT, request, "").ok());
        return Undo.NOTHING;
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Servers(program, testbed);
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return Scenarios.acceptedCauses(kind);
    }

    @Override
    public boolean isRecorded(String line) {
        return true;
    }

    private record Servers(Path program, Testbed testbed) implements Cluster {

        @Override
        public void start(Host member) {
            Path configuration = member.write("nomad.hcl", """
                    name = "%s"
                    data_dir = "%s/data"
                    bind_addr = "%s"
                    disable_update_check = true
                    server {
                      enabled = true
                      bootstrap_expect = %d
                      server_join {
                        retry_join = [%s]
                        retry_interval = "2s"
                      }
                    }
                    consul {
                      auto_advertise = false
                      server_auto_join = false
                      client_auto_join = false
                    }
                    """.formatted(
                            member.name(),
                            member.disk(),
                            member.address(),
                            testbed.hosts().size(),
                            testbed.hosts().stream()
                                    .map(host -> '"' + host.address() + '"')
                                    .collect(Collectors.joining(", "))));
            member.start(List.of(program.toString(), "agent", "-config=" + configuration));
        }

        /** Nomad skips the Raft log if a variable keeps its value. */
        @Override
        public boolean write(Host member, int bytes) {
            String body = "{\"Items\":{\"value\":\"%s%d\"}}".formatted("x".repeat(bytes), System.nanoTime());
            return Http.send(member, HTTP_PORT, "PUT /v1/var/lab", body).ok();
        }

        @Override
        public Optional<Host> leader() {
            return testbed.hosts().stream()
                    .filter(host -> Http.send(host, HTTP_PORT, "GET /v1/status/leader", "")
                            .body()
                            .contains(host.address() + ":"))
                    .findFirst();
        }

        @Override
        public int peerPort() {
            return RPC_PORT;
        }

        @Override
        public String configuration(Host member) {
            return "{name: %s, metrics: 'http://%s:%d'}".formatted(member.name(), member.address(), HTTP_PORT);
        }
    }
}
