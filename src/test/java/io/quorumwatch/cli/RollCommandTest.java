package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line of {@code roll}, and how it reads the agent's responses. {@code RollTest} has the steps. */
class RollCommandTest {

    private static final String KV = "/api/v1/clusters/kv";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    @TempDir
    private Path directory;

    @BeforeEach
    void watchEtcdUnderPatroni() {
        agent.says(KV, 200, """
                {"needs_handover": false, "leaders": ["m1"], "members": [
                  {"name": "m1", "serving": {"state": "serving"}}, {"name": "m2", "serving": {"state": "serving"}}]}""");
        agent.says("/api/v1/clusters/orders", 200, """
                {"needs_handover": true, "leaders": ["pg"], "members": [{"name": "pg"}]}""");
        agent.says("/api/v1/hosts", 200, """
                {"hosts": [
                  {"host": "db-1", "declared": true, "members": [
                    {"cluster": "kv", "member": "m1", "address": "10.0.0.1"}]},
                  {"host": "m2", "declared": false, "members": [{"cluster": "kv", "member": "m2", "address": "10.0.0.2"}]}]}""");
        // Only the request for one host, with all its names, finds the dependent.
        agent.says("/api/v1/hosts/db-1", 200, """
                {"members": [{"cluster": "orders", "member": "pg", "store": "kv"}]}""");
        agent.says("/api/v1/hosts/m2", 200, "{\"members\": []}");
        agent.says(KV + "/safe-to-restart", 200, "{\"safe\": true}");
    }

    private Ended roll(String... arguments) {
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of("roll", "--url", agent.url()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void aDryRunNeedsNoTokenAndLeavesTheCommandsOptionsAlone() {
        Ended ended = roll("kv", "--dry-run", "--handover", "orders=move {member}", "--", "ssh", "-h", "{host}", "--");

        assertThat(ended.outLines())
                .containsExactly(
                        "1. m2",
                        "   command: ssh -h 10.0.0.2 --",
                        "2. m1",
                        "   leads kv",
                        "   leads orders, handover: move pg",
                        "   command: ssh -h db-1 --");
        assertThat(ended.code()).isZero();
    }

    @Test
    void aClusterThatAnOlderAgentWatchesIsNotRolled() {
        agent.says(KV, 200, "{\"members\": [{\"name\": \"m1\"}]}");

        assertThat(roll("kv", "--dry-run", "--", "true").err()).contains("older than 0.16.0");
    }

    @Test
    void aFailedCommandPrintsHowToResume() throws IOException {
        String token = Files.writeString(directory.resolve("token"), "secret").toString();
        // The fake has one response for a path, which must do for the release and the reservation.
        agent.says(KV + "/reservations/m2", 201, "{\"safe\": true, \"released\": false}");

        Ended ended = roll("kv", "--token-file", token, "--", "false", "{member}");

        assertThat(ended.code()).isOne();
        assertThat(ended.err())
                .contains("the command exited with 1", "the outcome for m2 is unknown")
                .containsPattern("--members=m1,m2 --resume=m2=roll-\\w+ -- false '\\{member}'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv ssh {host}                                       | after --
            kv --                                               | after --
            -- x {host}                                         | either one CLUSTER
            kv --hosts a --no-boot-id -- x {host}               | either one CLUSTER
            kv --boot-id id -- x {host}                         | need --hosts
            --hosts a,b -- x {host}                             | cannot see a reboot
            --hosts a,a --no-boot-id -- x {host}                | name each host once
            --hosts a,b --no-boot-id -- x {member}              | only a handover
            --hosts a,b --boot-id id -- x {host}                | --boot-id must use {host}
            --hosts localhost --no-boot-id -- x {host}          | is this machine
            kv -- systemctl restart etcd                        | must use {host} or {member}
            kv --members m3 -- x {host}                         | only m1, m2
            kv --timeout 5 -- x {host}                          | expected a duration
            kv --handover move -- x {host}                      | expected CLUSTER=COMMAND
            kv --handover kv=a --handover kv=b -- x {host}      | two commands
            kv --resume m1 -- x {host}                          | expected NAME=HOLDER
            """)
    void aMistakeIsNamed(String arguments, String message) {
        Ended ended = roll(arguments.split(" ", -1));

        assertThat(ended.err()).contains(message);
        assertThat(ended.code()).isEqualTo(2);
    }
}
