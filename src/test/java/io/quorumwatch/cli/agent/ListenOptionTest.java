package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.testing.Records;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ListenOptionTest {

    private static final Path WEB = Path.of("web.yaml");
    private static final AgentConfig CONFIG = Records.agentConfig(
            new AgentSettings("a", null, AgentSettings.DEFAULT_MAX_MEMBERS, AllowedHosts.NONE),
            Records.httpSettings("127.0.0.1", 9745, WEB),
            new NotifySettings(List.of(), List.of()),
            List.of());

    private final ListenOption option = new ListenOption();

    @Test
    void replacesTheAddressAndNothingElse() {
        var unused = new CommandLine(option).parseArgs("--listen", "[::1]:0");

        assertThat(option.applyTo(CONFIG).http()).isEqualTo(Records.httpSettings("::1", 0, WEB));
    }

    @Test
    void withoutItTheConfigurationStands() {
        assertThat(option.applyTo(CONFIG)).isSameAs(CONFIG);
    }

    @Test
    void whatIsNoAddressIsAMistakeOfTheCaller() {
        var unused = new CommandLine(option).parseArgs("--listen", "9745");

        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> assertThat(option.applyTo(CONFIG)).isNull())
                .withMessageContaining("--listen: found '9745'")
                .satisfies(failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE));
    }
}
