package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.agent.FakeAgent;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusSeverityTest {

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    @ParameterizedTest
    @CsvSource({"warning,1", "page,2", "critical,2"})
    void theExitCodeFollowsSeverityWhileTheClusterServes(String severity, int exitCode) {
        agent.says("/health", 200, """
    {"status": "affected", "components": {"acme/member":
      {"status": "affected", "reason": "crash-loop", "details": {"severity": "SEVERITY"}}}}
    """.replace("SEVERITY", severity));

        assertThat(CliHarness.ofProgram()
                        .run("status", "--format=json", "--url", agent.url())
                        .code())
                .isEqualTo(exitCode);
    }
}
