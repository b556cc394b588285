package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentTrustTest {

    private static final String TLS = "src/test/resources/tls/";

    private final CliHarness cli = CliHarness.ofProgram();

    @RegisterExtension
    private final FakeAgent agent = FakeAgent.withCertificate("agent.pem", "agent.key");

    @RegisterExtension
    private final FakeAgent member = FakeAgent.withCertificate("member.pem", "member.key");

    @RegisterExtension
    private final FakeAgent expired = FakeAgent.withCertificate("expired.pem", "member.key");

    @Test
    void anAgentWithAPrivateCertificateAnswersWhoeverNamesItsAuthority() {
        Ended ended = cli.run("explain", "--url", agent.url(), "--ca-file", TLS + "agent.pem");
        assertThat(ended.err()).isEmpty();
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).startsWith("incident acme-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "explain"})
    void aCertificateThatIsNotTrustedIsSaidWithTheOptionThatHelps(String command) {
        assertThat(cli.run(command, "--url", agent.url()).errLines())
                .singleElement()
                .asString()
                .startsWith("quorumwatch: " + agent.url() + ": the certificate is not trusted")
                .contains("--ca-file FILE")
                .doesNotContain("quorumwatch run");
        assertThat(cli.run(command, "--url", agent.url(), "--ca-file", TLS + "authority.pem")
                        .errLines())
                .singleElement()
                .asString()
                .contains("not trusted", "in " + TLS + "authority.pem", "--ca-file FILE");
    }

    @Test
    void aTrustedCertificateOfAnotherHostIsNotBlamedOnItsAuthority() {
        Ended ended = cli.run("explain", "--url", member.url(), "--ca-file", TLS + "authority.pem");
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .contains("verification failed", "127.0.0.1", "--url")
                .doesNotContain("--ca-file");
    }

    @Test
    void aCertificateThatHasExpiredIsNotBlamedOnItsAuthority() {
        Ended ended = cli.run("explain", "--url", expired.url(), "--ca-file", TLS + "old-authority.pem");
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .contains("verification failed", "2021", "expired")
                .doesNotContain("--ca-file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member.key", "no-such.pem", "."})
    void aFileWithoutCertificatesIsAMistakeOnTheCommandLine(String file) {
        Ended ended = cli.run("status", "--url", agent.url(), "--ca-file", TLS + file);
        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.errLines()).singleElement().asString().contains("--ca-file: ", TLS + file, "PEM");
        assertThat(agent.asked()).isEmpty();
    }
}
