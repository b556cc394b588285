package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeToRestartCommandTest {

    private static final String PATH = "/api/v1/clusters/acme/safe-to-restart";
    private static final String SAFE = "{\"safe\":true,\"reason\":\"tolerated\"}";
    private static final String UNSAFE =
            "{\"safe\":false,\"reason\":\"not-serving\",\"message\":\"Not serving clients: m2.\"}";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    private final CliHarness cli = new CliHarness()
            .with("safe-to-restart", console -> new SafeToRestartCommand(console, Duration.ofMillis(10)));

    @Test
    void exitsZeroIfSafe() {
        agent.says(PATH, 200, SAFE);
        Ended ended = run("--format=json");
        assertThat(ended.code()).isZero();
        assertThat(ended.outLines()).containsExactly(SAFE);
    }

    @ParameterizedTest
    @CsvSource({"m1-306d2991, m10-306d2992, m1-306d2991", "m1-306d2991, m1, m1", "m1-306d2991, m1-306d2992, m1"})
    void aNodeNameSelectsItsOnlyMember(String first, String second, String selected) {
        agent.says(
                "/api/v1/clusters/acme",
                200,
                "{\"members\":[{\"name\":\"%s\"},{\"name\":\"%s\"}]}".formatted(first, second));
        agent.says(PATH, 200, SAFE);

        assertThat(run("--format=text").out()).startsWith(selected + " is safe");
    }

    @Test
    void aMistypedOptionIsNoApproval() {
        assertThat(cli.run("safe-to-restart", "-host", "db-1", "--url", agent.url())
                        .code())
                .isEqualTo(2);
    }

    @Test
    void aNameMayBeginWithADash() {
        agent.says("/api/v1/clusters/-kv/safe-to-restart", 200, SAFE);

        assertThat(cli.run("safe-to-restart", "-kv", "-m3", "--url", agent.url())
                        .out())
                .startsWith("-m3 is safe");
    }

    @Test
    void exitsOneIfStillUnsafeAfterWaiting() {
        agent.says(PATH, 200, UNSAFE);
        Ended ended = run("--wait=50ms");
        assertThat(ended.code()).isOne();
        assertThat(ended.outLines())
                .containsExactly("m1 is NOT safe to restart (not-serving). Not serving clients: m2.");
    }

    @Test
    void waitsUntilSafe() throws Exception {
        agent.says(PATH, 200, UNSAFE);
        CompletableFuture<Ended> running = CompletableFuture.supplyAsync(() -> run("--wait=1m"));
        Eventually.passes(
                "a retry", Waiting.LIMIT, () -> assertThat(agent.asked().size()).isGreaterThan(3));
        agent.says(PATH, 200, SAFE);

        Ended ended = running.get(Waiting.SECONDS, TimeUnit.SECONDS);
        assertThat(ended.code()).isZero();
        assertThat(ended.err()).containsOnlyOnce("Waiting: m1 is NOT safe");
    }

    @Test
    void exitsTwoForAnUnknownClusterOrAnInvalidDuration() {
        assertThat(run("--wait=5m").code()).isEqualTo(2);
        agent.says(PATH, 200, SAFE);
        assertThat(run("--wait=soon").code()).isEqualTo(2);
    }

    @Test
    void exitsThreeWithoutAdvice() {
        agent.says(PATH, 200, "{\"safe\":\"true\"}");
        assertThat(run("--format=text").code()).isEqualTo(3);
        agent.close();
        assertThat(run("--format=text").code()).isEqualTo(3);
    }

    @Test
    void neverReportsAReservationThatTheAgentDidNotConfirm(@TempDir Path directory) throws IOException {
        agent.says("/api/v1/clusters/acme/reservations/m1", 200, SAFE);
        Path token = Files.writeString(directory.resolve("token"), "secret");
        Ended ended =
                cli.run("safe-to-restart", "acme", "m1", "--url", agent.url(), "--reserve=5m", "--token-file=" + token);
        assertThat(ended.code()).isEqualTo(3);
    }

    private Ended run(String option) {
        return cli.run("safe-to-restart", "acme", "m1", "--url", agent.url(), option);
    }
}
